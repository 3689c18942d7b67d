// A phone's days after buying: the cards under "My tickets", refunds and credit, and the basket's timer on other pages.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { button } from './clerk.mjs';
import { until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { barriers, fillIn, PHONE, state, takeBest, tooWide, visitor } from './visitor.mjs';

const BEA = { name: 'Bea Lark', email: 'bea@lark.example' };
const CASH = { method: 'box_office', kind: 'cash' };

function hold({ call }, showtime, types, first = 0) {
  const places = types.map((ticket_type, n) => ({ id: `r0s${first + n}`, ticket_type }));
  return call('POST', `/showtimes/${showtime}/holds`, { places });
}

/** Sells the holds, and opens their order on a new phone. */
async function openOrder(demo, { call }, holds) {
  const order = await call('POST', '/orders', { holds: holds.map(({ id }) => id), buyer: BEA, payment: CASH });
  const page = await visitor(PHONE);
  await page.goto(`${demo.url}/o/${order.id}#${holds[0].token}`);
  await state(page, 'paid');
  return { order, page };
}

const look = (page, name) =>
  process.env.USHER_UI_SHOTS && page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${name}.png` });
const myTickets = (page) => page.getByRole('banner').getByRole('link', { name: 'My tickets' }).tap();

/** What only passes through the window does not count. */
function isInView(part) {
  const { width, height } = part.page().viewportSize();
  let box;
  return until(`${part} rests in view`, async () => {
    const before = box;
    box = await part.boundingBox();
    if (!box || !isDeepStrictEqual(box, before)) return false;
    return box.x >= 0 && box.x + box.width <= width && box.y >= 0 && box.y + box.height <= height;
  });
}

async function swipeLeft(part) {
  const { x, y, width, height } = await part.boundingBox();
  const session = await part.page().context().newCDPSession(part.page());
  const touch = (type, touchPoints) => session.send('Input.dispatchTouchEvent', { type, touchPoints });
  const at = (step) => [{ x: x + width * (1 - step / 8), y: y + height / 2 }];
  await touch('touchStart', at(0));
  for (let step = 1; step <= 8; step++) await touch('touchMove', at(step));
  await touch('touchEnd', []);
}

export const afterBuying = (demo) => ({
  'my tickets: each show is a card with codes to swipe, and a refund names its show': async () => {
    const house = await smallHouse(demo, 'Card Court');
    await house.call('PATCH', `/events/${house.event}`, { refunds: { until_minutes_before_start: 60 } });
    const later = await house.addPerformance({ starts_at: '2099-01-08T19:00:00Z' });
    const { order, page } = await openOrder(demo, house, [
      await hold(house, house.showtime, ['adult', 'adult', 'child', 'child']),
      await hold(house, later, ['adult', 'child']),
    ]);
    const [first, second] = [house.showtime, later].map((id) => page.locator(`[data-show=${id}]`));
    const code = (card, n) => card.getByRole('img', { name: /^Code for the door/ }).nth(n);
    const isAt = (text) => first.locator('[data-position]', { hasText: text }).waitFor();

    await myTickets(page);
    await page.getByRole('heading', { level: 1, name: 'My tickets' }).waitFor();
    await isInView(code(first, 0));
    await swipeLeft(code(first, 0));
    await isAt('Ticket 2 of 4');
    // The swipe is still gliding, and Chromium may take a tap as a wish to stop it.
    await button(first, 'Next ticket').press('Enter');
    await isInView(first.getByRole('group', { name: 'Ticket 3 of 4' }).getByText('Child'));
    await isAt('Ticket 3 of 4');
    await button(first, 'Previous ticket').tap();
    await isInView(code(first, 1));
    await button(first, 'Next ticket').press('Home');
    await isInView(code(first, 0));
    await Promise.all([page.waitForEvent('download'), button(first, 'Tickets as PDF').tap()]);
    assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);

    await page.locator('[data-group=upcoming] li').nth(1).scrollIntoViewIfNeeded();
    await second.getByRole('link', { name: order.booking_reference }).tap();
    await state(page, 'paid');
    await isInView(code(second, 0));
    await button(second, 'Request a refund').tap();
    await second.getByRole('checkbox', { name: 'Child · €20.00' }).check();
    await button(second, 'Refund 1 ticket').tap();
    await page.locator('[data-refund]', { hasText: /8 Jan.*1 ticket.*€20.00/s }).waitFor();
    await page.getByRole('heading', { level: 1, name: 'Your tickets' }).waitFor();
    assert.deepEqual([await barriers(page), page.complaints], [[], []]);
  },

  'my tickets: a reload and Back keep the place, and a cancelled show leads to its choice': async () => {
    const house = await smallHouse(demo, 'Second Stage');
    const shows = [house.showtime];
    for (const day of [8, 9]) shows.push(await house.addPerformance({ starts_at: `2099-01-0${day}T19:00:00Z` }));
    const holds = await Promise.all(shows.map((show) => hold(house, show, ['adult', 'child'])));
    const { page } = await openOrder(demo, house, holds);
    const last = page.locator(`[data-show=${shows[2]}]`);
    const code = last.getByRole('img', { name: /^Code for the door/ }).first();
    await myTickets(page);
    await page.locator('[data-group=upcoming] [data-show]').first().waitFor();
    for (const n of [0, 1, 2]) {
      const item = page.locator('[data-group=upcoming] li').nth(n);
      await item.scrollIntoViewIfNeeded();
      await item.getByText('Transfer a ticket').waitFor();
    }
    await code.waitFor();
    await last.evaluate((card) => card.scrollIntoView());
    await page.reload();
    await isInView(code);
    await look(page, 'reloaded');
    await last.getByRole('heading').getByRole('link').tap();
    await state(page, 'paid');
    await page.goBack();
    await page.getByRole('heading', { level: 1, name: 'My tickets' }).waitFor();
    await isInView(code);

    await house.call('PATCH', `/showtimes/${shows[2]}`, { state: 'cancelled', reason: 'Our lead is ill.' });
    const nextWeek = new Date(Date.now() + 7 * 86_400_000).toISOString();
    await house.call('PUT', `/showtimes/${shows[2]}/choice`, { until: nextWeek, default: 'refund' });
    await page.reload();
    await page.locator('.booking', { hasText: 'Choose another date, credit or a refund' }).getByRole('link').tap();
    await last.getByText('Performance cancelled').waitFor();
    await isInView(button(page, 'Take credit'));
    await look(page, 'choice');
  },

  'my tickets: a friend finds the ticket that they were given, until it is passed on or refunded': async () => {
    const house = await smallHouse(demo, 'Friends’ Forum');
    const order = await house.sell(['adult', 'child'], 'cash', BEA);
    const page = await visitor(PHONE);
    const codes = page.getByRole('img', { name: /^Code for the door/ });
    const listed = page.getByRole('link', { name: 'Transferred to you' });
    for (const { id } of order.tickets) {
      const { token } = await house.call('POST', `/tickets/${id}/transfer`, { name: 'Kim Lee' });
      await page.goto(`${demo.url}/t/${id}#${token}`);
      await codes.waitFor();
    }
    await myTickets(page);
    await codes.nth(1).waitFor();
    assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);
    await look(page, 'received');

    await listed.first().tap();
    await page.getByText('Transfer a ticket').tap();
    await page.getByLabel('Their name').fill('Sam Reed');
    await button(page, 'Transfer ticket').tap();
    await page.getByText('The ticket is now Sam Reed’s.').waitFor();
    await myTickets(page);
    await listed.waitFor();
    assert.equal(await page.locator('[data-group] li').count(), 1);
    await house.call('POST', `/orders/${order.id}/refunds`, {});
    await page.reload();
    await page.getByText('Tickets you book on this device will appear here.').waitFor();
  },

  'my tickets: they open without a network': async () => {
    const house = await smallHouse(demo, 'Cellar Club');
    const { page } = await openOrder(demo, house, [await hold(house, house.showtime, ['adult', 'child'])]);
    await page.waitForFunction(() => document.documentElement.dataset.kept && navigator.serviceWorker.controller);
    await page.context().setOffline(true);
    await page.goto(`${demo.url}/find`);
    await isInView(page.getByRole('img', { name: /^Code for the door/ }).first());
  },

  'my tickets: a guest sees their credit, and the next basket offers it': async () => {
    const house = await smallHouse(demo, 'Credit Corner');
    const { order, page } = await openOrder(demo, house, [await hold(house, house.showtime, ['adult'])]);
    await house.call('POST', `/orders/${order.id}/refunds`, { to_gift_voucher: true });
    await myTickets(page);
    await page.locator('[data-credit]', { hasText: /You have €45.00 of credit.*never expires/s }).waitFor();

    const next = await hold(house, house.showtime, ['child'], 10);
    await page.goto(`${demo.url}/c/${next.id}#${next.token}`);
    await fillIn(page);
    await button(page, 'Use my credit').tap();
    await page.locator('[data-gift]', { hasText: 'Your credit' }).waitFor();
    await look(page, 'credit-used');
    await button(page, 'Pay €20.00 with credit').tap();
    await state(page, 'paid');
    await page.getByText('Left to spend: €25.00').waitFor();
    await myTickets(page);
    await page.getByText('You have €25.00 of credit').waitFor();
    assert.deepEqual([await barriers(page), page.complaints], [[], []]);
  },

  'basket: its timer warns on another page, and a second show gives the first fresh time': async () => {
    const house = await smallHouse(demo, 'Timer Terrace');
    const later = await house.addPerformance({ starts_at: '2099-01-08T19:00:00Z', hold_ttl_seconds: 600 });
    const holdFor = (hold_ttl_seconds) => house.call('PATCH', `/showtimes/${house.showtime}`, { hold_ttl_seconds });
    const hasLeft = (minutes) => page.getByRole('timer').filter({ hasText: minutes }).waitFor();
    await house.call('PATCH', `/showtimes/${house.showtime}`, { hold_ttl_seconds: 30, max_extensions: 3 });
    const { id, token } = await hold(house, house.showtime, ['adult', 'adult']);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/c/${id}#${token}`);
    await page.getByRole('dialog').waitFor();

    await page.goto(`${demo.url}/s/${later}`);
    await holdFor(200);
    await button(page.getByRole('dialog', { name: /^Still there/ }), 'Yes, hold my seats').tap();
    await hasLeft(/^3:/);
    assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);

    await holdFor(600);
    await takeBest(page);
    await page.getByRole('heading', { level: 1, name: 'Your basket' }).waitFor();
    await hasLeft(/^9:/);
    await page.getByRole('link', { name: 'Add another show' }).tap();
    await page.getByText('Basket held for').waitFor();
    assert.deepEqual(page.complaints, []);
  },
});
