// Customers buy extras, donate and add a gift voucher: with their tickets, later, alone, and instead of a refund.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { buy, fillIn, openOffers, pay, PHONE, reachPaymentPage, state, takeBest, visitor } from './visitor.mjs';
import { originOf, pageWith } from './website.mjs';

const euros = (amount) => ({ amount, currency: 'EUR' });
const button = (within, name) => within.getByRole('button', { name, exact: true });
const payButton = (page, amount) => page.getByRole('button', { name: `Pay ${amount}`, disabled: false });
const extra = (page, name) => page.locator(`[data-extra="${name}"]`);
const more = (page, name) => page.getByRole('group', { name, exact: true }).getByRole('button').last();
const receiptRow = (page, name, amount) =>
  page.getByRole('row').filter({ hasText: name }).filter({ hasText: amount }).waitFor();

/** Seats cost €20, red wine €6.50, white wine €7, a programme €4 and each of the two parking spaces €8. */
export async function theatre(demo) {
  const { id, key } = await api(demo, 'POST', '/api/v1/organizations', { name: 'Corn Exchange' });
  const call = (method, path, body) => api({ ...demo, key }, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Corn Hall', ...address });
  const sections = [{ name: 'Stalls', rows: 4, seats: 8, categories: [{ category: 'Stalls' }] }];
  const plan = await call('POST', `/venues/${venue.id}/plans/generate`, { name: 'Main house', sections });
  const refunds = { until_minutes_before_start: 60, keep_fees: false };
  const event = await call('POST', '/events', { title: 'The Salt Wedding', state: 'published', refunds });
  const price_tiers = [{ id: 'stalls', name: 'Stalls', categories: ['Stalls'], price: euros(2_000) }];
  const addDate = async (day) => {
    const body = { plan: plan.id, price_tiers, starts_at: `2099-${day}T18:30:00Z`, state: 'on_sale' };
    return (await call('POST', `/events/${event.id}/showtimes`, body)).id;
  };
  const showtime = await addDate('01-13');
  const offer = (name, amount, rest) =>
    call('POST', '/extras', { name, price: euros(amount), vat_rate: 0, events: [event.id], ...rest });
  const variants = [{ name: 'red' }, { name: 'white', price: euros(700) }];
  await offer('Wine', 650, { variants, description: 'Waiting at the stalls bar in the interval.' });
  await offer('Programme', 400, { one_per_ticket: true });
  const parking = await offer('Parking', 800, { stock: 2 });
  const description = 'Five euros bring a pupil to their first play.';
  await call('POST', '/funds', { name: 'Schools Fund', description, amounts: [200, 500, 1_000] });
  const hold = (quantity, extras = []) =>
    call('POST', `/showtimes/${showtime}/holds`, { best_available: { quantity }, extras });
  return { id, key, event: event.id, call, showtime, addDate, parking, hold };
}

const openBasket = (page, demo, { id, token }) => page.goto(`${demo.url}/basket#${id}=${token}`);

export const moreThanSeats = (demo) => ({
  'extras: a phone pays once for seats, wine, parking and a donation, and adds programmes later': async () => {
    const [{ showtime, parking, hold }, page] = [await theatre(demo), await visitor(SMALL_PHONE)];
    await page.goto(`${demo.url}/s/${showtime}`);
    await takeBest(page);
    await openOffers(page, 'extras', 'donation');
    await extra(page, 'Parking').getByText('Only 2 left').waitFor();
    await payButton(page, '€40.00').waitFor();
    assert.equal(await page.locator('[data-fund] [aria-pressed=true]').count(), 0);

    await more(page, 'Wine, white').dblclick();
    await more(page, 'Parking').click();
    await extra(page, 'Parking').getByText('Only 1 left').waitFor();
    await hold(2, [{ id: parking.id, quantity: 1 }]);
    await more(page, 'Parking').click();
    await page.getByText('Sorry, Parking has just sold out.').waitFor();

    await fillIn(page);
    await button(page, 'Other amount').click();
    await page.getByLabel('Amount in EUR').fill('seven');
    await payButton(page, '€62.00').click();
    await page.getByText('Enter the amount in figures').waitFor();
    await page.getByLabel('Amount in EUR').fill('12.500');
    await payButton(page, '€62.00').click();
    await page.getByText('too many digits after the decimal point').waitFor();
    await page.getByLabel('Amount in EUR').fill('7,50');
    // 2 × 20 for the seats, 2 × 7 for the wine, 8 for parking and 7.50 for the fund.
    await payButton(page, '€69.50').waitFor();
    await page.reload();
    await receiptRow(page, '2 × The Salt Wedding', '€40.00');
    await receiptRow(page, '2 × Wine, white', '€14.00');
    await receiptRow(page, '1 × Parking', '€8.00');
    await receiptRow(page, 'Donation: Schools Fund', '€7.50');
    assert.equal(await page.getByLabel('Amount in EUR').inputValue(), '7.50');
    await checkAllViews(page, 'basket with extras');

    await payButton(page, '€69.50').click();
    await reachPaymentPage(page);
    await page.goBack();
    await page.locator('[data-line=donation]').waitFor();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await page.locator('[data-total]').innerText(), '€69.50');

    await page.getByRole('link', { name: 'My tickets' }).click();
    await button(page, 'Add drinks and extras').click();
    await extra(page, 'Parking').getByText('Sold out').waitFor();
    await more(page, 'Programme').dblclick();
    await extra(page, 'Programme').getByText('Limited to one per ticket').waitFor();
    await payButton(page, '€8.00').waitFor();
    await checkAllViews(page, 'extras later');
    await payButton(page, '€8.00').click();
    await pay(page);
    await page.locator('[data-line=extra]', { hasText: /2 × Programme\s*To collect.*Added with order/s }).waitFor();
    await page.goto(`${demo.url}/find`);
    await page.locator('[data-to-collect]', { hasText: /2 × Wine.*2 × Programme/s }).waitFor();
    await checkAllViews(page, 'extras on the card');
    assert.deepEqual(page.complaints, []);
  },

  'extras: a basket with a subscription, a promo code and a gift voucher goes on without what has sold out':
    async () => {
      const [{ id, call, showtime, addDate, parking, hold }, page] = [await theatre(demo), await visitor(PHONE)];
      await call('PUT', '/gift-shop', { offered: true, currency: 'EUR', amounts: [2_500], min: 1_000, max: 9_000 });
      await call('POST', '/vouchers', { code: 'TENTH', discount: { basis_points: 1_000 } });
      const showtimes = [await addDate('02-10'), await addDate('03-17')];
      const prices = [{ tier: 'stalls', price: euros(3_000) }];
      const season = await call('POST', '/packages', {
        pass: false,
        name: 'Spring',
        showtimes,
        prices,
        state: 'on_sale',
      });
      await openBasket(
        page,
        demo,
        await call('POST', `/packages/${season.id}/holds`, { best_available: { quantity: 2 } }),
      );
      await openOffers(page, 'extras', 'donation');
      await page.locator('summary', { hasText: '10 Feb' }).tap();
      await more(page, 'Parking').tap();
      await button(page, '€5').tap();
      await payButton(page, '€73.00').waitFor();

      await page.goto(`${demo.url}/gift/${id}`);
      await page.getByLabel('Message').fill('Enjoy!');
      await button(page, 'Add to basket').tap();
      await receiptRow(page, 'Gift voucher', '€25.00');
      await page.getByRole('heading', { name: 'Gift voucher · €25.00' }).waitFor();
      await page.getByText('can’t be paid with another voucher').waitFor();

      await page.goto(`${demo.url}/s/${showtime}`);
      await takeBest(page);
      await more(page, 'Wine, red').tap();
      await page.getByLabel('Promo code').fill('TENTH');
      await button(page, 'Apply').tap();
      // 60 + 8 + 5 + 25 as before, 2 × 18 for the seats and 6.50 for the wine.
      await payButton(page, '€140.50').waitFor();
      await button(page, 'Remove all tickets for The Salt Wedding').tap();
      await payButton(page, '€98.00').waitFor();
      await button(page, 'Undo').tap();
      await receiptRow(page, '1 × Wine, red', '€6.50');
      await button(page, 'Remove all tickets for The Salt Wedding').tap();
      await payButton(page, '€98.00').waitFor();

      const extras = [{ id: parking.id, quantity: 2 }];
      await call('POST', `/showtimes/${showtimes[0]}/holds`, { best_available: { quantity: 2 }, extras });
      await fillIn(page);
      await payButton(page, '€98.00').click();
      await page.getByText('Sold out or no longer available: Parking').waitFor();
      await button(page, 'Continue with what’s available').tap();
      await payButton(page, '€90.00').click();
      await pay(page);
      await state(page, 'paid');
      await page.locator('[data-line=gift_voucher] [data-code]').waitFor();
      await page.getByText('You can withdraw from the purchase of the gift voucher until').waitFor();
      await page.getByRole('link', { name: 'View and print the gift voucher' }).tap();
      await page.locator('[data-voucher]', { hasText: 'Enjoy!' }).waitFor();
      assert.equal(await page.locator('[data-ticket]').count(), 0);
      await page.getByRole('link', { name: 'Back to your order' }).tap();

      await page.getByRole('button', { name: /^Add drinks and extras: .*17 Mar/ }).tap();
      await more(page, 'Programme').tap();
      await page.getByText('Have a gift voucher?').tap();
      const code = await page.locator('[data-code] [translate=no]').innerText();
      await page.getByLabel('Gift voucher code').fill(code);
      await button(page, 'Redeem').tap();
      await payButton(page, '€4.00 by gift voucher').click();
      await page.getByRole('link', { name: 'Open the order with the tickets' }).tap();

      await page.getByRole('main').getByRole('link', { name: 'Withdraw from contract' }).tap();
      await page.getByText('The refund is €21.00').waitFor();
      await button(page, 'Confirm withdrawal').tap();
      await page.locator('[data-notice=carried_out]', { hasText: '€21.00' }).waitFor();

      await openBasket(page, demo, await hold(2));
      await page.getByText('Add a donation').waitFor();
      await payButton(page, '€40.00').waitFor();
      assert.deepEqual(page.complaints, []);
    },

  'extras: an unpaid order goes back into the basket with all its choices, even if its seats have gone': async () => {
    const [{ id, call, showtime, hold }, page] = [await theatre(demo), await visitor(PHONE)];
    await call('PUT', '/gift-shop', { offered: true, currency: 'EUR', amounts: [2_500], min: 1_000, max: 9_000 });
    await call('POST', '/vouchers', { code: 'TENTH', discount: { basis_points: 1_000 } });
    const first = await hold(2);
    await openBasket(page, demo, first);
    await openOffers(page, 'extras', 'donation');
    await more(page, 'Wine, red').tap();
    await button(page, '€5').tap();
    await payButton(page, '€51.50').waitFor();
    await page.goto(`${demo.url}/gift/${id}`);
    await button(page, 'Add to basket').tap();
    await page.getByLabel('Promo code').fill('TENTH');
    await button(page, 'Apply').tap();
    await fillIn(page);
    const seats = () => page.locator('[data-ticket] strong').allInnerTexts();
    const before = await seats();
    // 2 × 18 for the seats, 6.50 for the wine, 5 for the fund and 25 for the voucher.
    const payAndGoBack = async () => {
      await payButton(page, '€72.50').click();
      await reachPaymentPage(page);
      await page.goBack();
    };
    await payAndGoBack();
    await button(page, 'Change my order').tap();
    await payButton(page, '€72.50').waitFor();
    await page.reload();
    await payButton(page, '€72.50').waitFor();
    assert.deepEqual(await seats(), before);

    await payAndGoBack();
    await button(page, 'Cancel order').tap();
    await state(page, 'cancelled');
    await call('POST', `/showtimes/${showtime}/holds`, { places: [{ id: first.places[0].id }] });
    await button(page, 'Put it back in my basket').tap();
    await page.getByText('Your seats have been released').waitFor();
    await button(page, 'Find similar').tap();
    await payButton(page, '€72.50').click();
    await pay(page);
    await state(page, 'paid');
  },

  'extras: an order by transfer with a subscription is changed on another device': async () => {
    const [{ call, event, addDate, hold }, page] = [await theatre(demo), await visitor(PHONE)];
    const account = { holder: 'Corn Exchange', iban: 'DE89370400440532013000', bic: 'COBADEFFXXX', currency: 'EUR' };
    await call('PUT', '/bank-account', { offered: true, ...account, days: 7, grace_days: 3, share: 100 });
    await call('PATCH', `/events/${event}`, { questions: [{ id: 'age', text: 'Age', per: 'ticket' }] });
    const showtimes = [await addDate('01-06'), await addDate('02-10')];
    const prices = [{ tier: 'stalls', price: euros(3_000) }];
    const season = await call('POST', '/packages', {
      pass: false,
      name: 'Spring',
      showtimes,
      prices,
      state: 'on_sale',
    });
    const holds = [
      await call('POST', `/packages/${season.id}/holds`, { best_available: { quantity: 2 } }),
      await hold(2),
    ];
    await page.goto(`${demo.url}/basket#${holds.map(({ id, token }) => `${id}=${token}`).join('&')}`);
    await openOffers(page, 'extras', 'donation');
    await more(page, 'Wine, red').tap();
    await page.locator('summary', { hasText: '10 Feb' }).tap();
    await more(page.locator('details details[open]'), 'Parking').tap();
    await button(page, '€5').tap();
    await fillIn(page);
    await page.getByRole('textbox', { name: 'Age' }).last().fill('9');
    await page.getByRole('radio', { name: 'Bank transfer' }).check();
    // 60 for the subscription, 40 for the seats, 6.50 for the wine, 8 for parking and 5 for the fund.
    const order = (on) => on.getByRole('button', { name: 'Order and pay €119.50 by transfer', disabled: false });
    await order(page).tap();
    await page.getByText('Please transfer €119.50').waitFor();

    const other = await visitor(PHONE);
    await other.goto(page.url());
    await button(other, 'Change my order').tap();
    await button(other, 'Yes, change it').waitFor();
    await checkAllViews(other, 'changing a transfer');
    await button(other, 'Yes, change it').click();
    await order(other).waitFor();
    assert.equal(await other.getByLabel('Name', { exact: true }).inputValue(), 'Ada Lovelace');
    assert.equal(await other.getByRole('textbox', { name: 'Age' }).last().inputValue(), '9');
    await button(other, 'Remove all tickets for The Salt Wedding').click();
    await button(other, 'Undo').waitFor();
    await other.reload();
    await button(other, 'Order and pay €73.00 by transfer').click();
    await other.getByText('Please transfer €73.00').waitFor();
    assert.deepEqual(other.complaints, []);
  },

  'extras: a widget hands over to the checkout for wine and a donation, and shows the wine on the way back':
    async () => {
      const [{ id, event, call }, page] = [await theatre(demo), await visitor(PHONE)];
      await call('PUT', `/organizations/${id}/sites`, { origins: [originOf('theatre')] });
      const code = `<script src="${demo.url}/widget.js" async></script><usher-tickets event="${event}"></usher-tickets>`;
      await page.goto(await pageWith(demo, code));
      await button(page, 'Find best 2 seats').tap();
      await button(page, 'Add to basket').tap();
      await button(page, 'Checkout').tap();
      await openOffers(page, 'extras', 'donation');
      await more(page, 'Wine, red').tap();
      await button(page, '€2').tap();
      await payButton(page, '€48.50').waitFor();
      await page.goBack();
      await page.getByText('1 × Wine, red').waitFor();
      assert.equal(await page.locator('[data-total]').innerText(), '€46.50');
      await button(page, 'Checkout').tap();
      await fillIn(page);
      await payButton(page, '€48.50').click();
      await pay(page);
      await state(page, 'paid');
    },

  'extras: undoing the removal of a seat brings back its programme': async () => {
    const [{ showtime }, page] = [await theatre(demo), await visitor(PHONE)];
    await page.goto(`${demo.url}/s/${showtime}`);
    await takeBest(page);
    await openOffers(page, 'extras');
    await more(page, 'Programme').dblclick();
    await payButton(page, '€48.00').waitFor();
    await page.locator('[data-ticket] button').last().tap();
    await payButton(page, '€24.00').waitFor();
    await button(page, 'Undo').tap();
    await payButton(page, '€48.00').waitFor();
  },

  'extras: an offer from the waitlist takes programmes, loses one with its seat, and is ordered by transfer':
    async () => {
      const [{ call, showtime, hold }, page] = [await theatre(demo), await visitor(PHONE)];
      const account = { holder: 'Corn Exchange', iban: 'DE89370400440532013000', bic: 'COBADEFFXXX', currency: 'EUR' };
      await call('PUT', '/bank-account', { offered: true, ...account, days: 7, grace_days: 3, share: 100 });
      const [first] = [await hold(8), await hold(8), await hold(8), await hold(8)];
      const buyer = { name: 'Wanda', email: 'wanda@example.org' };
      const entry = await call('POST', `/showtimes/${showtime}/waitlist`, { quantity: 2, buyer });
      await call('DELETE', `/holds/${first.id}`);
      await page.goto(`${demo.url}/w/${entry.id}#${entry.token}`);
      await page.getByRole('link', { name: 'Book for €40' }).tap();
      await openOffers(page, 'extras', 'donation');
      await more(page, 'Programme').dblclick();
      await button(page, '€5').tap();
      await payButton(page, '€53.00').waitFor();
      await page.locator('[data-ticket] button').last().tap();
      await button(page.getByRole('dialog'), 'Remove').tap();
      await page.getByRole('radio', { name: 'Bank transfer' }).check();
      await button(page, 'Order and pay €29.00 by transfer').click();
      await page.getByText('Please transfer €29.00').waitFor();
      assert.deepEqual(page.complaints, []);
    },

  'donations: a phone gives without buying anything, and instead of a refund': async () => {
    const [{ id, call, showtime }, page] = [await theatre(demo), await visitor(PHONE)];
    await page.goto(`${demo.url}/donate`);
    await page.locator(`main a[href="/donate?of=${id}"]`).tap();
    await page.locator('[data-fund]').waitFor();
    await page.goto(`${demo.url}/?organization=${id}`);
    await page.getByRole('contentinfo').getByRole('link', { name: 'Donate' }).tap();
    await button(page, 'Donate').tap();
    await page.getByText('Choose how much you’d like to give.').waitFor();
    await button(page, '€10').tap();
    await fillIn(page);
    await button(page, 'Donate €10.00').tap();
    await pay(page);
    await state(page, 'paid');
    await receiptRow(page, 'Total', '€10.00');
    assert.equal(await page.getByText('Donation: Schools Fund').count(), 1);
    await checkAllViews(page, 'donation');

    await buy(page, demo.url, showtime);
    await button(page, 'Request a refund').tap();
    const donate = page.getByLabel('Donate the money to Schools Fund');
    assert.equal(await donate.isChecked(), false);
    await page.getByRole('checkbox', { name: /Seat/ }).first().check();
    await donate.check();
    await page.getByText('Your donation: €20.00').waitFor();
    await button(page, 'Give back 1 ticket and donate').tap();
    const donated = page.locator('[data-refund]', { hasText: /€20.00\s*Donated instead of refunded/ });
    await donated.waitFor();

    await call('PATCH', `/showtimes/${showtime}`, { state: 'cancelled' });
    const nextWeek = new Date(Date.now() + 7 * 86_400_000).toISOString();
    await call('PUT', `/showtimes/${showtime}/choice`, { until: nextWeek, default: 'refund' });
    await until('the node has the choice', async () => (await call('GET', `/showtimes/${showtime}`)).choice);
    await page.reload();
    await button(page, 'Donate the money').tap();
    await page.getByText('Your donation: €20.00').waitFor();
    await button(page, 'Give back 1 ticket and donate').tap();
    await donated.nth(1).waitFor();
    await page.getByRole('heading', { name: 'Thank you for your donation' }).waitFor();
    await page.getByRole('link', { name: 'My tickets' }).tap();
    await page.getByText('Donated ·').waitFor({ state: 'attached' });
    assert.deepEqual(page.complaints, []);
  },
});
