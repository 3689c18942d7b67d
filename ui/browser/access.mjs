//! No barrier on any page, in either light; pages say what they are; languages; what a page carries from the server.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { api, showtimeLike, signIn, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { house } from './odd-browsers.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { barriers, DESK, fillIn, live, openLarge, pay, PHONE, state, takeBest, tooWide, visitor } from './visitor.mjs';

export const access = (demo) => ({
  'a ticket is bought on a phone with text twice as large': onThreeNodes(async () => {
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    const large = await openLarge();
    try {
      const page = await visitor(PHONE, large);
      const look = async (what) => {
        assert.equal(await tooWide(page), '', what);
        if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/large-${what.replaceAll('/', '_')}.png`, fullPage: true });
      };
      const see = async (path) => {
        await page.goto(demo.url + path);
        await page.locator('h1').waitFor();
        await page.waitForLoadState('networkidle');
        await look(path);
      };
      for (const path of ['/', `/e/${event}`, '/find', '/account', '/help']) await see(path);
      await page.goto(`${demo.url}/s/${id}`);
      await live(page);
      await look('seats');
      await takeBest(page);
      await fillIn(page);
      await look('checkout');
      await page.getByRole('button', { name: /^Pay/ }).tap();
      await pay(page);
      await state(page, 'paid');
      await look('order');
      await signIn(demo, page);
      for (const path of ['', `/house/${id}`, `/sale/${id}`, `/door/${id}`, '/orders', '/looks', '/keys', '/audit', '/health']) await see(`/admin${path}`);
      assert.deepEqual(page.complaints, []);
    } finally {
      await large.close();
    }
  }),

  'a slow network is waited for, however slow': async () => {
    let delay = 0;
    const slow = createServer((asked, answer) => setTimeout(() => {
      const { method, headers, url } = asked;
      asked.pipe(request(demo.url + url, { method, headers }, (of) => of.pipe(answer.writeHead(of.statusCode, of.headers))).on('error', () => answer.destroy()));
    }, asked.headers['sec-fetch-dest'] === 'document' || asked.url === '/help' ? delay : 0));
    await new Promise((ready) => slow.listen(0, '127.0.0.1', ready));
    try {
      const page = await visitor(PHONE);
      const address = `http://127.0.0.1:${slow.address().port}`;
      await page.goto(address);
      await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
      // Longer than the worker gives a network if it has a copy.
      delay = 6_000;
      await page.goto(`${address}/help`);
      await page.getByRole('heading', { name: 'Help' }).waitFor();
    } finally {
      slow.closeAllConnections();
      slow.close();
    }
  },

  'every page is without barriers': async () => {
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(SMALL_PHONE);
    for (const path of ['/', '/?q=zzzz', `/e/${event}`, `/s/${id}`, '/find', '/account', '/account#usl_x', '/help', '/accessibility', '/terms', '/privacy', '/nothing', '/e/evt_00000000000000000000000000', '/o/ord_00000000000000000000000000', '/c/hld_00000000000000000000000000']) {
      await page.goto(demo.url + path);
      await page.locator('h1').waitFor();
      if (path.startsWith('/s/')) await live(page);
      await checkAllViews(page, path);
    }
    assert.deepEqual(page.complaints, []);
  },

  'a long run shows its next date after more than a hundred past ones': async () => {
    const past = Array.from({ length: 101 }, (_, day) => new Date(Date.UTC(2026, 0, 1 + day, 19)).toISOString());
    const { event, showtimes } = await house(demo, { starts: [...past, '2099-01-01T19:00:00Z'] });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator(`.showtime a[href="/s/${showtimes.at(-1)}"]`).waitFor();
    assert.equal(await page.locator('.showtime').count(), 1);
  },

  'the month view and its days are without barriers': async () => {
    const page = await visitor(DESK);
    const { event } = await house(demo, { starts: [1, 2, 3, 4].map((day) => `2099-01-0${day}T19:00:00Z`) });
    await page.goto(`${demo.url}/e/${event}`);
    await page.getByRole('button', { name: 'Month', exact: true }).click();
    await page.locator('.calendar a').first().waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.locator('.calendar a').first().click();
    await live(page);
  },

  'pages carry their title, description, picture and data; what is not there is 404': async () => {
    const { event } = await showtimeLike(demo, 'Theater am Ufer');
    const get = (path, headers = {}) => fetch(demo.url + path, { headers: { accept: 'text/html', ...headers } });
    const html = await (await get(`/e/${event}`)).text();
    const { title, summary } = await api(demo, 'GET', `/api/v1/events/${event}`);
    for (const part of [`<title>${title}`, `content="${summary}"`, 'og:image', 'application/ld+json', `"/api/v1/events/${event}?html=true"`]) assert.ok(html.includes(part), part);
    assert.equal((await get('/e/evt_00000000000000000000000000')).status, 404);
    assert.equal((await get('/nothing')).status, 404);
    assert.equal((await get('/assets/old-1234.js', { accept: '*/*' })).status, 404);
    assert.match((await get('/')).headers.get('content-security-policy'), /script-src 'self'; style-src 'self'/);
    const script = /src="(\/assets\/[^"]+)"/.exec(html)[1];
    const asset = await get(script, { 'accept-encoding': 'br' });
    assert.deepEqual([asset.headers.get('cache-control'), asset.headers.get('content-encoding')], ['public, max-age=31536000, immutable', 'br']);
    assert.equal((await get(script, { 'if-none-match': asset.headers.get('etag'), 'accept-encoding': 'br' })).status, 304);
  },

  'the language is the browser’s, can be changed, and stays': async () => {
    const page = await visitor({ ...DESK, locale: 'tr-TR' });
    await page.goto(demo.url);
    await page.getByRole('heading', { name: 'Etkinlikler' }).waitFor();
    await page.getByLabel('Dil').last().selectOption('de');
    await page.getByRole('heading', { name: 'Programm' }).waitFor();
    await page.reload();
    await page.getByRole('heading', { name: 'Programm' }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), 'de');
    // Right to left nothing is cut off.
    await page.evaluate(() => (document.documentElement.dir = 'rtl'));
    assert.equal(await tooWide(page), '');
  },
});
