//! How it looks: every part in all the ways that one may see it, and the pages in a language whose words are longer.
import assert from 'node:assert/strict';
import { createServer } from 'vite';
import { compiled } from '../build/texts/locales.mjs';
import { api, houseOf, showtimeLike, signIn, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { barriers, DESK, live, openLarge, pay, PHONE, state, takeBest, tooWide, visitor } from './visitor.mjs';

/** The ways of the gallery; the last with text twice as large. */
export const WAYS = {
  light: DESK,
  dark: { ...DESK, colorScheme: 'dark' },
  forced: { ...DESK, forcedColors: 'active' },
  narrow: { ...PHONE, viewport: { width: 320, height: 640 } },
  large: PHONE,
};

/** Opens the gallery in each way, from a server of its own: programs do not have it. */
export async function eachWay(look) {
  const root = new URL('..', import.meta.url).pathname;
  const server = await createServer({ root, logLevel: 'error', server: { host: '127.0.0.1', port: 0, hmr: false } });
  await server.listen();
  const large = await openLarge();
  try {
    for (const [way, options] of Object.entries(WAYS)) {
      const page = await visitor(options, way === 'large' ? large : undefined);
      await page.goto(`http://127.0.0.1:${server.httpServer.address().port}/design/`, { waitUntil: 'networkidle' });
      await page.locator('.seatgrid').waitFor();
      await look(page, way);
      await page.context().close();
    }
  } finally {
    await large.close();
    await server.close();
  }
}

const LETTERS = { a: 'áà', e: 'éè', i: 'íì', o: 'óò', u: 'úù', y: 'ý', n: 'ñ', c: 'ç', s: 'š', z: 'ž', A: 'Áà', E: 'Éè', I: 'Íì', O: 'Óò', U: 'Úù' };
/** English as a language with accents, a third longer. What a text leaves to be put in stays. */
const longer = (text) => text.replace(/\{\w+\}|[a-zA-Z]/g, (part) => LETTERS[part] ?? part);

/** A visitor who reads that language: its words take the place of the English ones on their way. */
async function reader(options) {
  const page = await visitor({ ...options, serviceWorkers: 'block' });
  await page.route(/\/assets\/en\.[\w-]+\.js$/, (route) => {
    const [, name] = /assets\/en\.([\w-]+)-\w+\.js/.exec(route.request().url());
    const words = compiled('en', name);
    const long = Object.fromEntries(Object.entries(words).map(([key, text]) => [key, longer(text)]));
    return route.fulfill({ contentType: 'text/javascript', body: `export default ${JSON.stringify(long)}` });
  });
  return page;
}

/** Prices whose colour in the legend no seat on the map has. */
const unpainted = (page) => page.evaluate(() => {
  const canvas = document.querySelector('[data-map]');
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  const painted = new Set();
  for (let at = 0; at < data.length; at += 4) painted.add(`rgb(${data[at]}, ${data[at + 1]}, ${data[at + 2]})`);
  return [...document.querySelectorAll('.legend .swatch')].filter((swatch) => !painted.has(getComputedStyle(swatch).backgroundColor)).map((swatch) => swatch.dataset.tier);
});

/** Texts that do not fit into what they stand in, and are cut. */
const cut = (page) => page.evaluate(() => [...document.querySelectorAll('main *, .top *, .foot *')]
  .filter((e) => e.scrollWidth > e.clientWidth + 1 && /hidden|clip/.test(getComputedStyle(e).overflowX) && e.clientWidth > 1)
  .map((e) => `${e.tagName} ${e.className}: ${e.textContent.trim().slice(0, 40)}`));

/** Words that no language file has: they would be English for everybody. */
const untranslated = (page) => page.evaluate(() => {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = [];
  while (texts.nextNode()) {
    const { parentElement: of, data } = texts.currentNode;
    // The house's name, names of languages, and what is for programs.
    if (/[aeiou]/.test(data) && !of.closest('.brand, option[lang], script, noscript')) found.push(data.trim());
  }
  return found;
});

export const looks = (demo) => ({
  'the picture that leads a page is fetched from its head, in the width that is shown': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { event } = await api(demo, 'GET', `/api/v1/showtimes/${id}`);
    for (const [options, path] of [[PHONE, '/'], [DESK, '/'], [PHONE, `/e/${event}`]]) {
      const page = await visitor(options);
      await page.goto(`${demo.url}${path}`);
      const shown = await page.locator('img.poster').first().evaluate(async (poster) => { await poster.decode(); return poster.currentSrc; });
      const ahead = await page.evaluate(() => performance.getEntriesByType('resource').filter((one) => one.initiatorType === 'link' && one.name.endsWith('.webp')).map((one) => one.name));
      assert.deepEqual(ahead, [shown]);
    }
  },
  'whoever goes nearer at once sees each seat as sharply as whoever waits': async () => {
    // So large that all of it is drawn from a picture; one for a nearer view is made a moment later.
    const showtime = await houseOf(demo, 8_000);
    const drawn = (page) => page.evaluate(() => {
      const canvas = document.querySelector('[data-map]');
      return new Uint32Array(canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.buffer).reduce((sum, pixel, at) => (Math.imul(sum, 31) + (pixel ^ at)) | 0, 0);
    });
    const zoomALittle = () => document.querySelector('[data-map]').dispatchEvent(new WheelEvent('wheel', { deltaY: -300, clientX: 400, clientY: 400 }));
    const patient = await visitor(DESK);
    await patient.goto(`${demo.url}/s/${showtime}`);
    await live(patient);
    await patient.evaluate(`(${zoomALittle})()`);
    // In other lights all is drawn anew, and again in those of before.
    for (const theme of ['dark', 'light']) {
      await patient.evaluate((to) => new Promise((done) => {
        document.documentElement.dataset.theme = to;
        requestAnimationFrame(() => requestAnimationFrame(done));
      }), theme);
    }
    const sharp = await drawn(patient);
    const page = await visitor(DESK);
    await page.addInitScript(`window.zoomALittle = ${zoomALittle}`);
    await page.addInitScript(() => new MutationObserver((_, observer) => {
      if (!document.querySelector('.pick[data-status=live]')) return;
      observer.disconnect();
      // In the moment in which the first picture is there.
      requestAnimationFrame(() => requestAnimationFrame(window.zoomALittle));
    }).observe(document, { attributes: true, childList: true, subtree: true }));
    await page.goto(`${demo.url}/s/${showtime}`);
    await until('the map is as sharp', async () => (await drawn(page)) === sharp);
  },

  'every part is without barriers in any light, narrow, large and in forced colours': () => eachWay(async (page, way) => {
    // Forced colours are the browser's own; the page's, which are seen by nobody, are all that axe can read.
    const found = async () => (await barriers(page)).filter((one) => way !== 'forced' || !one.startsWith('color-contrast'));
    assert.deepEqual(await found(), [], way);
    assert.equal(await tooWide(page), '', way);
    await until(`the map has the colours of its prices, ${way}`, async () => (await unpainted(page)).length === 0);
    await page.locator('[data-asks]').click();
    await page.getByRole('dialog').waitFor();
    assert.deepEqual(await found(), [], `${way}, asked first`);
    assert.deepEqual(page.complaints, [], way);
  }),

  'a ticket is bought in a language whose words are longer, and all of it is in that language': onThreeNodes(async () => {
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await reader({ ...PHONE, viewport: { width: 360, height: 740 } });
    const fits = async (what) => {
      assert.equal(await tooWide(page), '', what);
      assert.deepEqual(await cut(page), [], what);
    };
    for (const path of ['/find', '/account', '/help', '/accessibility', '/terms', '/privacy', '/nothing']) {
      await page.goto(demo.url + path, { waitUntil: 'networkidle' });
      await fits(path);
      assert.deepEqual(await untranslated(page), [], path);
    }
    for (const path of ['/', `/e/${event}`]) {
      await page.goto(demo.url + path, { waitUntil: 'networkidle' });
      await fits(path);
    }
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await fits('seats');
    await takeBest(page, { best: new RegExp(`^${longer('Find best')}`), hold: longer('Add to basket') });
    await page.getByLabel(longer('Name'), { exact: true }).fill('Ada Lovelace');
    await page.getByRole('textbox', { name: longer('E-mail') }).fill('ada@example.org');
    await fits('checkout');
    await page.getByRole('button', { name: new RegExp(`^${longer('Pay')}`) }).tap();
    await pay(page);
    await state(page, 'paid');
    await fits('order');
    await signIn(demo, page);
    for (const path of ['', `/house/${id}`, `/sale/${id}`, `/door/${id}`, '/orders', '/bank', '/bank/settings', '/looks', '/keys', '/payments', '/audit', '/health']) {
      await page.goto(`${demo.url}/admin${path}`, { waitUntil: 'networkidle' });
      await page.locator('h1').waitFor();
      await fits(`/admin${path}`);
    }
    assert.deepEqual(page.complaints, []);
  }),
});
