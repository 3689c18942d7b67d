//! Staff draw a seating plan, and change one while somebody has seats of it.
import assert from 'node:assert/strict';
import { api, signIn } from './demo.mjs';
import { barriers, DESK, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const look = async (page, what) => {
  assert.deepEqual(await barriers(page), [], what);
  assert.equal(await tooWide(page), '', what);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/plan-${what}.png` });
};

export const plans = (demo) => ({
  'staff draw a seating plan, and see what a change does to sold seats': async () => {
    const venue = await api(demo, 'POST', '/api/v1/venues', { name: 'Paper house', address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' });
    const page = await visitor(onAnotherDay(DESK));
    const button = (name) => page.getByRole('button', { name });
    const asked = page.getByRole('dialog');
    const status = (text) => page.locator('#plan-status').filter({ hasText: text }).waitFor();
    const plan = async () => api(demo, 'GET', `/api/v1/plans/${page.url().split('/').pop()}/export`);
    const rows = ({ zones }) => zones.flatMap((zone) => zone.rows.map((row) => [row.row_number, ...row.seats.map((seat) => seat.category[0])].join('')));
    await signIn(demo, page);

    // A block by one click, prices by the brush and for a selection.
    await page.goto(`${demo.url}/admin/plan/new?venue=${venue.id}`);
    await page.getByLabel('Rows', { exact: true }).fill('3');
    await page.getByLabel('Seats per row').fill('5');
    await page.getByLabel('Seats per row').press('Tab');
    const sheet = page.getByRole('application');
    const { width, height } = await sheet.boundingBox();
    await sheet.click({ position: { x: width / 2, y: height / 2 } });
    await status('15 seats in 3 rows, Standard');
    await page.getByText('Edit price bands').click();
    await button('Add a price band').click();
    await page.getByLabel('Name of price band 2').fill('Back');
    await page.getByLabel('Name of price band 2').press('Tab');
    await button('Rows of Stalls').click();
    await button(/^Row C, 5 seats/).click();
    await page.getByRole('combobox', { name: 'Price band' }).selectOption('Back');
    await status('Row C, Back');
    // Choosing a colour leaves the selected row as it is.
    await button(/^Standard 10/).click();
    await button(/^Back 5/).click();
    await sheet.hover({ position: { x: width / 2, y: 10 } });
    await page.mouse.down();
    await sheet.hover({ position: { x: width / 2, y: height - 10 } });
    await page.mouse.up();
    await button(/^Back 7/).waitFor();
    await look(page, 'drawn');
    await button('Save…').click();
    await asked.getByText('Capacity: 15.').waitFor();
    await asked.getByRole('button', { name: 'Save plan' }).click();
    await page.getByText('Plan saved').waitFor();
    const first = page.url().split('/').pop();
    assert.deepEqual(rows(await plan()), ['ASSBSS', 'BSSBSS', 'CBBBBB']);

    // Somebody has two seats of the first row; without it that date cannot play in the new version.
    const event = await api(demo, 'POST', '/api/v1/events', { title: 'Paper play' });
    const price = { amount: 2_000, currency: 'EUR' };
    const date = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { plan: first, starts_at: '2099-01-01T19:00:00Z', zone: 'Europe/Vienna', state: 'on_sale', price_tiers: [{ id: 's', name: 'Standard', price, categories: ['Standard'] }, { id: 'b', name: 'Back', price, categories: ['Back'] }] });
    await api(demo, 'PATCH', `/api/v1/events/${event.id}`, { state: 'published' });
    const seats = (await plan()).zones.flatMap((zone) => zone.rows)[0].seats.slice(0, 2).map((seat) => seat.seat_guid);
    const hold = await api(demo, 'POST', `/api/v1/showtimes/${date.id}/holds`, { places: seats });
    await api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], buyer: { name: 'Ada', email: 'ada@example.org', language: 'en' }, payment: { method: 'box_office', kind: 'cash' } });
    await page.reload();
    await page.getByText('used by 1 performance').waitFor();
    await button('Rows of Stalls').click();
    await button(/^Row A, 5 seats/).click();
    await page.keyboard.press('Delete');
    await page.getByText('2 of the seats you removed are sold (1 performance)').waitFor();
    await button('Save…').click();
    await asked.getByText('2 of the seats you removed are sold').waitFor();
    await look(page, 'lost');
    await asked.getByRole('button', { name: 'Go back' }).click();

    // Undone, and a category called otherwise: the date goes over with its price.
    await page.keyboard.press('Control+z');
    await page.getByText('Edit price bands').click();
    await page.getByLabel('Name of price band 1').fill('Front');
    await page.getByLabel('Name of price band 1').press('Tab');
    await button('Save…').click();
    await asked.getByText('Seats in “Front” keep the price of “Standard”.').waitFor();
    await asked.getByRole('button', { name: 'Save and review 1 performance' }).click();
    await asked.getByRole('button', { name: 'Move 1 performance' }).click();
    await page.getByText('Saved, and used by 1 performance').waitFor();
    const now = await api(demo, 'GET', `/api/v1/showtimes/${date.id}`);
    assert.notEqual(now.plan, first);
    assert.deepEqual([now.plan, now.price_tiers.map((tier) => tier.categories)], [page.url().split('/').pop(), [['Front'], ['Back']]]);
    assert.deepEqual(page.complaints, []);
  },
});
