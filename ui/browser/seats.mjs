//! The seat page on a phone: who is coming, price filters, standing places, changing the basket, and small screens.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import {
  addToBasket,
  fillIn,
  findBest,
  holdInBasket,
  live,
  openLarge,
  openList,
  PHONE,
  reachPaymentPage,
  setParty,
  showPlan,
  takeBest,
  tooWide,
  visitor,
} from './visitor.mjs';

const euros = (amount) => ({ amount: amount * 100, currency: 'EUR' });
const tier = (name, adult, child) => ({
  id: name.toLowerCase(),
  name,
  categories: [name],
  ticket_types: [
    { id: 'adult', name: 'Adult', price: euros(adult) },
    { id: 'child', name: 'Child', price: euros(child) },
  ],
});

/** A section of `rows` by `width` seats in the category of its name. */
function section(name, y, rows, width, wheelchair = '') {
  const seat = (row, n) => ({
    seat_guid: `${name}-${row}-${n}`,
    seat_number: `${n}`,
    category: name,
    position: { x: n * 20, y: 0 },
    attributes: `${row}-${n}` === wheelchair ? ['wheelchair'] : [],
  });
  const row = (_, index) => ({
    row_number: `${index + 1}`,
    position: { x: 0, y: index * 24 },
    seats: Array.from({ length: width }, (_, n) => seat(index + 1, n + 1)),
  });
  return { name, zone_id: name, position: { x: 0, y }, areas: [], rows: Array.from({ length: rows }, row) };
}
const FLOOR = {
  area_id: 'floor',
  name: 'Floor',
  capacity: 500,
  category: 'Standing',
  shape: 'rectangle',
  position: { x: 20, y: 0 },
  rectangle: { width: 580, height: 80 },
};
const HALL = [
  { name: 'Floor', zone_id: 'Floor', position: { x: 0, y: 60 }, rows: [], areas: [FLOOR] },
  section('Stalls', 200, 10, 30, '10-30'),
  section('Gallery', 520, 2, 8),
];
const TIERS = [tier('Stalls', 60, 30), tier('Gallery', 15, 8), tier('Standing', 10, 5)];

/** A performance on sale, by default with stalls, a small gallery at the back and a standing floor. */
export async function performance(demo, zones = HALL, tiers = TIERS) {
  const venue = await api(demo, 'POST', '/api/v1/venues', { name: 'Corn Exchange', zone: 'Europe/Vienna' });
  const plan = await api(demo, 'POST', `/api/v1/venues/${venue.id}/plans`, {
    name: 'Hall',
    size: { width: 640, height: 600 },
    categories: tiers.map(({ name }) => ({ name, color: '#1878CC' })),
    zones,
  });
  const event = await api(demo, 'POST', '/api/v1/events', { title: 'The Tin Drum Band', state: 'published' });
  const { id } = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, {
    plan: plan.id,
    zone: 'Europe/Vienna',
    starts_at: '2099-01-01T15:00:00Z',
    state: 'on_sale',
    price_tiers: tiers,
  });
  return id;
}

async function openSeats(demo, showtime, options = PHONE, browser = undefined) {
  const page = await visitor(options, browser);
  await page.goto(`${demo.url}/s/${showtime}`);
  await live(page);
  return page;
}
const button = (page, name) => page.getByRole('button', { name });
const bar = (page, text) => page.getByRole('complementary').getByText(text).waitFor();
const said = (page, text) => page.locator('[data-said]').getByText(text).waitFor();

/** How many pixels of the plan have the full colour of a price, counted from the dearest. */
const pixelsOf = (page, index) =>
  page.evaluate((index) => {
    const colour = getComputedStyle(document.querySelector(`.swatch[data-tier="${index}"]`)).backgroundColor;
    const wanted = colour.match(/\d+/g).map(Number);
    const canvas = document.querySelector('[data-map]');
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    let count = 0;
    for (let i = 0; i < data.length; i += 4) count += Number(wanted.every((value, k) => data[i + k] === value));
    return count;
  }, index);

/** In the browser: counts in `window.drawn` what lies within the plan's canvas since that was last cleared. */
function recordDrawing() {
  const places = { stages: new Set(), squares: new Set(), circles: new Set() };
  const watch = (name, note) => {
    const original = CanvasRenderingContext2D.prototype[name];
    CanvasRenderingContext2D.prototype[name] = function (...args) {
      if (this.canvas.matches('[data-map]')) note(this, ...args);
      window.drawn = Object.fromEntries(Object.entries(places).map(([kind, { size }]) => [kind, size]));
      return original.apply(this, args);
    };
  };
  const add = (kind, context, point) => {
    const { x, y } = context.getTransform().transformPoint(point);
    if (x > 0 && y > 0 && x < context.canvas.width && y < context.canvas.height) places[kind].add(`${x} ${y}`);
  };
  watch(
    'fillRect',
    ({ canvas }, x, y, width) => width >= canvas.width && Object.values(places).forEach((set) => set.clear()),
  );
  watch('fillText', (context, text, x, y) => text === 'Stage' && add('stages', context, { x, y }));
  watch('roundRect', (context, x, y, width, height) => width === height && add('squares', context, { x, y }));
  watch('arc', (context, x, y) => add('circles', context, { x, y }));
}

