// A manager's second day: each mistake is caught by the preview, or can be taken back.
import assert from 'node:assert/strict';
import { api, letters, signIn, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews } from './views.mjs';
import { DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const tiers = (amount) => [
  { id: 'stalls', name: 'Stalls', price: { amount, currency: 'EUR' }, categories: ['Stalls'] },
];

/** Ends the wait of the one change that the undo bar shows. */
export async function sendNow(page) {
  await page.locator('[data-pending]').getByRole('button', { name: /now…$/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: /now$/ }).click();
  await page.locator('[data-pending]').waitFor({ state: 'detached' });
}

/** A theatre of its own, with two evenings and a cheaper matinee. */
async function theatre(demo, name, details = { state: 'on_sale' }) {
  const { house, owner } = await newHouse(demo, `${name} ${Date.now()}`);
  const call = (method, path, body) => api(house, method, `/api/v1${path}`, body);
  const venue = await call('POST', '/venues', {
    name,
    address: 'Test 1',
    city: 'Vienna',
    country: 'AT',
    zone: 'Europe/Vienna',
  });
  const addPlan = (name, rows, category) =>
    call('POST', `/venues/${venue.id}/plans/generate`, {
      name,
      sections: [{ name: category, rows, seats: 10, categories: [{ category }] }],
    });
  const plan = await addPlan('Main house', 4, 'Stalls');
  const event = await call('POST', '/events', { title: 'The Seagull' });
  const ids = [];
  for (const [start, price] of [
    ['17T18:30', 2_000],
    ['19T18:30', 2_000],
    ['21T14:00', 650],
  ]) {
    const body = { plan: plan.id, price_tiers: tiers(price), starts_at: `2099-03-${start}:00Z`, ...details };
    ids.push((await call('POST', `/events/${event.id}/showtimes`, body)).id);
  }
  const hold = async (seat) => {
    const { places } = await call('GET', `/plans/${plan.id}/geometry`);
    return (await call('POST', `/showtimes/${ids[0]}/holds`, { places: [places[seat].id] })).id;
  };
  const sell = async () => {
    await call('PATCH', `/events/${event.id}`, { state: 'published' });
    const buyer = { name: 'Ada Lovelace', email: 'ada@example.org' };
    return call('POST', '/orders', { holds: [await hold(0)], buyer, payment: { method: 'box_office', kind: 'cash' } });
  };
  const page = await visitor(onAnotherDay(DESK));
  await signIn(demo, page, owner);
  const preview = page.locator('dialog[data-current=true]');
  return {
    house,
    call,
    addPlan,
    plan,
    event,
    ids,
    hold,
    sell,
    page,
    preview,
    read: (id) => call('GET', `/showtimes/${id}?consistency=linearizable`),
    open: (address) => page.goto(`${demo.url}/admin/${address}`),
    press: (name) => page.getByRole('button', { name, exact: true }).click(),
    row: (id, status) => preview.locator(`[data-row=${id}][data-status=${status}]`),
  };
}

async function checkViews(page, name) {
  await checkAllViews(page, `changes-${name}`);
  await page.setViewportSize(DESK.viewport);
}

async function pricesAndPublishing(demo) {
  const { call, event, ids, page, preview, read, open, press, row } = await theatre(demo, 'Prices', {
    state: 'draft',
    on_sale_from: '2099-01-11T09:00:00Z',
  });
  await open(`prices/${event.id}`);
  await page.getByLabel('Stalls, Price').fill('25');
  await press('Save prices…');
  await row(ids[2], 'out').getByText('Its own prices would be overwritten.').waitFor();
  await row(ids[0], 'ready').getByText('€20.00 → €25.00').waitFor();

  // A colleague gives the second evening its own prices while the preview is open.
  await call('PATCH', `/showtimes/${ids[1]}`, { price_tiers: tiers(3_000) });
  await press('Save for 2 performances');
  await page.getByText('Your change wasn’t applied').waitFor();
  assert.ok(await page.getByRole('button', { name: 'Save for 2 performances' }).isDisabled());
  await Promise.all([page.waitForEvent('load'), press('Reload the page')]);
  assert.match(await page.getByLabel('Stalls, Price').inputValue(), /^25/);
  await press('Save prices…');
  await row(ids[1], 'out').getByText('€30.00 → €25.00').waitFor();
  await row(ids[1], 'out').getByRole('button', { name: 'Include anyway' }).click();
  await press('Save for 2 performances');
  await page.getByText('2 performances changed.').waitFor();

  await page.getByRole('link', { name: 'Texts and pictures' }).click();
  await page.getByText('3 performances can be booked as soon as sales open.').waitFor();
  await press('Publish event');
  await row(ids[2], 'ready').getByText('Draft → On sale').waitFor();
  await preview.getByRole('button', { name: 'Publish event' }).click();
  await page.getByText('Your event is published.').waitFor();
  const saved = (await Promise.all(ids.map(read))).map((one) => `${one.state} ${one.price_tiers[0].price.amount}`);
  assert.deepEqual(saved, ['on_sale 2500', 'on_sale 2500', 'on_sale 650']);

  await call('PATCH', `/events/${event.id}`, { state: 'archived' });
  await open(`dates/${event.id}`);
  await press('Publish event…');
  await press('Publish event');
  await page.getByText(/Sales open on .*11 Jan 2099, 10:00/).waitFor();

  // This list does not know yet that a colleague has cancelled the matinee, and must not bring it back.
  await call('PATCH', `/showtimes/${ids[2]}`, { state: 'cancelled' });
  await page.getByLabel('Select all').check();
  await press('Stop sales…');
  await row(ids[2], 'out').getByText('Cancelled →').waitFor();
  await press('Stop sales for 2 performances');
  await page.getByText('2 performances changed.').waitFor();
  assert.deepEqual(page.complaints, []);
}

async function postponingAndCancelling(demo) {
  const { house, call, event, ids, hold, sell, page, preview, read, open, press, row } = await theatre(demo, 'Undo');
  const [first] = ids;
  const order = await sell();
  await call('POST', '/reservations', { hold: await hold(1), name: 'Bo', email: 'bo@example.org', minutes_before: 30 });
  const orderState = async () => (await call('GET', `/orders/${order.id}`)).state;
  const listed = page.locator(`[data-date=${first}]`);
  const ask = async (button) => {
    await listed.getByRole('checkbox').check();
    await press(button);
  };

  await open(`dates/${event.id}`);
  await ask('Postpone…');
  await page.getByLabel('Set it now').check();
  await page.getByLabel('New day').fill('2099-03-19');
  await page.getByLabel('Reason').fill('Illness in the cast');
  await row(first, 'out')
    .getByText(/Clashes with The Seagull on .*19 Mar/)
    .waitFor();
  assert.ok(await preview.getByRole('button', { name: 'Apply change' }).isDisabled());

  // Accepting one clash does not accept the next.
  await press('Include anyway');
  await row(first, 'ready').waitFor();
  await checkViews(page, 'postpone');
  await page.getByLabel('New day').fill('2099-03-21');
  await page.getByLabel('New time').fill('15:00');
  await row(first, 'out')
    .getByText(/Clashes with .*21 Mar/)
    .waitFor();
  await page.getByLabel('New day').fill('2099-03-20');
  const email = await preview.getByRole('article').textContent();
  for (const text of ['Ada Lovelace', '17 March 2099', '20 March 2099', 'Illness in the cast'])
    assert.ok(email.includes(text), `${text} in ${email}`);
  await preview.getByText('This also affects 1 reservation or unpaid order.').waitFor();
  await press('Move 1 performance');
  await sendNow(page);
  await listed.getByText('20 Mar').waitFor();
  for (const to of ['ada@', 'bo@'])
    await until(`${to} is told`, async () => JSON.stringify(await letters(house, to)).includes('20 March 2099'));

  // The wrong performance is cancelled, which is noticed on another page, and with a clock that is a day ahead.
  await ask('Cancel…');
  await press('Cancel 1 performance and refund €20.00');
  await listed.getByText('Cancelling at').waitFor();
  assert.equal((await read(first)).state, 'closed');
  await page.clock.setSystemTime(Date.now() + 86_400_000);
  await open('programme?month=2099-03');
  await page.getByText(/Cancelling in [5-9]:\d\d/).waitFor();
  await checkViews(page, 'undo');
  await press('Undo');
  await listed.getByText('On sale', { exact: true }).waitFor();
  assert.equal(await orderState(), 'paid');
  assert.ok(!(await letters(house, 'ada@')).some(({ subject }) => /cancelled/i.test(subject)));

  // This time it is noticed too late.
  await ask('Cancel…');
  await press('Cancel 1 performance and refund €20.00');
  await sendNow(page);
  await until('the refunds are done', async () => (await call('GET', `/showtimes/${first}/refunds`)).state === 'done');
  await open(`house/${first}`);
  await press('Put on sale again…');
  await press('Put 1 performance on sale');
  await page.locator('[data-refunds]').waitFor({ state: 'detached' });
  assert.deepEqual([(await read(first)).state, await orderState(), page.complaints], ['on_sale', 'refunded', []]);
}

async function seatingPlans(demo) {
  const { call, addPlan, plan, ids, sell, page, preview, read, open, press, row } = await theatre(demo, 'Plans');
  await sell();
  await open(`plan/${plan.id}`);
  await page.getByText('1 sold seat is marked with a dot').waitFor();
  await press('Rows of Stalls');
  await press(/^Row A, 10 seats/);
  await page.locator('.sheet-around [tabindex]').press('ArrowRight');
  await press('Save…');
  await press('Save and review 3 performances');
  await row(ids[0], 'out').getByText('1 sold or held seat would be moved or renamed').waitFor();
  await press('Go back');
  await page.getByText('Plan saved').waitFor();
  const version = page.url().split('/').pop();

  // Another hall's plan is offered to a season of 420 performances.
  const tour = await call('POST', '/events', { title: 'Backstage tour' });
  const showtime = { plan: (await addPlan('Foyer', 3, 'Stalls')).id, price_tiers: tiers(500) };
  await call('POST', `/events/${tour.id}/showtimes/series`, {
    showtime,
    rule: { from: '2099-04-01', until: '2099-08-17', times: ['10:00', '13:00', '16:00'] },
  });
  await open(`plan-move/${(await addPlan('Studio', 1, 'Benches')).id}`);
  await preview.getByText('0 of 420').waitFor();
  await row(ids[1], 'out').getByText('40 → 10').waitFor();
  await row(ids[1], 'out').getByText('10 places would have no price').waitFor();
  await row(ids[0], 'refused').getByText('Details').click();
  await row(ids[0], 'refused').getByRole('listitem').getByText('sold').waitFor();
  await checkViews(page, 'plan');
  await press('Show all 420 performances');
  await press('Include 419 despite warnings');
  await preview.getByText('419 of 420').waitFor();
  await press('Go back');

  await open(`plan-move/${version}`);
  await press('Move 2 performances');
  await page.getByText('2 performances changed.').waitFor();
  assert.deepEqual(
    (await Promise.all(ids.map(read))).map((one) => one.plan),
    [plan.id, version, version],
  );
  assert.deepEqual(page.complaints, []);
}

async function anotherVenue(demo) {
  const { call, event, ids, hold, sell, page, preview, open, press, read, row } = await theatre(demo, 'Old Mill');
  await sell();
  const buyer = { name: 'Ben Okri', phone: '+43 660 1234567' };
  await call('POST', '/orders', { holds: [await hold(1)], buyer, payment: { method: 'box_office', kind: 'cash' } });
  const barn = await call('POST', '/venues', { name: 'The Barn', zone: 'Europe/Vienna' });
  const sections = [{ name: 'Stalls', rows: 4, seats: 10, categories: [{ category: 'Stalls' }] }];
  const plan = await call('POST', `/venues/${barn.id}/plans/generate`, { name: 'Hayloft', sections });

  await open(`dates/${event.id}`);
  await page.locator(`[data-date=${ids[0]}]`).getByRole('checkbox').check();
  await press('Venue…');
  await page.getByLabel('Venue and seating plan').selectOption({ label: 'The Barn: Hayloft' });
  await row(ids[0], 'ready').getByText('It would move to another venue. Customers whose tickets change').waitFor();
  await preview.getByText('New venue: The Seagull').waitFor();
  await preview.getByText('Ben Okri · +43 660 1234567').waitFor();
  await checkViews(page, 'change-venue');
  await preview.getByRole('button', { name: /^(Change|Apply)/ }).click();
  await until('it has moved', async () => (await read(ids[0])).plan === plan.id);
  await page.locator(`[data-date=${ids[0]}]`).getByText('The Barn').waitFor();

  await open(`house/${ids[0]}`);
  await page.locator('[data-calls]', { hasText: 'This performance is at The Barn' }).waitFor();
  await page.locator('[data-call=to_ring]', { hasText: /Ben Okri.*Now: Stalls, Row A, Seat 2/s }).waitFor();
}

async function ownCapacity(demo) {
  const { call, plan, page, preview, open, press, read } = await theatre(demo, 'Club');
  const addHall = (rows) =>
    call('POST', `/venues/${plan.venue}/plans/generate`, {
      name: 'Hall',
      sections: [{ name: 'Stalls', rows, seats: 10, categories: [{ category: 'Stalls' }] }],
      areas: [{ name: 'Standing', capacity: 100, category: 'Stalls' }],
    });
  const hall = await addHall(2);
  const gig = await call('POST', '/events', { title: 'Gig' });
  const ids = [];
  for (const day of [17, 19]) {
    const body = { plan: hall.id, price_tiers: tiers(2_000), starts_at: `2099-04-${day}T18:30:00Z` };
    ids.push((await call('POST', `/events/${gig.id}/showtimes`, body)).id);
  }
  const planOf = async (id) => call('GET', `/plans/${(await read(id)).plan}`);
  const askForCapacity = async (id) => {
    await open(`dates/${gig.id}`);
    await page.locator(`[data-date=${id}]`).getByRole('checkbox').check();
    await press('Capacity…');
  };

  await askForCapacity(ids[0]);
  await page.getByLabel('Standing').fill('60');
  await press('Change 1 performance');
  await page.getByText('1 performance changed.').waitFor();

  await open(`plan/${hall.id}`);
  await page.getByText('used by 1 performance').waitFor();
  await press('Rows of Stalls');
  await press(/^Row B, 10 seats/);
  await page.getByLabel('Restricted view').check();
  await press('Save…');
  await page.getByRole('button', { name: 'Save and review 2 performances' }).waitFor();
  assert.equal(await page.getByText('Somebody saved another version').count(), 0);
  await press('Save and review 2 performances');
  await press('Move 2 performances');
  await page.getByText('Saved, and used by 2 performances').waitFor();
  const [own, usual] = await Promise.all(ids.map(planOf));
  assert.deepEqual([own.places, usual.places, own.capacity_of], [80, 120, usual.id]);

  // A colleague adds a row meanwhile, which a new capacity must not take away again.
  await askForCapacity(ids[1]);
  await call('POST', `/showtimes/${ids[1]}/plan`, { plan: (await addHall(3)).id });
  await page.getByLabel('Standing').fill('90');
  await page.getByRole('button', { name: 'Reload the page' }).waitFor();
  assert.deepEqual([await preview.count(), page.complaints], [0, []]);
}

export const changes = (demo) => ({
  'changes: a performance moves to another venue, and its customers are told or rung': () => anotherVenue(demo),
  'changes: saving prices spares the matinee, and an event is published in one step': () => pricesAndPublishing(demo),
  'changes: one night keeps its capacity on a new version of the plan': () => ownCapacity(demo),
  'changes: a clash is shown before dates move, and a cancellation is undone': () => postponingAndCancelling(demo),
  'changes: a plan moves neither sold seats nor the whole season unasked': () => seatingPlans(demo),
});
