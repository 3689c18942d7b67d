//! The programme of the house: its dates are found, changed together and led on from; and the day that begins with it.
import assert from 'node:assert/strict';
import { sendNow } from './changes.mjs';
import { api, signIn, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const HALF_HOUR_MS = 1_800_000;
const read = (demo, id) => api(demo, 'GET', `/api/v1/showtimes/${id}`);

/** A published event with 50 tickets at €10 for each of `starts`. Returns its id, then those of its dates. */
export async function eventWithDates(demo, title, starts) {
  const venue = await api(demo, 'POST', '/api/v1/venues', { name: 'Studio', address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' });
  const event = await api(demo, 'POST', '/api/v1/events', { title });
  const price_tiers = [{ id: 'all', name: 'All', price: { amount: 1_000, currency: 'EUR' }, categories: ['Standing'] }];
  const date = { venue: venue.id, areas: [{ name: 'Standing', capacity: 50 }], price_tiers, state: 'on_sale' };
  const made = [];
  for (const starts_at of starts) made.push((await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { ...date, starts_at })).id);
  await api(demo, 'PATCH', `/api/v1/events/${event.id}`, { state: 'published' });
  return [event.id, ...made];
}
export async function sell(demo, showtime, quantity) {
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { areas: [{ area: 'Standing', quantity }] });
  await api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', kind: 'cash' }, buyer: { name: 'Ada Lovelace', email: 'ada@example.org' } });
}

export const programme = (demo) => ({
  'programme: dates are found, changed together and led on from, and the day says what is left to do': async () => {
    const title = `Hamlet ${Date.now()}`;
    // In an organization of its own, the first date is listed under today or, just before midnight, as the next one.
    const { house, owner } = await newHouse(demo, `Globe ${Date.now()}`);
    const [event, tonight, first, second] = await eventWithDates(house, title, [new Date(Date.now() + HALF_HOUR_MS).toISOString(), '2099-10-24T18:30:00Z', '2099-10-25T19:30:00Z']);
    await Promise.all([sell(house, tonight, 2), sell(house, first, 3)]);
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page, owner);
    const row = (id) => page.locator(`tr[data-date=${id}]`);
    const dialog = page.getByRole('dialog');

    // Both are chosen, and play at another time of the clock, which is set back between them. What was typed outlasts a reload.
    await page.goto(`${demo.url}/admin/programme?month=2099-10&q=${encodeURIComponent(title)}`);
    await row(first).getByText('€30').waitFor();
    assert.equal(await page.locator('tr[data-date]').count(), 2);
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('checkbox', { name: 'Select all performances' }).check();
    await page.getByRole('button', { name: 'Time…' }).click();
    await dialog.getByLabel('New time').fill('19:00');
    await page.reload();
    assert.equal(await dialog.getByLabel('New time').inputValue(), '19:00');
    await dialog.getByRole('button', { name: 'Change 2 performances' }).click();
    await sendNow(page);
    assert.deepEqual(await Promise.all([first, second].map(async (id) => (await read(house, id)).local_starts_at.slice(11, 16))), ['19:00', '19:00']);
    for (const id of [first, second]) await row(id).filter({ hasText: '19:00' }).waitFor();

    // Both are copied to next year as drafts; doing it twice adds nothing.
    for (let round = 0; round < 2; round++) {
      await page.getByRole('checkbox', { name: 'Select all performances' }).check();
      await page.getByRole('button', { name: 'Copy…' }).click();
      await dialog.getByRole('button', { name: 'Copy 2 performances' }).click();
      await page.locator('[data-run=done]').getByRole('button', { name: 'Close' }).click();
    }
    const { items } = await api(house, 'GET', `/api/v1/events/${event}/showtimes`);
    assert.deepEqual(items.filter((date) => date.state === 'draft').map((date) => date.local_starts_at.slice(0, 16)).sort(), ['2100-10-23T19:00', '2100-10-24T19:00']);

    // By keys alone: the first is chosen and called off, with its numbers said before.
    await page.locator('#main').focus();
    for (const key of ['ArrowDown', 'x']) await page.keyboard.press(key);
    await page.getByRole('button', { name: 'Cancel…' }).press('Enter');
    await dialog.locator('[data-people="1"]').waitFor();
    assert.equal(await dialog.locator('[data-tickets]').textContent(), '3');
    assert.deepEqual(await barriers(page), []);
    await dialog.getByRole('button', { name: 'Cancel 1 performance and refund €30.00' }).press('Enter');
    await sendNow(page);
    assert.equal((await read(house, first)).state, 'cancelled');
    await until('its tickets are refunded', async () => (await api(house, 'GET', `/api/v1/showtimes/${first}/refunds`)).state === 'done');

    // The second is postponed to a day that is already known.
    await row(second).getByRole('checkbox').check();
    await page.getByRole('button', { name: 'Postpone…' }).click();
    await dialog.getByLabel('Set it now').check();
    await dialog.getByLabel('New day').fill('2099-10-28');
    await dialog.getByRole('button', { name: 'Move 1 performance' }).click();
    await row(second).filter({ hasText: '28 Oct' }).waitFor();

    // From a date in the calendar to all that belongs to it.
    await page.getByRole('link', { name: 'Calendar' }).click();
    await page.locator(`[data-day="2099-10-28"] [data-date=${second}]`).click();
    await page.locator(`#ways a[href="/admin/prices/${event}"]`).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.keyboard.press('h');
    await page.waitForURL(`${demo.url}/admin/house/${second}`);

    // The day has this evening's figures, also at the thumb.
    await api(house, 'PATCH', `/api/v1/showtimes/${tonight}`, { state: 'postponed' });
    const phone = await visitor(onAnotherDay(PHONE));
    await signIn(demo, phone, owner);
    await phone.goto(`${demo.url}/admin`);
    assert.equal(await phone.locator(`[data-date=${tonight}] [data-count=sold]`).textContent(), '2');
    await phone.locator('[data-need=date]').filter({ hasText: title }).getByRole('link', { name: 'Set date' }).waitFor();
    assert.deepEqual([await barriers(phone), await tooWide(phone)], [[], '']);
    assert.deepEqual([...page.complaints, ...phone.complaints], []);
  },
});
