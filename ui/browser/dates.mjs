//! The dates and prices of an event, as staff make and change them.
import assert from 'node:assert/strict';
import { sendNow } from './changes.mjs';
import { api, signIn, until } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** A venue with two categories of 20 seats each, an event without dates, and one that is in its way. */
async function stage(demo) {
  const venue = await api(demo, 'POST', '/api/v1/venues', { name: 'Orchard Stage', address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' });
  const plan = await api(demo, 'POST', `/api/v1/venues/${venue.id}/plans/generate`, { name: 'Main house', sections: [{ name: 'House', rows: 4, seats: 10, categories: [{ category: 'Stalls', to: 'B' }, { category: 'Circle', from: 'C' }] }] });
  const [event, other] = await Promise.all(['The Glass Orchard', 'How to Fold a Map'].map((title) => api(demo, 'POST', '/api/v1/events', { title })));
  const price_tiers = [{ id: 'all', name: 'All', price: { amount: 1000, currency: 'EUR' }, categories: ['Stalls', 'Circle'] }];
  await api(demo, 'POST', `/api/v1/events/${other.id}/showtimes`, { plan: plan.id, price_tiers, starts_at: '2099-03-31T17:00:00Z', state: 'on_sale' });
  return { venue, plan, event };
}
const datesOf = async (demo, event) => (await api(demo, 'GET', `/api/v1/events/${event.id}/showtimes?limit=100`)).items.sort((a, b) => a.starts_at.localeCompare(b.starts_at));

/** Nothing in anybody's way, on a desk and on a phone. */
async function look(page, what) {
  assert.deepEqual(await barriers(page), [], what);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/dates-${what}.png`, fullPage: true });
  await page.setViewportSize({ width: 390, height: 844 });
  assert.equal(await tooWide(page), '', what);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/dates-${what}-phone.png`, fullPage: true });
  await page.setViewportSize(DESK.viewport);
}

