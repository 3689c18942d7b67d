//! Two who want the same, and nodes that die: seats that are lost are told, maps stay true, and purchases end.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { api, showtimeLike, signIn, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { pretendUpgrade } from './old-browsers.mjs';
import { addToBasket, alone, barriers, chooseFromList, DESK, fillIn, live, openList, pay, PHONE, reachPaymentPage, takeBest, visitor } from './visitor.mjs';

/** All states of the page's map, and the same from a node, as digits. */
const shown = (page) => page.evaluate(() => [...window.usherHouse.states].join(''));
const true_ = async (demo, id, node) => (await api(demo, 'GET', `/api/v1/showtimes/${id}/seats?consistency=linearizable`, undefined, { node, more: { accept: 'application/json' } })).states;

/** Which of the demo's nodes leads, and its id. */
export async function leaderOf(demo) {
  const { leader, nodes } = await until('somebody leads', async () => { const now = await api(demo, 'GET', '/api/v1/cluster'); return now.leader && now; });
  return [demo.urls.indexOf(nodes.find((node) => node.id === leader).public_url), leader];
}
/** System health with its technical details at a node, for whoever runs it. */
async function operator(demo, at) {
  const page = await visitor(DESK);
  await signIn(demo, page);
  await page.goto(`${demo.urls[at]}/admin/health`);
  await page.getByText('Technical details').click({ timeout: 30_000 });
  return page;
}

