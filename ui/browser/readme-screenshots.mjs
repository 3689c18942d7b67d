// @ts-check
//! Writes the README's two pictures to `docs/images/`: `npm run screenshots:readme`. It starts a demo as the scenarios
//! do, so `USHER_BIN`, `USHER_DEMO`, `USHER_PAGES` and `CHROMIUM` apply.
import { writeFileSync } from 'node:fs';
import { api, signIn, startDemo } from './demo.mjs';
import { close, DESK, findBest, live, visitor } from './visitor.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('../src/api/client').Schemas} Schemas */
/** @typedef {{ url: string, stop: () => Promise<unknown> }} Demo The untyped result of `startDemo`. */

const FOLDER = new URL('../../docs/images/', import.meta.url);
const WINDOW = { ...DESK, viewport: { width: 1280, height: 800 } };
const WEBP_QUALITY = 45;
/** Every version of a picture stays in the repository's history. */
const BYTES_MAX = 80 * 1024;

/**
 * Saves what the window shows as WebP, which Playwright's own screenshots do not offer.
 * @param {Page} page
 * @param {string} name
 */
async function save(page, name) {
  await page.evaluate(() => document.fonts.ready);
  // Hidden pictures are loaded lazily, and so never complete.
  await page.waitForFunction(() => [...document.images].every((image) => image.complete || !image.checkVisibility()));
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: WEBP_QUALITY });
  const picture = Buffer.from(data, 'base64');
  if (picture.length > BYTES_MAX) throw new Error(`${name} has ${picture.length} bytes, more than ${BYTES_MAX}`);
  writeFileSync(new URL(name, FOLDER), picture);
  console.log(`${name}: ${picture.length} bytes`);
}

const demo = /** @type {Demo} */ (/** @type {unknown} */ (await startDemo()));
try {
  /** @type {{ items: Schemas['ListedShowtime'][] }} */
  const { items } = await api(demo, 'GET', '/api/v1/showtimes?state=on_sale&limit=1');
  const [performance] = items;
  if (!performance) throw new Error('the demo has nothing on sale');

  const customer = await visitor(WINDOW);
  await customer.goto(`${demo.url}/s/${performance.id}`);
  await live(customer);
  await findBest(customer);
  await customer.getByRole('button', { name: 'Add to basket' }).waitFor();
  await customer.getByRole('button', { name: /^View from/ }).waitFor();
  await save(customer, 'seat-map.webp');

  const clerk = await visitor(WINDOW);
  await signIn(demo, clerk);
  await clerk.goto(`${demo.url}/admin/desk/${performance.id}`);
  await clerk.locator('[data-cell]').first().fill('2');
  await clerk.keyboard.press('Enter');
  await clerk.getByRole('button', { name: 'Sell and print 2 tickets' }).waitFor();
  await save(clerk, 'desk.webp');
} finally {
  await close();
  await demo.stop();
}