/** The height of the plan, and the controls that lie on it. */
const planRoom = (page) =>
  page.evaluate(() => {
    const plan = document.querySelector('[data-map]').getBoundingClientRect();
    const covers = (element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      return left < plan.right - 1 && right > plan.left + 1 && top < plan.bottom - 1 && bottom > plan.top + 1;
    };
    const controls = [...document.querySelectorAll('.pick :is(a, button, p, h1, aside)')];
    return { height: plan.height, covering: controls.filter(covers).map((element) => element.className) };
  });

/** Tabs through the page, and fails if something lies on the focused control. */
async function checkFocusIsVisible(page, what) {
  for (let stop = 0; stop < 10; stop++) {
    await page.keyboard.press('Tab');
    const hidden = await page.evaluate(() => {
      const focused = document.activeElement;
      const { x, y, width, height } = focused.getBoundingClientRect();
      const top = Math.max(1, Math.min(innerHeight - 1, y + height / 2));
      return focused.closest('.pick, .pick-prices') && !focused.contains(document.elementFromPoint(x + width / 2, top))
        ? focused.outerHTML
        : '';
    });
    assert.equal(hidden, '', what);
  }
}

export const seats = (demo) => ({
  'seats: a hold whose answer never came is the buyer’s after a reload': async () => {
    const page = await openSeats(demo, await performance(demo));
    await findBest(page);
    await page.context().setOffline(true);
    await page.getByRole('button', { name: 'Add to basket' }).click();
    const offline = page.locator('.pick-bar').getByText('You are offline');
    await offline.waitFor({ timeout: 30_000 });
    await page.context().setOffline(false);
    await offline.waitFor({ state: 'detached' });

    let placed;
    await page.route('**/holds', async (route) => (placed = await (await route.fetch()).json()));
    await page.getByRole('button', { name: 'Add to basket' }).click();
    await until('the hold is placed', () => placed);
    await page.reload();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await live(page);
    await addToBasket(page);
    assert.equal(await holdInBasket(page), placed.id);
  },

  'seats: a performance that is cancelled while its page is open says so instead of the basket': async () => {
    const showtime = await performance(demo);
    const page = await openSeats(demo, showtime);
    await findBest(page);
    await api(demo, 'PATCH', `/api/v1/showtimes/${showtime}`, { state: 'cancelled' });
    await addToBasket(page);
    await page.locator('.pick-bar').getByText('Cancelled').waitFor();
  },

  'seats: a family says who is coming, pays child prices, and keeps its seats through reload and Back': async () => {
    const page = await openSeats(demo, await performance(demo), SMALL_PHONE);
    await page.getByRole('listitem').filter({ hasText: 'Child' }).getByText('€5 to €30').waitFor();
    await setParty(page, 2, 'Child');
    await setParty(page, 1, 'Adult');
    await checkAllViews(page, 'who is coming');
    await findBest(page);
    await said(page, '2 × Child at €30');
    const chosen = await page.locator('[data-places]').textContent();
    await page.reload();
    await bar(page, chosen);
    await bar(page, '€120.00');
    await checkAllViews(page, 'chosen seats');

    await addToBasket(page);
    await fillIn(page);
    await button(page, 'Pay €120.00').click();
    await reachPaymentPage(page);
    await page.goBack();
    await page.locator('h1[data-state]').waitFor();
    await page.goBack();
    await bar(page, 'You’ve ordered 3 tickets but not paid yet');
    await page.getByRole('link', { name: 'Go to your order' }).click();
    await page.getByRole('link', { name: 'Pay €120.00' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'seats: a price moves the plan to its seats and counts them, and a standing price chooses places': async () => {
    const showtime = await performance(demo);
    const page = await openSeats(demo, showtime);
    await showPlan(page);
    await button(page, 'Zoom in').waitFor();
    const whole = await until('the gallery is drawn', () => pixelsOf(page, 1));
    await button(page, /^€15/).tap();
    await said(page, '16 seats available: Gallery');
    await until('the gallery is larger', async () => (await pixelsOf(page, 1)) > whole * 3);
    await findBest(page);
    await bar(page, '€30.00');
    assert.equal(await pixelsOf(page, 0), 0);
    await button(page, /^Wheelchair spaces/).tap();
    await said(page, '1 wheelchair space available: Stalls');
    // The space is in the far corner, outside the view of the gallery. At first, a seat had a sixteenth of `whole`.
    await until('the space is in view and enlarged', async () => (await pixelsOf(page, 0)) > (whole / 16) * 3);
    await button(page, /^Wheelchair spaces/).tap();

    await button(page, /^€10/).tap();
    await said(page, '500 places available: Floor');
    await bar(page, '2 × Floor');
    // With a place missing, the button looks for the best at the standing price.
    await page.setViewportSize({ width: 1280, height: 860 });
    await button(page, /^Remove/).click();
    await takeBest(page);
    await button(page, 'Pay €20.00').waitFor();

    // Whoever holds places is not sent to a queue to see them. For more places they queue once, and keep their choice.
    await api(demo, 'PUT', `/api/v1/showtimes/${showtime}/queue/settings`, { enabled: true });
    await page.goto(`${demo.url}/s/${showtime}`);
    await bar(page, '2 tickets in your basket');
    await setParty(page, 1, 'Child');
    await addToBasket(page, 'Update basket');
    await page.locator('[data-turn]').waitFor();
    await addToBasket(page, 'Update basket');
    await button(page, 'Pay €25.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'seats: the plan opens whole with a labelled stage, and only chosen seats are round': async () => {
    const page = await visitor(SMALL_PHONE);
    await page.addInitScript(recordDrawing);
    const zones = [section('Stalls', 100, 4, 12), section('Gallery', 260, 2, 8)];
    await page.goto(`${demo.url}/s/${await performance(demo, zones, TIERS.slice(0, 2))}`);
    await live(page);
    await showPlan(page);
    const drawn = () => page.evaluate(() => ({ ...window.drawn }));
    await until('the stage and all 64 seats are in view', async () => {
      assert.deepEqual(await drawn(), { stages: 1, squares: 64, circles: 0 });
      return true;
    });
    await findBest(page);
    await until('two seats are circles', async () => (await drawn()).circles === 2);
  },

  'seats: the list follows a price, and sells child tickets and standing places as the plan does': async () => {
    const page = await openSeats(demo, await performance(demo));
    await setParty(page, 1, 'Adult');
    await setParty(page, 1, 'Child');
    await openList(page);
    await button(page, /^€15/).tap();
    await said(page, '16 seats available: Gallery');
    const seat = page.getByRole('gridcell', { name: /€15.*available|available.*€15/, selected: false }).first();
    await seat.tap();
    await seat.tap();
    await bar(page, '€23.00');
    await button(page, /^€10/).tap();
    await bar(page, '2 × Floor');
    await addToBasket(page);
    await button(page, 'Pay €15.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'seats: changing the basket gives nothing to somebody on the waitlist': async () => {
    const showtime = await performance(demo, [section('Gallery', 100, 1, 3)], [tier('Gallery', 15, 8)]);
    const page = await openSeats(demo, showtime);
    await setParty(page, 3);
    await takeBest(page);
    const before = await api(demo, 'GET', `/api/v1/holds/${await holdInBasket(page)}`);
    const buyer = { name: 'Nora', email: `nora-${showtime}@example.org` };
    const nora = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/waitlist`, { quantity: 2, buyer });

    await page.goBack();
    await bar(page, '3 tickets in your basket');
    await setParty(page, 1, 'Adult');
    await setParty(page, 2, 'Child');
    await showPlan(page);
    await addToBasket(page, 'Update basket');
    await button(page, 'Pay €31.00').waitFor();
    const after = await api(demo, 'GET', `/api/v1/holds/${await holdInBasket(page)}`);
    assert.deepEqual([after.id, after.expires_at], [before.id, before.expires_at]);
    assert.equal((await api(demo, 'GET', `/api/v1/waitlist/${nora.id}`)).state, 'waiting');

    const late = await openSeats(demo, showtime);
    await late.locator('[data-sold-out]').waitFor();
    assert.equal(await button(late, /^Find best/).count(), 0);
    await api(demo, 'PATCH', `/api/v1/showtimes/${showtime}`, { on_sale_until: '2020-01-01T00:00:00Z' });
    await late.reload();
    await bar(late, 'Sales closed');
  },

  'seats: only one button lies on the plan at 320 px, in landscape, at 400% zoom and with large text': async () => {
    const showtime = await performance(demo);
    const check = async (page, what, least) => {
      await until(`${what}: the plan and the main button are on the first screen`, () =>
        page.evaluate(() =>
          [...document.querySelectorAll('[data-map], .pick-total .main')].every(
            (part) => part.getBoundingClientRect().bottom + scrollY <= innerHeight + 1,
          ),
        ),
      );
      // The page takes some frames to follow a new size of its window.
      await until(`${what}: the plan has its room`, async () => {
        const { height, covering } = await planRoom(page);
        assert.deepEqual([covering, await tooWide(page)], [['zoom'], '']);
        assert.ok(height >= least, `the plan is ${height} px high`);
        return true;
      });
      await checkFocusIsVisible(page, what);
    };
    const page = await openSeats(demo, showtime);
    await findBest(page);
    for (const [width, height, least] of [
      [320, 568, 280],
      [844, 390, 390],
      [320, 256, 120],
    ]) {
      await page.setViewportSize({ width, height });
      await check(page, `${width} × ${height}`, least);
    }
    const large = await openLarge();
    try {
      const reader = await openSeats(demo, showtime, PHONE, large);
      await findBest(reader);
      await check(reader, 'large text', 370);
    } finally {
      await large.close();
    }
  },
});