export const contention = (demo) => ({
  'two choose the same seat: one has it, the other is told and offered another': onThreeNodes(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const [a, b] = [await visitor(DESK), await visitor(PHONE)];
    await a.goto(`${demo.url}/s/${id}`);
    await b.goto(`${demo.urls[1]}/s/${id}`);
    await Promise.all([live(a), live(b)]);
    for (const page of [a, b]) await chooseFromList(page, 1);
    await addToBasket(a);
    await b.getByText('Sorry, one of your seats has just been taken').waitFor();
    assert.deepEqual(await barriers(b), []);
    await b.getByRole('button', { name: 'Find a similar seat' }).click();
    await addToBasket(b);
    await b.getByRole('heading', { name: 'Checkout' }).waitFor();
    const counts = await api(demo, 'GET', `/api/v1/showtimes/${id}/availability?consistency=linearizable`);
    assert.equal(counts.places.held, 2);
  }),

  'whoever loses the proposed seats on the way to the basket is told that they have others': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    const holds = `/api/v1/showtimes/${id}/holds`;
    await page.route(`**${holds}`, async (route) => {
      const { places } = route.request().postDataJSON();
      if (places) await api(demo, 'POST', holds, { places });
      await route.continue();
    });
    await takeBest(page);
    await page.getByText('Somebody else was quicker').waitFor();
  },

  'more people than seats: each seat is sold once, and whoever is too late is told so': onThreeNodes(alone(async () => {
    // All of them are there at once; a larger house with `USHER_UI_CROWD=50`.
    const crowd = Number(process.env.USHER_UI_CROWD ?? 10);
    const free = Math.floor(crowd * 0.8);
    const { id, plan } = await showtimeLike(demo, 'Theater am Ufer', { max_places_per_order: 1 });
    const { places } = await api(demo, 'GET', `/api/v1/plans/${plan}/geometry`);
    const ids = places.map((place) => place.id);
    await api(demo, 'POST', '/api/v1/blocks', { showtimes: [id], places: ids.slice(free), reason: 'few seats' });
    const people = await Promise.all(Array.from({ length: crowd }, () => visitor(PHONE)));
    const ends = await Promise.all(people.map(async (page, nth) => {
      await page.goto(`${demo.urls[nth % demo.urls.length]}/s/${id}`, { timeout: 60_000 });
      page.setDefaultTimeout(60_000);
      const late = page.locator('[role=alert], [data-sold-out]').first();
      // Whoever is too late has nothing to check out.
      takeBest(page).catch(() => undefined);
      await Promise.race([page.getByRole('heading', { name: 'Checkout' }).waitFor({ timeout: 60_000 }), late.waitFor({ timeout: 60_000 })]);
      if (await late.isVisible()) return 'late';
      await fillIn(page, `Person ${nth}`);
      // In this crowd, the other payment methods can arrive late and move the button in the middle of a tap.
      await page.getByRole('button', { name: /^Pay/, disabled: false }).press('Enter');
      await pay(page);
      await page.locator('h1[data-state=paid]').waitFor({ timeout: 60_000 });
      return page.locator('.pass .seat').first().textContent();
    }));
    const seats = ends.filter((end) => end !== 'late');
    assert.equal(seats.length, free);
    assert.equal(new Set(seats).size, free, 'no seat is sold twice');
    assert.equal((await api(demo, 'GET', `/api/v1/showtimes/${id}/availability?consistency=linearizable`)).places.sold, free);
  })),

  'whoever is at a seat in the list hears that it was taken': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await openList(page);
    const cell = page.getByRole('gridcell', { name: /available/ }).first();
    await cell.focus();
    const seat = await page.evaluate(() => window.usherHouse.ids[document.activeElement.dataset.seat]);
    const name = (await cell.getAttribute('aria-label')).split(',').slice(0, 2).join(',');
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { places: [seat] });
    await page.locator('[role=status]').filter({ hasText: name }).first().waitFor();
  },

  'a page of an older build begins anew once, and never in checkout': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor({ ...DESK, serviceWorkers: 'block' });
    // What a node with another build says to a piece of this one, until the page begins anew. The new page's head already names
    // that piece, so it is the request for the page that counts here, not its arrival.
    let [asked, pages] = [0, 0];
    page.on('request', (request) => (asked += Number(request.isNavigationRequest())));
    page.on('domcontentloaded', () => (pages += 1));
    await pretendUpgrade(page);
    const [eventPage] = JSON.parse(readFileSync(new URL('../dist/pieces.json', import.meta.url), 'utf8')).pages.e;
    await page.route(`**${eventPage}`, (route) => (asked > 1 ? route.continue() : route.fulfill({ status: 404, body: '' })));
    await page.goto(`${demo.url}/`);
    await page.locator('.event').first().waitFor();
    await page.locator('.event a').first().click();
    await page.locator('.showtime').first().waitFor();
    assert.equal(pages, 2);

    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    await page.waitForLoadState('networkidle');
    // From here on no piece of this build can be had.
    await page.route(/assets\//, (route) => route.fulfill({ status: 404, body: '' }));
    await fillIn(page);
    await page.getByRole('button', { name: /^Pay/ }).click();
    await reachPaymentPage(page);
    assert.equal(pages, 4, 'one for the map and one for the payment page');
  },

  'a seat that is given back, or whose time is over, is free on the other map': onThreeNodes(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer', { hold_ttl_seconds: 30 });
    const page = await visitor(DESK);
    await page.goto(`${demo.urls[2]}/s/${id}`);
    await live(page);
    const hold = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 3 } });
    await until('three are held', async () => ((await shown(page)).match(/1/g) ?? []).length === 3);
    await api(demo, 'DELETE', `/api/v1/holds/${hold.id}`);
    await until('none is held', async () => !(await shown(page)).includes('1'));
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    await until('two are held', async () => ((await shown(page)).match(/1/g) ?? []).length === 2);
    await until('their time is over', async () => !(await shown(page)).includes('1'), 45_000);
  }),

  'changes can be paused, and the plan’s one button zooms in and leads back': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await page.getByRole('button', { name: 'Pause live updates' }).click();
    await page.locator('.pick[data-status=paused]').waitFor();
    assert.deepEqual(await barriers(page), []);
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    await page.getByRole('button', { name: 'Zoom in' }).click();
    await page.getByRole('button', { name: 'Whole plan' }).click();
    await page.getByRole('button', { name: 'Zoom in' }).waitFor();
    assert.ok(!(await shown(page)).includes('1'), 'nothing has changed meanwhile');
    await page.getByRole('button', { name: 'Resume live updates' }).click();
    await until('two are held', async () => ((await shown(page)).match(/1/g) ?? []).length === 2);
    assert.deepEqual(page.complaints, []);
  },

  'without sockets the map follows by asking': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await page.addInitScript(() => {
      window.WebSocket = class {
        constructor() {
          setTimeout(() => this.onclose?.(), 1);
        }
        send() {}
        close() {}
      };
    });
    await page.goto(`${demo.url}/s/${id}`);
    await page.locator('.pick[data-status=polling]').waitFor({ timeout: 30_000 });
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    await until('two are held', async () => ((await shown(page)).match(/1/g) ?? []).length === 2);
  },

  'a node that dies and comes back is seen in System health': onThreeNodes(alone(async () => {
    const [leader] = await leaderOf(demo);
    const at = demo.urls.findIndex((_, i) => i !== leader);
    const watched = demo.urls.findIndex((_, i) => i !== at);
    const page = await operator(demo, watched);
    const { id } = (await api(demo, 'GET', '/api/v1/cluster')).nodes.find((n) => n.public_url === demo.urls[at]);
    demo.kill(at);
    const row = page.locator(`[data-node="${id}"]`);
    await row.getByText('Not responding').waitFor({ timeout: 30_000 });
    assert.equal(await row.getByRole('button').count(), 0);
    assert.deepEqual(await barriers(page), []);
    const { id: showtime } = await showtimeLike(demo, 'Theater am Ufer');
    await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 2 } });
    const lag = async () => Number((await page.locator(`[data-member="${id}"] [data-name=Behind]`).textContent()).replace(/\D/g, '') || NaN);
    await until('it is behind', async () => (await lag()) > 0);
    await demo.restart(at);
    await row.getByText('In service').waitFor({ timeout: 30_000 });
    await until('it has caught up', async () => (await lag()) === 0);
    assert.deepEqual(page.complaints, []);
  })),

  'a fourth node is added in System health, gets a vote, and is removed': onThreeNodes(alone(async () => {
    const [leader] = await leaderOf(demo);
    const page = await operator(demo, leader);
    const address = await demo.fourth();
    await page.getByLabel('Address of a new node').fill(address);
    await page.getByRole('button', { name: 'Add a node' }).click();
    const sure = async (name) => {
      const dialog = page.getByRole('dialog');
      await dialog.waitFor();
      assert.deepEqual(await barriers(page), []);
      await dialog.getByRole('button', { name }).click();
      await dialog.waitFor({ state: 'detached' });
    };
    await sure('Add a node');
    const node = page.locator('[data-member]').filter({ hasText: address });
    await node.locator('[data-name=Behind]').filter({ hasText: /^0$/ }).waitFor({ timeout: 30_000 });
    await page.getByRole('button', { name: 'Make voter' }).click();
    await sure('Make voter');
    await until('four vote', async () => (await api(demo, 'GET', '/api/v1/cluster')).nodes.filter((n) => n.voter).length === 4);
    await node.getByRole('button', { name: 'Remove' }).click();
    await sure('Remove');
    await node.waitFor({ state: 'detached', timeout: 30_000 });
    await until('three are left', async () => (await api(demo, 'GET', '/api/v1/cluster')).nodes.length === 3);
    assert.deepEqual(page.complaints, []);
  })),

  'the leader is killed during checkout: the purchase ends with one order, paid once': onThreeNodes(alone(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const [at] = await leaderOf(demo);
    const page = await visitor(DESK);
    // The page comes from the node that dies: its requests must go to another, and so must the way back from paying.
    await page.goto(`${demo.urls[at]}/s/${id}`);
    await live(page);
    await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    await takeBest(page);
    await fillIn(page);
    demo.kill(at);
    await page.getByRole('button', { name: /^Pay/ }).click();
    await reachPaymentPage(page);
    await pay(page);
    await page.locator('h1[data-state=paid]').waitFor({ timeout: 60_000 });
    assert.notEqual(new URL(page.url()).origin, demo.urls[at]);
    assert.equal(await page.locator('.pass').count(), 2);
    const { items } = await api(demo, 'GET', `/api/v1/orders?showtime=${id}`);
    assert.deepEqual(items.map((order) => [order.state, order.payments[0].captured.amount === order.total.amount]), [['paid', true]]);
    await demo.restart(at);
  })),

  'the map whose node dies moves to another and misses nothing': onThreeNodes(alone(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const [leader] = await leaderOf(demo);
    const at = demo.urls.findIndex((_, i) => i !== leader);
    const page = await visitor(DESK);
    await page.goto(`${demo.urls[at]}/s/${id}`);
    await live(page);
    demo.kill(at);
    for (let i = 0; i < 5; i++) await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    await until('ten are held', async () => ((await shown(page)).match(/1/g) ?? []).length === 10, 30_000);
    await live(page);
    assert.equal(await shown(page), await true_(demo, id, demo.url));
    await demo.restart(at);
  })),

  'without a majority one can look, and nothing is sold': onThreeNodes(alone(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await page.goto(`${demo.urls[0]}/s/${id}`);
    await live(page);
    for (const at of [1, 2]) demo.kill(at);
    demo.url = demo.urls[0];
    await takeBest(page);
    await page.getByText('Ticket sales are paused').waitFor({ timeout: 60_000 });
    assert.deepEqual(await barriers(page), []);
    await page.goto(demo.urls[0]);
    await page.locator('.event').first().waitFor();
    // Who comes now is told before they choose, and may buy once it is well again.
    await page.goto(`${demo.urls[0]}/s/${id}`);
    await page.locator('[data-sells=no]').waitFor({ timeout: 30_000 });
    assert.equal(await page.getByRole('button', { name: /^Find best|basket$/ }).count(), 0);
    await Promise.all([1, 2].map(demo.restart));
    await page.locator('[data-sells=no]').waitFor({ state: 'detached', timeout: 60_000 });
    // The seats that were chosen before are still chosen.
    await addToBasket(page);
    await page.getByRole('heading', { name: 'Checkout' }).waitFor({ timeout: 30_000 });
  })),

  'who waits for a node that is silent goes on at another, with their basket': onThreeNodes(alone(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const hold = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    const [leader] = await leaderOf(demo);
    const at = demo.urls.findIndex((_, i) => i !== leader);
    const page = await visitor(PHONE);
    await page.goto(`${demo.urls[at]}/c/${hold.id}#${hold.token}`);
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    // Like a machine without power: what is asked of it is neither answered nor refused.
    process.kill(demo.pids[at], 'SIGSTOP');
    try {
      await page.goto(`${demo.urls[at]}/basket`, { timeout: 60_000 });
      await page.locator(`[data-hold=${hold.id}]`).waitFor({ timeout: 60_000 });
      assert.notEqual(new URL(page.url()).origin, demo.urls[at]);
    } finally {
      process.kill(demo.pids[at], 'SIGCONT');
    }
  })),

  'when no node answers a page says so, and comes back by itself': onThreeNodes(alone(async () => {
    const page = await visitor(PHONE);
    await page.goto(demo.urls[0]);
    await page.locator('.event').first().waitFor();
    await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    demo.urls.forEach((_, at) => demo.kill(at));
    await until('nobody answers', () => fetch(demo.urls[0]).then(() => false, () => true));
    await page.goto(`${demo.urls[0]}/find`);
    await page.getByRole('heading', { name: 'We’ll be right back' }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await Promise.all(demo.urls.map((_, at) => demo.restart(at)));
    await page.getByRole('heading', { name: 'My tickets', level: 1 }).waitFor({ timeout: 60_000 });
  })),
});
