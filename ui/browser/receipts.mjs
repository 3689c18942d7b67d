//! Receipts, the till's list of sales, changes to a gift voucher, and the desk without cash.
import assert from 'node:assert/strict';
import { button, clerk, focused, look, printed } from './clerk.mjs';
import { api } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';

async function changeGift(page, action, reason) {
  await button(page, action).click();
  await page.getByRole('dialog').getByLabel('Reason').fill(reason);
  await look(page, `gift-${action}`);
  await button(page, `${action} voucher`).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

export const receipts = (demo) => ({
  'receipts: a gift voucher is voided, the till lists it, and another register takes over': async () => {
    const { house, owner } = await newHouse(demo, `Studio ${Date.now()}`);
    const [, date] = await eventWithDates(house, 'Open Mic', ['2099-05-01T18:00:00Z']);
    await api(house, 'POST', '/api/v1/venues', { name: 'Saal', country: 'AT', zone: 'Europe/Vienna' });
    const till = await api(house, 'POST', '/api/v1/tills', { desk: 'Foyer', currency: 'EUR', float: 0 });
    const sale = { amount: 100_000, currency: 'EUR', code: 'WINTER-4821-KD', tenders: [{ method: 'cash' }] };
    await api(house, 'POST', '/api/v1/gift-vouchers', sale);

    const page = await clerk(demo, '/admin/gifts?code=winter4821kd', owner);
    await changeGift(page, 'Block', 'Lost');
    await page.locator('[data-state=blocked]').waitFor();
    await changeGift(page, 'Replace', 'Not found again');
    await page.getByText('Replaces an earlier voucher').waitFor();
    await changeGift(page, 'Void', 'Typed 1000 for 100');
    await button(page, 'Print receipt').click();
    assert.match((await printed(page, 0)).text, /I have received €1,000.00 in cash/);
    await look(page, 'gift-voided');

    await page.goto(`${demo.url}/admin/till/${till.id}`);
    await page.locator('[data-postings]').getByText('Typed 1000 for 100').waitFor();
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
