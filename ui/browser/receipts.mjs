//! Receipts, the till's list of sales, changes to a gift voucher, and the desk without cash.
import assert from 'node:assert/strict';
import { button, clerk, focused, look, printed } from './clerk.mjs';
import { api } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { smallHouse } from './small-house.mjs';

async function changeGift(page, action, reason, finish = undefined) {
  await button(page, action).click();
  await page.getByRole('dialog').getByLabel('Reason').fill(reason);
  await look(page, `gift-${action}`);
  await button(page, `${action} voucher`).click();
  await finish?.();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

export const receipts = (demo) => ({
  'till: it closes on the confirmed figures, and the next clerk accounts for what was left': async () => {
    const { owner, showtime, call, member } = await smallHouse(demo, 'Shift Change');
    const post = (page, path, data) =>
      page.request.post(`${demo.url}/api/v1${path}`, { headers: { origin: demo.url }, data });
    const first = await clerk(demo, '/admin/till', owner);
    await first.getByLabel('Opening float').fill('150');
    await button(first, 'Open till').click();
    await first.getByRole('link', { name: 'Cash up' }).click();
    await first.getByLabel('Number of €50', { exact: true }).fill('3');
    await button(first, 'Compare').click();
    await first.getByLabel('Card terminal total').fill('0');
    await button(first, 'Close till').click();
    const { id } = await call('POST', `/showtimes/${showtime}/holds`, { places: ['r0s0'] });
    const payment = { method: 'box_office', tenders: [{ method: 'card' }] };
    const order = await (await post(first, '/orders', { holds: [id], payment })).json();
    await button(first, 'Close with €150.00').click();
    await first.getByText('Compare the amounts again.').waitFor();
    await first.getByLabel('Reason for the card difference').waitFor();
    await first.getByLabel('Card terminal total').fill('45');
    await button(first, 'Close till').click();
    await button(first, 'Close with €150.00').click();
    await first.getByRole('heading', { name: 'Closing report 1' }).waitFor();

    const page = await clerk(demo, '/admin/till', await member('box_office'));
    await page.getByText(/^Left in the drawer by Mara Lind on/).waitFor();
    assert.equal(await page.getByLabel('Opening float').inputValue(), '150.00');
    await page.getByRole('combobox', { name: 'Desk' }).fill('TILL 1');
    await page.getByLabel('Opening float').focus();
    await page.getByLabel('Opening float').fill('200');
    await page.getByLabel('€50.00 came from the safe').waitFor();
    await button(page, 'Open till').click();
    await focused(page, '[name=cause]');
    await page.getByLabel('The drawer didn’t hold €150.00').check();
    await page.getByLabel('Cash found in the drawer').fill('140');
    await page.getByText('€60.00 came from the safe').waitFor();
    await page.getByLabel('Reason for the difference').fill('A note is missing');
    await look(page, 'till-found');
    await button(page, 'Open till').click();
    for (const name of [/difference.*−€10\.00/i, /safe.*€60\.00/])
      await page.locator('[data-postings]').getByRole('row', { name }).waitFor();

    await page.goto(`${demo.url}/admin/order/${order.id}`);
    await button(page, 'Add tickets…').click();
    await button(page, 'Take €45.00 and add').click();
    await page.getByText('The tickets have been added.').waitFor();
    await page.goto(`${demo.url}/admin/till`);
    await page.locator('[data-figure]', { hasText: '€245.00' }).waitFor();

    await call('POST', '/orders', { gift: { amount: 5_000, code: 'SUMMER-5912-TQ' }, payment });
    await page.goto(`${demo.url}/admin/gifts?code=summer5912tq`);
    await changeGift(page, 'Void', 'Bought twice', () => button(page, 'Pay out €50.00').click());
    await page.goto(`${demo.url}/admin/till`);
    await page.getByText('Plus gift vouchers voided').waitFor();
  },

  'receipts: a gift voucher is voided, the till lists it, and another register takes over': async () => {
    const { house, owner } = await newHouse(demo, `Studio ${Date.now()}`);
    const [, date] = await eventWithDates(house, 'Open Mic', ['2099-05-01T18:00:00Z']);
    await api(house, 'POST', '/api/v1/venues', { name: 'Saal', country: 'AT', zone: 'Europe/Vienna' });
    const till = await api(house, 'POST', '/api/v1/tills', { desk: 'Foyer', currency: 'EUR', float: 0 });
    const gift = { amount: 100_000, code: 'WINTER-4821-KD' };
    await api(house, 'POST', '/api/v1/orders', { gift, payment: { method: 'box_office', kind: 'cash' } });
    await api(house, 'POST', `/api/v1/tills/${till.id}/movements`, { amount: -100_000, reason: 'To the bank' });

    const page = await clerk(demo, '/admin/gifts?code=winter4821kd', owner);
    await changeGift(page, 'Block', 'Lost');
    await page.locator('[data-state=blocked]').waitFor();
    await changeGift(page, 'Replace', 'Not found again');
    await page.getByText('Replaces an earlier voucher').waitFor();

    const dialog = page.getByRole('dialog');
    const data = { desk: 'Stalls', currency: 'EUR', float: 0 };
    const opened = await page.request.post(`${demo.url}/api/v1/tills`, { headers: { origin: demo.url }, data });
    const ownTill = `/api/v1/tills/${(await opened.json()).id}`;
    const cash = async () => (await api(house, 'GET', `${ownTill}?consistency=linearizable`)).expected_cash;
    await page.goto(`${demo.url}/admin/desk`);
    await button(page, 'Sell a gift voucher').click();
    await dialog.getByLabel('Gift voucher').fill('30');
    await dialog.getByLabel('Code on a pre-printed card').fill('123-456-789');
    await dialog.getByText('easy to guess').waitFor();
    await dialog.getByLabel('Code on a pre-printed card').fill(gift.code);
    await button(page, 'Sell for €30.00').click();
    await dialog.getByRole('alert').getByRole('heading', { name: 'This code is taken' }).waitFor();
    await dialog.getByLabel('Code on a pre-printed card').fill('spring 7305 mx');
    await dialog.getByText('easy to guess').waitFor({ state: 'detached' });
    await dialog.getByLabel('Message').fill('Happy birthday');
    await look(page, 'gift-sell');
    await button(page, 'Sell for €30.00').click();
    await button(page, 'Print voucher').click();
    assert.match((await printed(page, 0)).text, /€30.*Happy birthday.*SPRING-7305-MX/s);
    await button(page, 'Print receipt').click();
    assert.match((await printed(page, 1)).text, /Gift voucher.*30\.00/s);
    await look(page, 'gift-sold');
    assert.equal(await cash(), 3_000);
    await button(page, 'Void').click();
    await dialog.getByText('is refunded on the order that bought it').waitFor();
    assert.doesNotMatch(await dialog.textContent(), /mail/);
    await button(dialog, 'Go back').click();
    await changeGift(page, 'Void', 'Changed their mind', () => button(page, 'Pay out €30.00').click());
    assert.equal(await cash(), 0);
    await api(house, 'POST', `${ownTill}/close`, { counted: [] });

    await page.goto(`${demo.url}/admin/till/${till.id}`);
    await page.locator('[data-postings]').getByText('To the bank').waitFor();
    await look(page, 'till-postings');
    await api(house, 'POST', `/api/v1/tills/${till.id}/close`, { counted: [] });

    await page.goto(`${demo.url}/admin/till`);
    await page.getByRole('link', { name: 'See the setting' }).click();
    await button(page, 'Use another register').waitFor();
    await look(page, 'register');
    await button(page, 'Use another register').click();
    await button(page.getByRole('dialog'), 'Use another register').click();
    await page.getByRole('heading', { name: 'You take payments at another register' }).waitFor();
    assert.equal(await page.getByRole('link', { name: /^Till/ }).count(), 0);

    await page.goto(`${demo.url}/admin/desk/${date}`);
    await focused(page, '[data-cell]');
    await page.keyboard.type('2');
    await page.keyboard.press('Enter');
    await focused(page, '[data-first]');
    assert.equal(await button(page, /^(Cash|Card|Gift voucher)/).count(), 0);
    await page.keyboard.type('CK-17');
    await page.keyboard.press('Enter');
    await printed(page, 0);
    await button(page, 'Print receipt').click();
    assert.match((await printed(page, 1)).text, /2 × Open Mic.*Total\s*€20.00.*Other register CK-17/s);
  },
});
