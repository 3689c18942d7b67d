//! A gift voucher's life: bought in the shop, spent on tickets, and filled again by a refund.
import assert from 'node:assert/strict';
import { api } from './demo.mjs';
import { houseWithAccount, isSound } from './transfer.mjs';
import { checkAllViews } from './views.mjs';
import { DESK, fillIn, pay, PHONE, reachPaymentPage, state, takeBest, visitor } from './visitor.mjs';

/** Stands in for a dispute, which the demo's payment provider cannot open. */
export function answerWithheld(page, balance, withheld) {
  const euros = (amount) => ({ amount, currency: 'EUR' });
  return page.route('**/gift-balance', (route) => route.fulfill({ json: { state: 'active', balance: euros(balance), withheld: euros(withheld) } }));
}

export const gifts = (demo) => ({
  'a gift voucher is bought, pays a part beside a card, takes the refund, and then pays everything': async () => {
    const { id, staff, event, url } = await houseWithAccount(demo, 'Haus der Gaben');
    await api(staff, 'PUT', '/api/v1/gift-shop', { offered: true, currency: 'EUR', amounts: [2_500, 5_000, 10_000], min: 1_000, max: 20_000 });
    await api(staff, 'PATCH', `/api/v1/events/${event}`, { refunds: { until_minutes_before_start: 60, keep_fees: false } });
    await api(staff, 'POST', '/api/v1/vouchers', { code: 'HALF-PRICE', discount: { basis_points: 5_000 }, max_uses: 5 });

    const giver = await visitor(DESK);
    await giver.goto(`${demo.url}/e/${event}`);
    await giver.getByRole('navigation').getByRole('link', { name: 'Gift vouchers' }).click();
    await giver.getByRole('button', { name: 'Other amount' }).click();
    await giver.getByLabel('Amount in EUR').fill('5');
    await giver.getByLabel('Message').fill('Happy birthday, <b>Grace</b>!\nLove, Ada');
    await giver.getByLabel('E-mail', { exact: true }).fill('ada.gift@example.org');
    await giver.getByLabel('Your name').fill('Ada Lovelace');
    await giver.getByRole('button', { name: 'Buy gift voucher' }).click();
    await giver.getByText('Enter an amount from €10 to €200').waitFor();
    await isSound(giver, 'gift-shop');
    await giver.getByLabel('Amount in EUR').fill('20,00');
    await giver.getByRole('button', { name: 'Pay €20.00' }).click();
    await pay(giver);
    await state(giver, 'paid');
    await giver.locator('[data-voucher]').getByText('Happy birthday, <b>Grace</b>!').waitFor();
    const code = await giver.locator('[data-code]').textContent();
    await isSound(giver, 'gift-bought');
    await giver.getByRole('link', { name: 'My tickets' }).click();
    await giver.getByRole('link', { name: /^Gift voucher, €20.00/ }).waitFor();

    // Its code is typed where promo codes go.
    const page = await visitor({ ...PHONE, viewport: { width: 320, height: 640 }, serviceWorkers: 'block' });
    await page.goto(url);
    await takeBest(page);
    await fillIn(page, 'Grace Hopper', 'grace.gift@example.org');
    await page.getByLabel('Promo code or gift voucher').fill(code.toLowerCase());
    await page.getByRole('button', { name: 'Apply' }).tap();
    await page.getByText('Gift voucher added.').waitFor();
    await page.getByRole('button', { name: `Remove gift voucher ${code}` }).tap();
    await page.getByRole('button', { name: 'Pay €26.00' }).waitFor();
    const redeem = async (typed) => {
      await page.getByLabel('Promo code or gift voucher').fill(typed);
      await page.getByLabel('Promo code or gift voucher').press('Enter');
    };
    await redeem('NO-SUCH-CODE');
    await page.getByText('This code isn’t valid').waitFor();
    await answerWithheld(page, 2_000, 500);
    await redeem(code);
    await page.getByText('Left on it afterwards: €0.00').waitFor();
    await page.getByText('Another €5.00 is on hold').waitFor();
    await page.unrouteAll();
    await isSound(page, 'gift-checkout');
    // A refused code that stays in the field does not stop the payment.
    await redeem('NO-SUCH-CODE');
    await page.getByText('You can also carry on without this code').waitFor();
    await page.getByRole('button', { name: 'Pay €6.00' }).tap();
    await reachPaymentPage(page);
    await page.goBack();
    await page.getByRole('button', { name: 'Change my order' }).tap();
    await page.getByRole('button', { name: 'Pay €6.00' }).tap();
    await pay(page);
    await state(page, 'paid');
    await page.locator('[data-tenders]').getByRole('row', { name: `Gift voucher ${code} €20.00` }).waitFor();

    await page.getByRole('button', { name: 'Request a refund' }).tap();
    await page.getByRole('checkbox').first().waitFor();
    for (const seat of await page.getByRole('checkbox', { name: /seat/i }).all()) await seat.check();
    await page.getByRole('checkbox', { name: 'Refund as a gift voucher' }).check();
    await page.getByRole('button', { name: 'Refund 2 tickets' }).tap();
    await page.getByText(`€20.00 credited to gift voucher ${code}`).waitFor();
    const [, credit] = (await page.getByText('€6.00 credited to gift voucher').textContent()).match(/voucher (\w+)/);
    for (const left of ['€20.00', '€6.00']) await page.getByText(`Left to spend: ${left}`).waitFor();
    assert.notEqual(credit, code, 'what the card paid becomes the customer’s own credit');
    assert.equal(await page.locator('main li .tag', { hasText: /refund/i }).count(), 0, 'nothing else is paid back');
    await isSound(page, 'gift-refunded');

    // On the seating plan it is kept for the checkout, whose one field also takes credit and a promo code.
    await giver.goto(url);
    await giver.getByText('Have a promo code?').click();
    await giver.getByLabel('Promo code').fill(code);
    await takeBest(giver);
    await fillIn(giver, 'Ada Lovelace', 'ada.gift@example.org');
    await giver.getByLabel('Promo code or gift voucher').fill(credit);
    await giver.getByRole('button', { name: 'Apply' }).click();
    await giver.getByRole('button', { name: 'Pay €26.00 by gift voucher' }).waitFor();
    await giver.getByLabel('Promo code or gift voucher').fill('half-price');
    await giver.getByRole('button', { name: 'Apply' }).click();
    await giver.getByText('HALF-PRICE applied').waitFor();
    await isSound(giver, 'gift-covered');
    await giver.getByRole('button', { name: 'Pay €13.00 by gift voucher' }).click();
    await state(giver, 'paid');

    await page.goto(`${demo.url}/gift/${id}`);
    await page.getByLabel('Gift voucher code').fill(code);
    await page.getByRole('button', { name: 'Check balance' }).tap();
    await page.getByText('Left on this voucher: €7.00').waitFor();
    await isSound(page, 'gift-balance');
    await answerWithheld(page, 0, 700);
    await page.getByRole('button', { name: 'Check balance' }).tap();
    await page.getByText(/^€7.00 of credit is on hold/).waitFor();
    await answerWithheld(page, 200, 500);
    await page.getByRole('button', { name: 'Check balance' }).tap();
    await page.getByText(/You can spend €2.00 now.*Another €5.00 is on hold/).waitFor();
    await checkAllViews(page, 'gift-withheld');
    assert.deepEqual([...giver.complaints, ...page.complaints], []);
  },
});