export const dates = (demo) => ({
  'dates: days are ticked in a calendar by mouse and keyboard, and a postponed one gets a new date': async () => {
    const { house, owner } = await newHouse(demo, `Repertory ${Date.now()}`);
    const [event, first] = await eventWithDates(house, 'Woyzeck', ['2099-03-02T18:30:00Z']);
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page, owner);
    await page.goto(`${demo.url}/admin/dates/${event}`);
    await page.getByRole('button', { name: 'In a calendar' }).click();
    await page.locator('[data-day="2099-04-28"]').click();
    for (const key of ['ArrowDown', 'Space', 'ArrowRight', 'Enter', 'Enter', 'PageDown', 'Space']) await page.keyboard.press(key);
    await page.getByRole('button', { name: 'Add 3 performances' }).waitFor();
    await page.reload();
    await page.locator('[data-day="2099-05-05"][aria-pressed=true]').waitFor();
    await page.getByRole('button', { name: 'Add 3 performances' }).waitFor();
    await look(page, 'calendar');
    await page.getByRole('button', { name: 'Add 3 performances' }).click();
    await page.getByText('3 performances added').waitFor();
    const starts = (await datesOf(house, { id: event })).map((of) => of.local_starts_at.slice(5, 16));
    assert.deepEqual(starts, ['03-02T19:30', '04-28T19:30', '05-05T19:30', '06-01T19:30']);

    await page.getByRole('button', { name: 'By weekday' }).click();
    await page.getByLabel('From', { exact: true }).fill('2020-03-02');
    await page.getByLabel('Until', { exact: true }).fill('2020-03-08');
    await page.getByRole('button', { name: 'Mon', exact: true }).click();
    await page.locator('[data-coming]').filter({ hasText: 'In the past' }).getByRole('checkbox', { checked: false }).first().waitFor();

    await api(house, 'PATCH', `/api/v1/showtimes/${first}`, { state: 'postponed' });
    await page.goto(`${demo.url}/admin/dates/${event}?postponed=${first}`);
    await page.getByRole('dialog').locator('[type=date]').waitFor();
    await look(page, 'new-date');
  },

  'dates: an event without dates comes on sale at painted prices, and one date is called off': async () => {
    // In the demo's organisation, the undo bar would appear on the pages of other scenarios.
    const { house, owner } = await newHouse(demo, `Orchard ${Date.now()}`);
    const it = await stage(house);
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page, owner);

    // A run across the change of clocks, without what clashes.
    await page.goto(`${demo.url}/admin/dates/${it.event.id}`);
    await page.getByRole('button', { name: 'By weekday' }).click();
    await page.getByLabel('Venue').selectOption(it.venue.id);
    await page.getByLabel('Seating plan').selectOption(it.plan.id);
    for (const day of ['Sat', 'Sun', 'Tue']) await page.getByRole('button', { name: day, exact: true }).click();
    await page.getByLabel('From', { exact: true }).fill('2099-03-28');
    await page.getByLabel('Until', { exact: true }).fill('2099-04-01');
    await page.getByLabel('Time', { exact: true }).fill('19:30');
    await page.locator('[data-coming="2099-03-29T19:30"]').filter({ hasText: 'Clocks go forward' }).waitFor();
    await page.locator('[data-coming="2099-03-31T19:30"]').filter({ hasText: 'Clashes with How to Fold a Map' }).waitFor();
    await look(page, 'preview');
    // What was filled in is there after a reload.
    await page.reload();
    await page.locator('[data-coming="2099-03-31T19:30"] input').uncheck();
    await page.getByRole('button', { name: 'Add 2 performances and set prices' }).click();

    // Prices come next: two typed, one painted.
    await page.getByLabel('Stalls, Price').fill('34');
    await page.getByLabel('Circle, Price').fill('18,50');
    await page.locator('[data-total="1850"]').waitFor();
    await page.getByRole('button', { name: 'Add a price band' }).click();
    await page.getByLabel('Name for customers').last().fill('Middle');
    await page.getByLabel('Middle, Price').fill('50');
    const { x, y, width, height } = await page.locator('.plan canvas').boundingBox();
    await page.mouse.move(x + width / 2, y + 4);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y + height - 4);
    await page.mouse.up();
    await page.getByRole('button', { name: 'Done' }).click();
    await page.getByText('seats painted').waitFor();
    await look(page, 'prices');
    // The preview names the event's own copy of the plan, and going back leaves none behind.
    await page.getByRole('button', { name: 'Save and publish…' }).click();
    await page.locator('[data-current=true]').getByText('“Main house · The Glass Orchard”').waitFor();
    await page.getByRole('button', { name: 'Go back' }).click();
    await until('the copy is deleted', async () => (await api(house, 'GET', `/api/v1/venues/${it.venue.id}/plans`)).items.length === 1);
    await page.getByRole('button', { name: 'Save and publish…' }).click();
    await page.getByRole('button', { name: 'Publish event', exact: true }).click();
    await page.locator('[data-opened="2"]').waitFor();
    const made = await datesOf(house, it.event);
    assert.deepEqual(made.map((of) => [of.local_starts_at, of.state]), [['2099-03-28T19:30:00+01:00', 'on_sale'], ['2099-03-29T19:30:00+02:00', 'on_sale']]);
    assert.deepEqual(made[0].price_tiers.map((of) => [of.name, of.price.amount, of.categories]), [['Stalls', 3400, ['Stalls']], ['Circle', 1850, ['Circle']], ['Middle', 5000, ['Middle']]]);
    const painted = await api(house, 'GET', `/api/v1/plans/${made[0].plan}/geometry`);
    const middle = painted.places.filter((of) => painted.categories[of.category].name === 'Middle');
    assert.ok([4, 8].includes(middle.length), `${middle.length} seats are painted`);

    // Somebody buys; then the first date is called off, by keyboard.
    const hold = await api(house, 'POST', `/api/v1/showtimes/${made[0].id}/holds`, { places: [middle[0].id] });
    const order = await api(house, 'POST', '/api/v1/orders', { holds: [hold.id], buyer: { name: 'Ada', email: 'ada@example.org' }, payment: { method: 'box_office', kind: 'cash' } });
    await page.getByRole('link', { name: 'Performances', exact: true }).click();
    await page.locator(`[data-date="${made[0].id}"] input`).focus();
    await page.keyboard.press('Space');
    await page.getByRole('button', { name: 'Cancel…' }).focus();
    await page.keyboard.press('Enter');
    await page.locator('[data-people="1"]').waitFor();
    await page.getByLabel('Reason').fill('The roof leaks');
    await page.getByRole('dialog').getByText('customers won’t get an e-mail').waitFor();
    await look(page, 'off');
    await page.getByRole('button', { name: 'Cancel 1 performance and refund €50.00', disabled: false }).press('Enter');
    await sendNow(page);
    await page.locator(`[data-date="${made[0].id}"] [data-state="cancelled"]`).waitFor();
    assert.deepEqual((await datesOf(house, it.event)).map((of) => [of.state, of.reason ?? '']), [['cancelled', 'The roof leaks'], ['on_sale', '']]);
    await until('the ticket is refunded', async () => (await api(house, 'GET', `/api/v1/orders/${order.id}`)).state === 'refunded');

    // Extending the run follows its new length, tells versions of the plan apart, and leaves out what exists.
    await api(house, 'PATCH', `/api/v1/showtimes/${made[1].id}`, { ends_at: '2099-03-29T20:15:00Z' });
    await api(house, 'POST', `/api/v1/venues/${it.venue.id}/plans/generate`, { name: 'Main house · The Glass Orchard', sections: [{ name: 'House', rows: 5, seats: 8, categories: [{ category: 'Stalls' }] }] });
    await page.reload();
    await page.getByRole('button', { name: 'By weekday' }).click();
    assert.equal(await page.getByLabel('Length in minutes').inputValue(), '165');
    await page.getByLabel('Seating plan').selectOption({ label: 'Main house · The Glass Orchard, earlier version (40 seats)' });
    await page.getByLabel('From', { exact: true }).fill('2099-03-28');
    await page.getByLabel('Until', { exact: true }).fill('2099-03-29');
    const twin = page.locator('[data-coming="2099-03-29T19:30"]').filter({ hasText: 'Already exists' }).getByRole('checkbox');
    assert.equal(await twin.isChecked(), false);
    await twin.check();
    await page.getByRole('button', { name: 'Add 2 performances' }).waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'Add 1 performance' }).click();
    await page.getByText('1 performance added').waitFor();
    assert.deepEqual((await datesOf(house, it.event)).filter((of) => of.state === 'draft').map((of) => of.local_starts_at), ['2099-03-28T19:30:00+01:00']);
    await page.getByRole('button', { name: 'Copy performances' }).click();
    await page.getByLabel('Days later').fill('1');
    assert.equal(await twin.isChecked(), false);
    assert.deepEqual(page.complaints, []);
  },
});
