//! The oldest browsers that can buy, imitated by deleting what they lack; older ones; and habits of Safari and Firefox.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { house } from './odd-browsers.mjs';
import { fillIn, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';
import { pageWith } from './website.mjs';

async function oldPhone() {
  const page = await visitor(PHONE);
  await page.addInitScript(() => {
    delete AbortSignal.any;
    delete AbortSignal.timeout;
    delete Response.json;
    delete CanvasRenderingContext2D.prototype.roundRect;
    delete Document.prototype.adoptedStyleSheets;
    delete ShadowRoot.prototype.adoptedStyleSheets;
    delete CSSStyleSheet.prototype.replaceSync;
    for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) delete Array.prototype[name];
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
  });
  return page;
}

async function checkOut(page) {
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await pay(page);
  await state(page, 'paid');
}

const snippet = ({ urls: { 0: node } }, event) =>
  `<script src="${node}/widget.js"></script><usher-tickets event="${event}"><a href="${node}/e/${event}">Tickets</a></usher-tickets>`;

/** From now on, a page that looks for an upgrade finds one. */
export const pretendUpgrade = (page) =>
  page.route(
    ({ pathname }) => /^\/(e|events|o|basket)\b/.test(pathname),
    (route) =>
      route.request().resourceType() === 'fetch'
        ? route.fulfill({ body: '<script type="module" src="/assets/index-next.js"></script>' })
        : route.fallback(),
  );

export const oldBrowsers = (demo) => ({
  'old browsers: a phone with iOS 15.4 buys, and keeps its tickets for use offline': async () => {
    const page = await oldPhone();
    await page.goto(`${demo.url}/e/${(await house(demo)).event}`);
    await page.locator('#app .next-date .button.main').click();
    await takeBest(page);
    await checkOut(page);
    await page.getByText('Save the PDF in case you have no signal').waitFor();
    await until('the order is kept', () => page.evaluate(async () => !!(await caches.match('/kept/page'))));
    assert.deepEqual(page.complaints, []);
  },

  'old browsers: a phone with iOS 15.4 buys through the widget': async () => {
    const page = await oldPhone();
    const { event } = await house(demo);
    await page.goto(`${await pageWith(demo, snippet(demo, event))}?no-policy`);
    assert.equal(await page.locator('.map').evaluate((map) => getComputedStyle(map).position), 'relative');
    for (const name of ['Find best 2 seats', 'Add to basket', 'Checkout']) {
      await page.getByRole('button', { name, exact: true }).click();
    }
    await checkOut(page);
    assert.deepEqual(page.complaints, []);

    // This site's policy forbids the only kind of styles that the widget has for such a phone.
    await page.goto(await pageWith(demo, snippet(demo, event)));
    await page.getByRole('link', { name: 'Tickets', exact: true }).waitFor();
  },

  'old browsers: one that is too old is told so, with the address of the box office': async () => {
    const page = await visitor({ ...PHONE, locale: 'de-AT' });
    await page.addInitScript(() => (CSS.supports = () => false));
    const { event } = await house(demo);
    const { organization } = await api(demo, 'GET', `/api/v1/events/${event}`);
    const { email, seller } = await api(demo, 'GET', `/api/v1/organizations/${organization}`);
    await page.goto(await pageWith(demo, snippet(demo, event)));
    await page.getByRole('link', { name: 'Tickets', exact: true }).click();
    const notice = await page.getByRole('alert').textContent();
    for (const text of ['Ihr Browser ist zu alt', seller.address, email])
      assert.ok(notice.includes(text), `${text} in ${notice}`);
    assert.deepEqual([await page.locator('#app *').count(), page.complaints], [0, []]);
  },

  'other browsers: an import that is cancelled on the way to the payment page reloads nothing': async () => {
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    await page.goto((await house(demo)).url);
    await pretendUpgrade(page);
    await takeBest(page);
    // Firefox and Safari cancel pending imports as soon as a navigation begins.
    await page.evaluate(() =>
      navigation.addEventListener('navigate', ({ destination }) => {
        if (destination.url.includes('/pay/')) setTimeout(() => dispatchEvent(new Event('vite:preloadError')));
      }),
    );
    await checkOut(page);
    await page.getByText('You can also open this page offline').waitFor();
    assert.equal(await page.evaluate(() => sessionStorage.getItem('usher.reloaded')), null);
  },

  'other browsers: a page whose texts do not arrive says so, and other pages still open': async () => {
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    await page.route(/\/en\.help-/, (route) => route.abort());
    await page.goto(`${demo.url}/help`);
    await page.getByRole('button', { name: 'Try again' }).waitFor();
    await page.getByRole('link', { name: 'My tickets' }).click();
    await page.getByText('Tickets you book on this device').waitFor();
    assert.equal(await page.evaluate(() => sessionStorage.getItem('usher.reloaded')), null);
  },
});
