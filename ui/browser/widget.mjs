//! The widget on a theatre's own website, in a browser that blocks third-party cookies; and the staff page that sets it up.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { get } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { leaderOf } from './contention.mjs';
import { api, houseOf, showtimeLike, signIn, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { performance } from './seats.mjs';
import { alone, barriers, DESK, fillIn, pay, PHONE, state, tooWide, visitor } from './visitor.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { FAMILY_PRICES, soldOut } from './waitlist.mjs';
import { originOf, pageWith } from './website.mjs';

const code = (node, event, more = '') => `<script src="${node}/widget.js" async></script><usher-tickets event="${event}" ${more}></usher-tickets>`;
const button = (page, name) => page.getByRole('button', { name, exact: true });
const live = (within) => within.locator('[data-status=live]').waitFor({ state: 'attached' });
const openList = (page) => button(page, 'List').click();
const seat = (page, number) => page.getByRole('checkbox', { name: new RegExp(`^Row 1, Seat ${number},`) });
const lines = (page) => page.locator('.lines li strong').allTextContents();
const hold = (demo, showtime, places) => api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { places });
const held = async (demo, showtime) => (await api(demo, 'GET', `/api/v1/showtimes/${showtime}/availability?consistency=linearizable`)).places.held;
const row = async (demo, change = {}) => api(demo, 'PATCH', `/api/v1/showtimes/${await houseOf(demo, 200)}`, { hold_ttl_seconds: 600, ...change });

/** A new event with these dates, each like a date at one of the demo's venues. */
async function eventAt(demo, venue, days) {
  const { plan, price_tiers, fees, taxes, zone } = await showtimeLike(demo, venue);
  const event = await api(demo, 'POST', '/api/v1/events', { title: 'The <b>Salt</b> Wedding', state: 'published' });
  const date = (day) => api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { plan, price_tiers, fees, taxes, zone, starts_at: `2099-03-${day}T18:30:00Z`, state: 'on_sale' });
  return Promise.all(days.map(date));
}

