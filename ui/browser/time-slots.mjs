// Timed entry: customers on a phone, and slots at night.
import assert from 'node:assert/strict';
import { clerk, look } from './clerk.mjs';
import { api } from './demo.mjs';
import { newHouse } from './season.mjs';
import { addToBasket, fillIn, pay, PHONE, setParty, state, visitor } from './visitor.mjs';

const button = (page, name) => page.getByRole('button', { name });
const link = (page, name) => page.getByRole('link', { name });
const isOnDay = (page, name) => page.getByRole('heading', { level: 3, name }).waitFor();

/** A museum that takes five people at 14:00, 15:00 and 16:00 from 2 to 13 March. */
export async function museum(demo) {
  const { house, owner } = await newHouse(demo, 'Harbour Museum');
  const call = (method, path, body) => api(house, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Customs House', ...address });
  const exchanges = {
    until_minutes_before_start: 60,
    any_event: false,
    max: 3,
    free: 3,
    fee: 0,
    lower_price: 'refund',
  };
  const event = await call('POST', '/events', { title: 'Maps of Nowhere', timed_entry: true, exchanges });
  const days = Array.from({ length: 12 }, (_, n) => `2099-03-${String(n + 2).padStart(2, '0')}`);
  const price_tiers = [{ id: 'entry', name: 'Entry', categories: ['Entry'], price: { amount: 900, currency: 'EUR' } }];
  const { showtimes } = await call('POST', `/events/${event.id}/showtimes/series`, {
    showtime: { venue: venue.id, areas: [{ name: 'Entry', capacity: 5 }], price_tiers, state: 'on_sale' },
    extra: days.flatMap((day) => [14, 15, 16].map((hour) => `${day}T${hour}:00`)),
  });
  await call('PATCH', `/events/${event.id}`, { state: 'published' });
  async function take(start, quantity) {
    const { id } = showtimes.find(({ local_starts_at: at }) => at.startsWith(start));
    const { areas } = await call('GET', `/showtimes/${id}/availability`);
    await call('POST', `/showtimes/${id}/holds`, { areas: [{ area: areas[0].id, quantity }] });
  }
  return { event: event.id, url: `${demo.url}/e/${event.id}`, call, take, owner };
}

async function keepsTheDay(demo) {
  const { url, event, call } = await museum(demo);
  const page = await visitor(PHONE);
  await page.goto(url);
  await button(page, /^Fri.*6 Mar/).tap();
  await page.locator('.next-date', { hasText: /Friday.* 6 March/ }).waitFor();
  await link(page, /^14:00/).tap();
  await setParty(page, 3);
  await page.goBack();
  await isOnDay(page, /Friday.* 6 March/);
  await page.reload();
  await isOnDay(page, /Friday.* 6 March/);
  await link(page, /^15:00/).tap();
  await page.getByText('3 × Entry').first().waitFor();
  await page.locator('.pick > header a').tap();
  await isOnDay(page, /Friday.* 6 March/);
  await button(page, 'Earlier').tap();
  await isOnDay(page, /Monday.* 2 March/);

  await call('PATCH', `/events/${event}`, { timed_entry: false });
  await page.goto(url);
  await button(page, 'Month').tap();
  await page.locator('.calendar a').first().tap();
  await page.locator('.pick > header a').tap();
  await page.locator('.calendar').waitFor();
  await page.reload();
  await page.locator('.calendar').waitFor();
  assert.deepEqual(page.complaints, []);
}

async function changesTheTime(demo) {
  const { url, take } = await museum(demo);
  await take('2099-03-11T15', 3);
  const page = await visitor(PHONE);
  await page.goto(`${url}?date=2099-03-11`);
  await link(page, /^14:00/).tap();
  await setParty(page, 4);
  await addToBasket(page);
  await button(page, 'Pay €36.00').waitFor();
  await page.goBack();
  await page.goBack();
  await link(page, /^15:00/).tap();
  await page.getByText('Only 2 tickets left for this time').waitFor();
  await link(page, 'Choose 16:00').tap();
  await page.getByText('4 × Entry').first().waitFor();
  await addToBasket(page);
  await page.getByRole('dialog', { name: 'Replace 14:00?' }).getByRole('button', { name: 'Replace with 16:00' }).tap();
  await fillIn(page);
  await button(page, 'Pay €36.00').tap();
  await pay(page);
  await state(page, 'paid');

  await link(page, /^Change/).tap();
  await isOnDay(page, /Wednesday.* 11 March/);
  for (const name of ['15:00 2 left', '16:00 Your time']) assert.ok(await button(page, name).isDisabled());
  await button(page, /^Thu.*12 Mar/).tap();
  await button(page, /^15:00/).tap();
  await link(page, 'Other times').tap();
  await isOnDay(page, /Thursday.* 12 March/);
  await button(page, /^14:00/).tap();
  await button(page, 'Change tickets').tap();
  await page.getByRole('heading', { name: 'All changed!' }).waitFor();
  assert.deepEqual(page.complaints, []);
}

async function addsNights(demo) {
  const { event, owner, call } = await museum(demo);
  const page = await clerk(demo, `/admin/dates/${event}`, owner);
  async function add(day, every, first, last, note) {
    await button(page, 'Timed entry').click();
    const values = { From: day, Until: day, 'Minutes between': every, 'First entry': first, 'Last entry': last };
    for (const [label, value] of Object.entries(values)) await page.getByLabel(new RegExp(`^\\s*${label}`)).fill(value);
    await page.getByText(note).waitFor();
    await button(page, 'Add 4 time slots').waitFor();
    await look(page, `slots-${day}`);
    await button(page, 'Add 4 time slots').click();
    await page.getByLabel('First entry').waitFor({ state: 'detached' });
  }
  await add('2031-03-30', '30', '01:00', '03:30', /2:00 and 0?2:30 are left out/);
  await add('2031-05-17', '60', '22:00', '01:00', 'The last entry is after midnight');
  const { items } = await call('GET', `/showtimes?event=${event}&limit=8&consistency=linearizable`);
  assert.equal(
    items.map(({ local_starts_at: at }) => at.slice(8, 16)).join(' '),
    '30T01:00 30T01:30 30T03:00 30T03:30 17T22:00 17T23:00 18T00:00 18T01:00',
  );

  for (const { id } of items.slice(4)) await call('PATCH', `/showtimes/${id}`, { state: 'on_sale' });
  await page.goto(`${demo.url}/admin/door`);
  await link(page, /17 May/).waitFor();
  assert.equal(await link(page, /18 May/).count(), 0);

  const phone = await visitor(PHONE);
  await phone.goto(`${demo.url}/e/${event}?date=2031-05-17`);
  await phone.getByRole('heading', { name: 'Night of Saturday to Sunday' }).waitFor();
  await phone.locator('.slot', { hasText: /Sun 0?1:00/ }).scrollIntoViewIfNeeded();
  await look(phone, 'slots-night');
  assert.deepEqual(page.complaints, []);
}

export const timeSlots = (demo) => ({
  'time slots: the day and the calendar survive Back, a reload and the arrow': () => keepsTheDay(demo),
  'time slots: a party is offered a time with room, replaces its first, and exchanges it': () => changesTheTime(demo),
  'time slots: staff add a night past midnight, which has one door, and one on which the clocks change': () =>
    addsNights(demo),
});
