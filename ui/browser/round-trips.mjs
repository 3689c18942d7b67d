//! What the seat page asks for at the same time. Each scenario holds an answer back, and waits for what must not need it.
import assert from 'node:assert/strict';
import { api, showtimeLike, until } from './demo.mjs';
import { performance } from './seats.mjs';
import { live, PHONE, visitor } from './visitor.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** Requests that pass through a service worker cannot be held back. */
const phone = () => visitor({ ...PHONE, serviceWorkers: 'block' });

/**
 * Holds requests back until the returned function is called.
 * @param {Page} page
 * @param {string} address
 */
async function holdBack(page, address) {
  const { promise, resolve } = Promise.withResolvers();
  await page.route(address, (route) => promise.then(() => route.continue()));
  return resolve;
}

export const roundTrips = (demo) => ({
  'the seat page reads the seats before its socket answers, and catches up without reading them again': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await phone();
    const reads = [];
    page.on('request', (request) => request.url().endsWith('/seats') && reads.push(request));
    const held = Promise.withResolvers();
    await page.routeWebSocket('**/api/v1/live', (socket) => {
      const server = socket.connectToServer();
      socket.onMessage((message) => void held.promise.then(() => server.send(message)));
    });
    // Another viewer, for whom the node keeps the recent changes.
    const other = await phone();
    await other.goto(`${demo.url}/s/${id}`);
    await live(other);
    await page.goto(`${demo.url}/s/${id}`);
    await page.waitForFunction(() => window.usherHouse?.known);
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
    const seesHold = () => window.usherHouse.states.filter((state) => state === 1).length === 2;
    await other.waitForFunction(seesHold);
    held.resolve();
    await live(page);
    await page.waitForFunction(seesHold);
    assert.equal(reads.length, 1);
    assert.deepEqual(page.complaints, []);
  },

  'the seat page asks for the standing places beside the seats': async () => {
    const id = await performance(demo);
    const page = await phone();
    const release = await holdBack(page, '**/seats');
    await Promise.all([page.waitForRequest('**/availability'), page.goto(`${demo.url}/s/${id}`)]);
    release();
    await live(page);
  },

  'an event loads the seat page ahead, and the plan beside the performance': async () => {
    const id = await performance(demo);
    const { event } = await api(demo, 'GET', `/api/v1/showtimes/${id}`);
    const page = await phone();
    await page.goto(`${demo.url}/e/${event}`);
    const hasSeatStyles = () =>
      [...document.styleSheets].some(({ cssRules }) => [...cssRules].some((rule) => rule.selectorText === '.pick'));
    await until('the seat page has loaded', () => page.evaluate(hasSeatStyles));
    const release = await holdBack(page, `**/api/v1/showtimes/${id}`);
    await Promise.all([page.waitForRequest('**/geometry'), page.locator(`a[href="/s/${id}"]`).first().click()]);
    release();
    await live(page);
    assert.deepEqual(page.complaints, []);
  },
});
