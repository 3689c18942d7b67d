// A party that needs a wheelchair space, on a phone.
import assert from 'node:assert/strict';
import { clerk, look } from './clerk.mjs';
import { api, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import {
  addToBasket,
  chooseFromList,
  fillIn,
  findBest,
  live,
  pay,
  PHONE,
  showParty,
  showPlan,
  state,
  visitor,
} from './visitor.mjs';
import { originOf, pageWith } from './website.mjs';

const button = (page, name) => page.getByRole('button', { name });
const need = (page) => page.getByRole('checkbox', { name: 'We need a wheelchair space' });
const euro = (amount) => ({ amount: amount * 100, currency: 'EUR' });

/** Two dates in a house whose stalls, at €40, have one wheelchair space. The circle, at €20, has none. */
export async function theatre(demo, moreTypes = []) {
  const { id, house, owner } = await newHouse(demo, 'Lantern Playhouse');
  const call = (method, path, body) => api(house, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Lantern Hall', ...address });
  const zone = (name, y, kinds) => {
    const seats = Array.from({ length: 8 }, (_, n) => ({
      seat_guid: `${name}-${n + 1}`,
      seat_number: String(n + 1),
      category: name,
      position: { x: n * 20, y: 0 },
      attributes: kinds.slice(n, n + 1),
    }));
    return { name, zone_id: name, position: { x: 0, y }, rows: [{ row_number: 'A', position: { x: 0, y: 0 }, seats }] };
  };
  const plan = await call('POST', `/venues/${venue.id}/plans`, {
    name: 'House',
    size: { width: 300, height: 300 },
    categories: ['Stalls', 'Circle'].map((name) => ({ name, color: '#1878CC' })),
    zones: [zone('Stalls', 100, ['wheelchair', 'companion']), zone('Circle', 200, [])],
  });
  const exchanges = {
    until_minutes_before_start: 60,
    any_event: false,
    max: 3,
    free: 3,
    fee: 0,
    lower_price: 'refund',
  };
  const event = await call('POST', '/events', { title: 'The Ferry', exchanges });
  const price_tiers = Object.entries({ Stalls: 40, Circle: 20 }).map(([name, price]) => ({
    id: name.toLowerCase(),
    name,
    categories: [name],
    ticket_types: [...moreTypes, { id: 'adult', name: 'Adult', price: euro(price) }],
  }));
  const dates = [];
  for (const day of [17, 20]) {
    const body = { plan: plan.id, price_tiers, starts_at: `2099-03-${day}T18:30:00Z`, state: 'on_sale' };
    dates.push((await call('POST', `/events/${event.id}/showtimes`, body)).id);
  }
  await call('PATCH', `/events/${event.id}`, { state: 'published' });
  return { id, owner, call, event: event.id, dates };
}

async function keepsTheNeed(demo) {
  const { call, dates } = await theatre(demo);
  await call('POST', `/showtimes/${dates[1]}/holds`, { places: ['Stalls-1'] });
  const page = await visitor(PHONE);
  await page.goto(`${demo.url}/s/${dates[0]}`);
  await live(page);
  await need(page).tap();
  await showPlan(page);
  await button(page, /^€20/).tap();
  await page.locator('[data-said]', { hasText: 'No wheelchair spaces at this price' }).waitFor();
  await findBest(page);
  await button(page, 'Show wheelchair spaces').waitFor();
  await button(page, /^€40/).tap();
  await page.getByRole('button', { name: /^€40/, pressed: true }).waitFor();
  await page.reload();
  await page.goBack();
  assert.ok(await need(page).isChecked());
  await findBest(page);
  await addToBasket(page);
  await page.locator('[data-hold]').getByText('wheelchair space').waitFor();

  // The next show has no space left. It is opened in a new window, which only has the basket to go by.
  const next = await page.context().newPage();
  await next.goto(`${demo.url}/s/${dates[1]}`);
  assert.ok(await need(next).isChecked());
  await findBest(next);
  await next.getByRole('heading', { name: 'No wheelchair spaces left on this date' }).waitFor();
  await button(next, 'Find seats without one').tap();
  await next.locator('[data-total]', { hasText: '€' }).waitFor();
  await next.getByRole('link', { name: 'Go to basket' }).tap();
  await button(next, 'Go to basket without adding').tap();
  await fillIn(next);
  await button(next, /^Pay/).tap();
  await pay(next);
  await state(next, 'paid');

  await next.getByRole('link', { name: /^Change/ }).tap();
  await button(next, /Friday.*No wheelchair spaces left/).tap();
  await button(next, 'Find best seats').tap();
  await button(next, 'Find seats without one').tap();
  await button(next, 'Continue').waitFor();
  await next.reload();
  await button(next, 'Continue').tap();
  await next.getByText('You’re giving up your wheelchair space').waitFor();
  await button(next, 'Change tickets').tap();
  await button(next, 'Continue without one').tap();
  await next.getByRole('heading', { name: 'All changed!' }).waitFor();
  assert.deepEqual(page.complaints, []);
}

async function sellsToCompanions(demo) {
  const { id, owner, call, event, dates } = await theatre(demo, [
    { id: 'companion', name: 'Companion', price: euro(0), companion: true },
  ]);
  const page = await visitor(SMALL_PHONE);
  const companions = page.getByRole('group', { name: 'Companion' });
  await page.goto(`${demo.url}/s/${dates[0]}`);
  await live(page);
  assert.equal(await companions.count(), 0);
  await need(page).click();
  await companions.getByText('1').waitFor();
  assert.ok(await companions.getByRole('button', { name: 'More' }).isDisabled());
  await checkAllViews(page, 'companion');
  await findBest(page);
  await addToBasket(page);
  await button(page, 'Pay €40.00').waitFor();
  const hold = await call('GET', `/holds/${await page.locator('[data-hold]').getAttribute('data-hold')}`);
  assert.deepEqual(
    hold.places.map((place) => `${place.id} ${place.ticket_type}`),
    ['Stalls-1 adult', 'Stalls-2 companion'],
  );

  await fillIn(page);
  await button(page, 'Pay €40.00').click();
  await pay(page);
  await state(page, 'paid');

  await call('PATCH', `/events/${event}`, { refunds: { until_minutes_before_start: 60 } });
  await page.reload();
  await button(page, 'Request a refund').click();
  await page.getByRole('checkbox', { name: 'companion seat' }).waitFor();
  await page.getByRole('checkbox', { name: 'wheelchair space' }).check();
  await button(page, 'Refund 1 ticket').click();
  await page.getByRole('alert').getByText('Please refund the companion’s ticket too').waitFor();
  await checkAllViews(page, 'companion-refund');

  const door = await clerk(demo, `/admin/door/${dates[0]}`, owner);
  await door.getByLabel('Find by name').fill('Lovelace');
  await door.locator('[data-found]', { hasText: 'Companion seat' }).waitFor();
  await door.locator('[data-found]', { hasText: 'Wheelchair space' }).getByRole('button').click();
  await door.locator('.verdict', { hasText: /Come in.*Wheelchair space/s }).waitFor();
  await look(door, 'door-wheelchair');

  await call('PUT', `/organizations/${id}/sites`, { origins: [originOf('lantern')] });
  const code = `<script src="${demo.urls[0]}/widget.js" async></script><usher-tickets event="${event}"></usher-tickets>`;
  await page.goto(await pageWith(demo, code, { site: 'lantern' }));
  await button(page, /Friday/).click();
  await need(page).click();
  await button(page, /^€20/).click();
  await button(page, 'Find best 2 seats').click();
  await button(page, 'Find seats without one').waitFor();
  await button(page, 'We don’t need one').waitFor();
  await checkAllViews(page, 'widget-wheelchair');
  await button(page, 'Show wheelchair spaces').click();
  await button(page, 'Find best 2 seats').click();
  await button(page, 'Add to basket').click();
  await button(page, 'Checkout').waitFor();
  assert.equal(await page.locator('[data-total]').textContent(), '€40.00');
  assert.deepEqual(page.complaints, []);
}

async function asksOnce(demo) {
  const { call, dates } = await theatre(demo);
  for (const date of dates) await call('POST', `/showtimes/${date}/holds`, { places: ['Stalls-1'] });
  const page = await visitor(PHONE);
  await page.goto(`${demo.url}/s/${dates[0]}`);
  await live(page);
  await need(page).tap();
  await findBest(page);
  await button(page, 'Find seats without one').tap();
  await addToBasket(page);
  await page.locator('[data-hold]').waitFor();

  await page.goto(`${demo.url}/s/${dates[1]}`);
  await chooseFromList(page, 1);
  await addToBasket(page);
  await page.getByRole('dialog', { name: 'Continue without a wheelchair space?' }).waitFor();
  await look(page, 'wheelchair-question');
  await button(page, 'We don’t need one').tap();
  await page.locator('[data-hold]').nth(1).waitFor();
  await page.goto(`${demo.url}/s/${dates[0]}`);
  await showParty(page);
  assert.ok(!(await need(page).isChecked()));
  assert.deepEqual(page.complaints, []);
}

async function seatsCompanionsAtTheDesk(demo) {
  const { owner, call, dates } = await theatre(demo, [
    { id: 'child', name: 'Child', price: euro(10) },
    { id: 'student', name: 'Student', price: euro(15) },
    { id: 'companion', name: 'Companion', price: euro(0), companion: true },
  ]);
  const desk = await clerk(demo, `/admin/desk/${dates[0]}`, owner);
  const notice = desk.getByText('Companion ticket without a wheelchair space');
  async function ask(band) {
    await desk.getByLabel(`${band}, Adult`).fill('1');
    await desk.getByLabel(`${band}, Companion`).fill('1');
    await desk.keyboard.press('Enter');
  }
  await desk.getByRole('rowheader', { name: /Stalls.*8/ }).waitFor();
  await desk.setViewportSize({ width: 1200, height: 700 });
  const hiddenWidth = (element) => element.scrollWidth - element.clientWidth;
  assert.equal(await desk.locator('.tickets .table-scroll').evaluate(hiddenWidth), 0, 'no ticket type is cut off');
  await desk.locator('.seats summary').first().click();
  await until('the list is in view', () =>
    desk.getByRole('grid').evaluate((grid) => grid.getBoundingClientRect().bottom < innerHeight),
  );
  await desk.locator('.seats summary').first().click();
  await ask('Stalls');
  await desk.locator('.held', { hasText: /wheelchair space/i }).waitFor({ state: 'attached' });
  assert.equal(await notice.count(), 0);

  await call('POST', `/showtimes/${dates[1]}/holds`, { places: ['Stalls-1'] });
  await desk.keyboard.press('Escape');
  await desk.goto(`${demo.url}/admin/desk/${dates[1]}`);
  await ask('Stalls');
  await notice.waitFor();
  await look(desk, 'desk-companion');
  assert.deepEqual(desk.complaints, []);
}

export const wheelchair = (demo) => ({
  'wheelchair: the need survives a price, the next show and an exchange': () => keepsTheNeed(demo),
  'wheelchair: a companion has their own price, also in the widget, and the door names both seats': () =>
    sellsToCompanions(demo),
  'wheelchair: a party is asked once for each show, and can say that it needs no space': () => asksOnce(demo),
  'wheelchair: the desk finds a space for a companion, or says that there is none': () =>
    seatsCompanionsAtTheDesk(demo),
});