/** Nothing stands in anybody's way, sticks out, or was complained of. */
async function look(page, name) {
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/widget-${name}.png`, fullPage: true });
  assert.deepEqual([await barriers(page), await tooWide(page), page.complaints], [[], '', []]);
}

/** A scenario with a visitor whose browser is shown to block third-party cookies. */
const privately = (demo, run) => async () => {
  const page = await visitor(DESK);
  const tools = await page.context().newCDPSession(page);
  await tools.send('Network.enable');
  // Only older versions of Chromium know the last two.
  await tools.send('Network.setCookieControls', { enableThirdPartyCookieRestriction: true, disableThirdPartyCookieMetadata: true, disableThirdPartyCookieHeuristics: true });
  await page.goto(await pageWith(demo, ''));
  const twice = (url) => page.evaluate(async (at) => {
    await fetch(at, { credentials: 'include' });
    return (await fetch(at, { credentials: 'include' })).text();
  }, url);
  assert.deepEqual([await twice('/cookie'), await twice(`${originOf('tracker')}/cookie`)], ['seen=yes', 'none']);
  await run(page);
};

export const widget = (demo) => ({
  'widget: the campaign of its page goes along to the checkout': async () => {
    const { event } = await row(demo);
    const page = await visitor(DESK);
    await page.goto(`${await pageWith(demo, code(demo.url, event))}?utm_source=Poster&utm_campaign=spring&srsltid=x`);
    await live(page);
    await openList(page);
    await seat(page, 3).check();
    await button(page, 'Add to basket').click();
    const stored = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
    assert.doesNotMatch(await stored(), /utm_|spring/);
    await button(page, 'Checkout').click();
    await page.getByLabel('Name', { exact: true }).waitFor();
    await page.reload();
    await fillIn(page);
    const [request] = await Promise.all([page.waitForRequest('**/api/v1/orders'), button(page, /^Pay/).click()]);
    const { utm_source, utm_campaign } = request.postDataJSON();
    assert.deepEqual([utm_source, utm_campaign], ['poster', 'spring']);
  },

  'widget: a visitor chooses a date and seats on the theatre’s site, reloads, and pays at Usher': privately(demo, async (page) => {
    const [{ id, event }] = await eventAt(demo, 'Theater am Ufer', [10, 11, 12]);
    const address = await pageWith(demo, code(demo.url, event));
    await page.goto(address);
    await page.getByRole('heading', { name: 'The <b>Salt</b> Wedding' }).waitFor();
    await look(page, 'dates-desk');
    const style = (locator) => locator.evaluate((element) => {
      const { fontSize, fontStyle, textTransform, letterSpacing, color } = getComputedStyle(element);
      return [fontSize, fontStyle, textTransform, letterSpacing, color];
    });
    assert.deepEqual(await style(page.getByText('Prices include')), ['15px', 'normal', 'none', 'normal', 'rgb(105, 86, 94)']);
    assert.deepEqual(await style(page.getByText('See you there')), ['20px', 'italic', 'uppercase', '2px', 'rgb(170, 0, 68)']);

    await page.getByRole('button', { name: /^Book tickets, Tuesday,? 10 March/ }).click();
    await live(page);
    await page.locator('canvas').hover();
    await page.mouse.wheel(0, 60);
    await until('the wheel scrolls the page', () => page.evaluate(() => scrollY > 0));
    await button(page, 'Find best 2 seats').click();
    await page.getByLabel(/^Ticket type/).first().selectOption({ index: 1 });
    const chosen = [await lines(page), await page.locator('[data-total]').textContent()];
    await page.reload();
    await button(page, 'Add to basket').click();
    await page.getByRole('timer').waitFor();
    await page.reload();
    await page.getByRole('timer').waitFor();
    await live(page);
    assert.deepEqual([[await lines(page), await page.locator('[data-total]').textContent()], await held(demo, id)], [chosen, 2]);
    await look(page, 'held-desk');
    assert.deepEqual(await page.context().cookies(demo.currentUrls()), []);

    await button(page, 'All dates').click();
    await page.getByRole('button', { name: /^Change tickets/ }).click();
    await button(page, 'Checkout').click();
    await fillIn(page);
    await button(page, `Pay ${chosen[1]}`).click();
    await pay(page);
    await state(page, 'paid');
    await page.goto(address);
    await page.getByText('You’re booked!').waitFor();
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /uht_/);
    await button(page, 'Your order').click();
    await state(page, 'paid');
  }),

  'widget: the list follows other buyers, and a basket is changed and released': async () => {
    const { id, event } = await row(demo, { hold_ttl_seconds: 600, orphan_rule: 'strict', max_places_per_order: 3 });
    await api(demo, 'PUT', `/api/v1/showtimes/${id}/queue/settings`, { enabled: false, proof: 'normal' });
    const page = await visitor(DESK);
    await page.goto(await pageWith(demo, code(demo.url, event)));
    await live(page);
    await openList(page);
    await seat(page, 50).press('Space');
    await hold(demo, id, ['r0s49']);
    await page.getByText('Sorry, one of your seats has just been taken: House, Row 1, Seat 50').waitFor();
    assert.deepEqual(await page.locator('input:focus').evaluate((box) => [box.checked, box.parentNode.textContent]), [false, 'Row 1, Seat 50, in someone’s basket']);

    const statuses = [];
    page.on('response', (answer) => answer.url().endsWith('/holds') && answer.request().method() === 'POST' && statuses.push(answer.status()));
    await seat(page, 2).check();
    await button(page, 'Add to basket').click();
    await button(page, 'Take these instead').click();
    await page.getByRole('timer').waitFor();
    assert.deepEqual([statuses[0], statuses.at(-1)], [403, 201], 'a proof of work was asked for, and done');
    await page.locator('.lines button').click();
    for (const number of [10, 11, 12, 13]) await seat(page, number).click();
    await page.getByText('You can book up to 3 tickets.').waitFor();
    const methods = [];
    page.on('request', (request) => /\/holds/.test(request.url()) && !['GET', 'OPTIONS'].includes(request.method()) && methods.push(request.method()));
    await button(page, 'Update basket').click();
    await button(page, 'Checkout').waitFor();
    assert.deepEqual([await lines(page), await held(demo, id)], [[10, 11, 12].map((number) => `Row 1, Seat ${number}`), 4]);
    assert.deepEqual(methods, ['PATCH']);
    await look(page, 'list');

    await button(page, 'Release seats').click();
    await page.getByRole('timer').waitFor({ state: 'detached' });
    assert.deepEqual([await lines(page), await held(demo, id)], [[], 1]);
  },

  'widget: the warning offers more time, then is the last one, and the end takes the focus': async () => {
    const { event } = await row(demo, { hold_ttl_seconds: 30, max_extensions: 1 });
    const page = await visitor(PHONE);
    await page.goto(await pageWith(demo, code(demo.url, event)));
    await button(page, 'Find best 2 seats').tap();
    await button(page, 'Add to basket').tap();
    const dialog = page.getByRole('dialog');
    await button(dialog, 'Get more time').tap();
    await dialog.waitFor({ state: 'hidden' });
    await button(page, 'Release seats').focus();
    await dialog.getByText('We can’t give you more time').waitFor();
    await look(page, 'last-warning');
    await button(dialog, 'Carry on').tap();
    await page.locator('button:focus', { hasText: 'Release seats' }).waitFor();
    await page.locator('[data-ended]:focus', { hasText: 'Your seats have been released' }).waitFor();
    await look(page, 'time-up');
    await button(page, 'Try for the same seats').tap();
    await button(page, 'Checkout').waitFor();
    assert.equal((await lines(page)).length, 2);
  },

  'widget: on a phone, seats are tapped, a lost answer holds them once, and a hold that ends is noticed': async () => {
    const [{ id, event }] = await eventAt(demo, 'Theater am Ufer', [10]);
    const page = await visitor(PHONE);
    await page.goto(await pageWith(demo, code(demo.url, event, 'lang="de" theme="auto"')));
    await live(page);
    const { width, height } = await page.locator('canvas').boundingBox();
    let tries = 0;
    await until('a tap has hit a seat', async () => {
      await page.locator('canvas').tap({ position: { x: width / 2 + tries * 7, y: height / 2 + tries++ * 7 } });
      return (await lines(page)).length;
    });
    assert.match((await lines(page))[0], /^Reihe \w+, Platz \d+$/);
    await page.locator('.lines button').click();
    await page.getByRole('button', { name: /^Beste/ }).click();

    let made;
    await page.route('**/holds', async (route) => {
      made ??= await (await route.fetch()).json();
      await route.abort();
    });
    await button(page, 'In den Warenkorb').click();
    await until('the seats are held', () => made);
    // The widget tries again by itself, so answers are lost until the page has gone.
    await page.reload();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await live(page);
    await button(page, 'In den Warenkorb').click();
    await button(page, 'Zur Kasse').waitFor();
    assert.equal(await held(demo, id), 2);
    await look(page, 'held-phone');

    await api(demo, 'DELETE', `/api/v1/holds/${made.id}`);
    await page.getByText('Ihre Plätze sind wieder frei').waitFor();
    assert.deepEqual(await lines(page), []);
  },

  'widget: a family puts two shows into one basket on a phone, and pays once': async () => {
    const fees = [{ name: 'Booking fee', amount: { amount: 200, currency: 'EUR' }, per: 'order' }];
    const shows = await Promise.all([0, 1].map(() => row(demo, { price_tiers: FAMILY_PRICES, fees })));
    const page = await visitor(PHONE);
    await page.goto(await pageWith(demo, code(demo.url, shows[0].event)));
    await page.getByRole('group', { name: 'Child' }).getByRole('button', { name: 'More' }).tap();
    await button(page, 'Find best 3 seats').tap();
    for (const part of [page.locator('[data-total]', { hasText: '€40.00' }), button(page, 'Add to basket')]) {
      const { y, height } = await part.boundingBox();
      assert.ok(y >= 0 && y + height <= PHONE.viewport.height, 'the total and the button are on the screen');
    }
    await button(page, 'Add to basket').tap();
    await button(page, 'Checkout').waitFor();
    // Earlier versions of the widget stored no more than this.
    await page.evaluate((key) => {
      const { chosen, hold, at } = JSON.parse(localStorage.getItem(key));
      localStorage.setItem(key, JSON.stringify({ chosen, hold, at }));
    }, `usher.widget.basket.${shows[0].id}`);

    await page.goto(await pageWith(demo, shows.map(({ event }) => code(demo.url, event)).join('')));
    const [first, second] = [0, 1].map((at) => page.locator('usher-tickets').nth(at));
    // The party is that of the first show, but the child stays at home.
    await button(second, 'Find best 3 seats').waitFor();
    await second.getByRole('group', { name: 'Child' }).getByRole('button', { name: 'Fewer' }).tap();
    await button(second, 'Find best 2 seats').tap();
    await button(second, 'Add to basket').tap();
    await first.getByText('5 tickets').waitFor();
    await button(second, 'Checkout').waitFor();
    assert.deepEqual(await page.locator('[data-total]').allTextContents(), ['€70.00', '€70.00']);

    // Holds can get a promo code on Usher's seat page.
    const { code: voucher } = await api(demo, 'POST', '/api/v1/vouchers', { code: `TEN-${shows[0].id.slice(-6).toUpperCase()}`, discount: { amount: { amount: 1000, currency: 'EUR' }, per: 'order' } });
    for (const { id } of shows) {
      const path = `/api/v1/holds/${await page.evaluate((key) => JSON.parse(localStorage.getItem(key)).hold.id, `usher.widget.basket.${id}`)}`;
      const { places } = await api(demo, 'GET', path);
      await api(demo, 'PATCH', path, { places: places.map(({ id, ticket_type }) => ({ id, ticket_type })), voucher });
    }
    await page.reload();
    for (const text of ['−€10.00', 'it counts only once', 'from €50.00']) await second.getByText(text).waitFor();
    await look(page, 'two-shows');
    await button(second, 'Checkout').tap();
    await fillIn(page);
    await button(page, 'Pay €60.00').tap();
    await pay(page);
    await state(page, 'paid');
    await page.locator('[data-ticket]').nth(4).waitFor();
    assert.equal(await page.locator('[data-ticket]').count(), 5);
  },

  'widget: the best places at a standing price are standing tickets, and the seller is named': async () => {
    const { event } = await api(demo, 'GET', `/api/v1/showtimes/${await performance(demo)}`);
    const page = await visitor(SMALL_PHONE);
    await page.goto(await pageWith(demo, code(demo.url, event)));
    await live(page);
    await page.getByRole('group', { name: 'Show only these prices' }).getByRole('button', { name: /Standing/ }).first().click();
    await page.getByText(/^[1-9][\d,]* available$/).waitFor();
    await button(page, 'Find best 2 seats').click();
    assert.match((await lines(page)).join(), /^2 × /);
    assert.match(await page.getByRole('link', { name: 'Legal notice' }).getAttribute('href'), /\/legal\?of=org_/);
    await checkAllViews(page, 'widget-standing');
  },

  'widget: standing tickets are counted, in the page’s language': async () => {
    const venue = await api(demo, 'POST', '/api/v1/venues', { name: 'Cellar', zone: 'Europe/Vienna' });
    const areas = [{ area_id: 'floor', name: 'Ayakta', capacity: 3, category: 'All', shape: 'rectangle', position: { x: 0, y: 0 }, rectangle: { width: 200, height: 100 } }];
    const plan = await api(demo, 'POST', `/api/v1/venues/${venue.id}/plans`, { name: 'Cellar', size: { width: 200, height: 100 }, categories: [{ name: 'All', color: '#1878CC' }], zones: [{ name: 'Floor', zone_id: 'F', position: { x: 0, y: 0 }, rows: [], areas }] });
    const event = await api(demo, 'POST', '/api/v1/events', { title: 'Caz gecesi', state: 'published' });
    const price_tiers = [{ id: 'all', name: 'Tam', price: { amount: 1_500, currency: 'EUR' }, categories: ['All'] }];
    const { id } = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { plan: plan.id, price_tiers, zone: 'Europe/Vienna', starts_at: '2099-03-10T20:00:00Z', state: 'on_sale' });
    const page = await visitor({ ...PHONE, viewport: { width: 320, height: 640 } });
    await page.goto(await pageWith(demo, code(demo.url, event.id), { lang: 'tr-TR' }));
    const more = page.getByRole('group', { name: 'Ayakta, Tam' }).getByRole('button').last();
    for (let i = 0; i < 3; i++) await more.click();
    assert.ok(await more.isDisabled());
    await button(page, 'Sepete ekle').click();
    await button(page, 'Ödemeye geç').waitFor();
    // The date is sold out now, but not for whoever holds its tickets.
    await page.reload();
    await button(page, 'Ödemeye geç').waitFor();
    // The basket can appear before the date's own tickets have loaded.
    await more.waitFor();
    assert.deepEqual([await lines(page), await held(demo, id)], [['3 × Ayakta'], 3]);
    await look(page, 'area');
  },

  'widget: sold-out dates lead to the waitlist, and dates with a queue to the queue': async () => {
    const { event, showtimes: [queued, full], last } = await soldOut(demo);
    await api(demo, 'PUT', `/api/v1/showtimes/${queued.id}/queue/settings`, { enabled: true, paused: true });
    await api(demo, 'DELETE', `/api/v1/holds/${last.id}`);
    const page = await visitor(PHONE);
    const address = await pageWith(demo, code(demo.url, event));
    await page.goto(address);
    await page.getByText('Only 4 left').waitFor();
    await page.getByText('Sold out').waitFor();
    await look(page, 'dates-phone');
    await page.getByRole('link', { name: /^Join waitlist/ }).click();
    await page.waitForURL(`${demo.url}/w/${full.id}`);
    await page.goto(address);
    await page.getByRole('link', { name: /^Join the queue/ }).click();
    await page.waitForURL(`${demo.url}/q/${queued.id}`);
  },

  'widget: a page has several, from more than one script, and changes them by script': onThreeNodes(async () => {
    const [one, other] = await Promise.all([row(demo), row(demo, { on_sale_from: '2098-01-01T09:00:00Z' })]);
    const page = await visitor(DESK);
    await page.goto(await pageWith(demo, code(demo.urls[0], one.event) + code(demo.urls[1], other.event)));
    const [first, second] = [0, 1].map((at) => page.locator('usher-tickets').nth(at));
    await live(first);
    await second.getByText(/^On sale from/).waitFor();
    assert.equal(new URL(await second.getByRole('link', { name: /^Details/ }).getAttribute('href')).pathname, `/e/${other.event}`);
    await first.evaluate((element) => element.setAttribute('lang', 'de'));
    await first.getByRole('heading', { name: 'Ihr Warenkorb' }).waitFor();
    await first.evaluate((element) => Object.entries({ lang: 'en', event: 'nothing' }).forEach(([name, value]) => element.setAttribute(name, value)));
    await first.getByText('We can’t find that').waitFor();
    await second.evaluate((element, event) => {
      element.setAttribute('event', event);
      element.parentNode.append(element);
    }, one.event);
    await live(second);
    assert.deepEqual(page.complaints, []);
  }),

  'widget: it sells only on sites that staff have listed, and only their own events': async () => {
    const { event } = await row(demo);
    const page = await visitor(DESK);
    const refused = () => page.getByText('Tickets can’t be sold on this website yet').waitFor();
    const { items: [{ id: ours }] } = await api(demo, 'GET', '/api/v1/organizations');
    const theirs = (await api(demo, 'GET', '/api/v1/search?limit=100')).items.find(({ organization }) => organization !== ours);
    await page.goto(await pageWith(demo, code(demo.url, theirs.id)));
    await refused();

    const staff = await visitor(DESK);
    await signIn(demo, staff);
    await staff.goto(`${demo.url}/admin/widget`);
    await staff.getByLabel('Event').selectOption(event);
    await page.goto(await pageWith(demo, await staff.getByLabel('Paste this').inputValue(), { site: 'club' }));
    await refused();
    await look(page, 'unlisted');
    assert.equal(await page.getByRole('link', { name: 'Go to the ticket shop' }).getAttribute('href'), `${demo.url}/e/${event}`);

    await staff.getByLabel('Website address').fill('our website');
    await button(staff, 'Add website').click();
    await staff.getByText('Enter an address like').waitFor();
    await staff.getByLabel('Website address').fill(page.url());
    await button(staff, 'Add website').click();
    await staff.getByText(`The widget now works on ${originOf('club')}.`).waitFor();
    await look(staff, 'staff');
    await page.reload();
    await live(page);

    await button(staff, `Remove: ${originOf('club')}`).click();
    await button(staff.getByRole('dialog'), 'Remove').click();
    await staff.getByText('has been removed').waitFor();
    await page.reload();
    await refused();
  },

  'widget: every node sends the script compressed, with brotli or gzip': onThreeNodes(async () => {
    for (const [url, encoding] of demo.urls.flatMap((url) => [[url, 'br'], [url, 'gzip']])) {
      const [answer] = await once(get(`${url}/widget.js`, { headers: { 'accept-encoding': encoding } }), 'response');
      await buffer(answer);
      assert.deepEqual([answer.statusCode, answer.headers['content-encoding']], [200, encoding]);
    }
  }),

  'widget: its node dies, and it goes on at another with the seats still held': onThreeNodes(alone(privately(demo, async (page) => {
    const { id, event } = await row(demo);
    const [at] = await leaderOf(demo);
    await page.goto(await pageWith(demo, code(demo.urls[at], event)));
    await live(page);
    await openList(page);
    for (const number of [1, 2]) await seat(page, number).check();
    await button(page, 'Add to basket').click();
    await button(page, 'Checkout').waitFor();
    demo.kill(at);
    try {
      await until('somebody else holds a seat', () => hold(demo, id, ['r0s9']), 30_000);
      await page.getByText('Row 1, Seat 10, in someone’s basket').waitFor();
      await page.locator('[data-status=live]').waitFor({ state: 'attached' });
      // The script now comes from the browser's cache.
      await page.reload();
      await live(page);
      assert.deepEqual([await lines(page), await held(demo, id)], [['Row 1, Seat 1', 'Row 1, Seat 2'], 3]);
      await button(page, 'Checkout').click();
      await fillIn(page);
      assert.notEqual(new URL(page.url()).origin, demo.urls[at]);
      await page.getByRole('button', { name: /^Pay/ }).click();
      await pay(page);
      await state(page, 'paid');
      assert.deepEqual([await page.locator('.pass').count(), page.complaints], [2, []]);
    } finally {
      await demo.restart(at);
    }
  }))),
});
