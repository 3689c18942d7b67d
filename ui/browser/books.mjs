//! Invoices and scheduled reports, in an organization of their own so that no other scenario changes the figures.
import assert from 'node:assert/strict';
import { button, downloaded, look } from './clerk.mjs';
import { api, signIn } from './demo.mjs';
import { eventWithDates, sell } from './programme.mjs';
import { newHouse } from './season.mjs';
import { DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** An owner at a desk, with one date on sale at €10 a ticket. */
async function boxOffice(demo, name) {
  const { house, owner } = await newHouse(demo, `${name} ${Date.now()}`);
  const [, showtime] = await eventWithDates(house, 'The Tempest', ['2099-06-01T18:00:00Z']);
  const page = await visitor(onAnotherDay(DESK));
  await signIn(demo, page, owner);
  return { house, showtime, page };
}

/** Posts as the person who is signed in. */
async function post(page, path, body) {
  const { ok, text } = await page.evaluate(async ([path, body]) => {
    const response = await fetch(`/api/v1${path}`, { method: 'POST', headers: { 'content-type': 'application/json', 'idempotency-key': crypto.randomUUID() }, body: JSON.stringify(body) });
    // A follower answers a write before it has applied it, and the page does not know about this one.
    await fetch('/api/v1/tills/current', { headers: { 'x-min-log-index': response.headers.get('x-log-index') ?? '0' } });
    return { ok: response.ok, text: await response.text() };
  }, [path, body]);
  assert.ok(ok, `${path}: ${text}`);
  return JSON.parse(text);
}

export const books = (demo) => ({
  'books: invoices are set up and downloaded, and reports are scheduled': async () => {
    const { house, showtime, page } = await boxOffice(demo, 'Corn Exchange');
    await page.goto(`${demo.url}/admin/invoices`);
    await page.getByRole('link', { name: 'Invoice settings' }).click();
    await page.getByRole('link', { name: 'Seller’s details', exact: true }).click();
    await page.getByLabel('Registered company or owner').fill('Corn Exchange');
    await page.getByLabel('Postal address').fill('1 Market Street\nLeeds');
    await button(page, 'Save').click();
    await page.getByText(/^Saved\./).waitFor();
    await page.getByRole('link', { name: 'Invoice settings', exact: true }).click();
    await page.getByLabel('Number prefix').fill('INV-');
    await button(page, 'Save').click();
    await page.getByText(/^Saved\./).waitFor();
    await look(page, 'settings');

    await sell(house, showtime, 2);
    const { items: [order] } = await api(house, 'GET', '/api/v1/orders?consistency=linearizable');
    await page.goto(`${demo.url}/admin/order/${order.id}`);
    await button(page, 'Issue invoice').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name or company').fill('Hill School');
    await dialog.getByLabel('Address').fill('2 Hill Road');
    await dialog.getByText('your VAT number or tax number').waitFor();
    await dialog.getByText('the reason for 0% VAT', { exact: true }).waitFor();
    await look(page, 'incomplete');
    const settings = await api(house, 'GET', '/api/v1/invoice-settings?consistency=linearizable');
    await api(house, 'PUT', '/api/v1/invoice-settings', { ...settings, seller: { ...settings.seller, tax_id: 'GB123456789' } });
    await dialog.getByLabel('Reason for 0% VAT').fill('Exempt from VAT');
    await dialog.locator('[data-missing]').waitFor({ state: 'detached' });
    await dialog.getByText('To: Hill School, 2 Hill Road, United Kingdom').waitFor();
    await button(dialog, 'Issue invoice').click();
    await dialog.waitFor({ state: 'detached' });
    const { items: [{ number }] } = await api(house, 'GET', `/api/v1/orders/${order.id}/invoices`);
    await post(page, `/orders/${order.id}/refunds`, { tickets: [order.tickets[0].id] });
    await page.goto(`${demo.url}/admin/invoices`);
    await page.getByRole('row', { name: `Credit note for ${number}` }).getByText('−€10.00').waitFor();
    assert.match(number, /^INV-/);
    assert.match(await downloaded(page, button(page, `Download ${number} as a PDF`)), /^%PDF-/);
    assert.match(await downloaded(page, button(page, `Download ${number} as XML`)), /CrossIndustryInvoice/);
    await look(page, 'invoices');

    await page.goto(`${demo.url}/admin/reports/schedule`);
    await page.getByLabel('Send to').fill('kim@example.org, accounts');
    await button(page, 'Save').click();
    await page.getByText('Not a complete e-mail address: accounts').waitFor();
    await page.getByLabel('Send to').fill('kim@example.org');
    await page.getByLabel('How often').selectOption('Every week');
    await button(page, 'Save').click();
    await page.getByText('Saved. Reports will go to 1 address.').waitFor();
    await look(page, 'schedule');
    const { to, every, time_zone } = await api(house, 'GET', '/api/v1/report-schedule?consistency=linearizable');
    assert.deepEqual([to, every, time_zone, page.complaints], [['kim@example.org'], 'week', 'Europe/Vienna', []]);
  },
});
