//! The oldest browsers that can buy, imitated by deleting what they lack.
import assert from 'node:assert/strict';
import { until } from './demo.mjs';
import { house } from './odd-browsers.mjs';
import { fillIn, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';
import { pageWith } from './website.mjs';

async function oldPhone() {
  const page = await visitor(PHONE);
  await page.addInitScript(() => {
    delete AbortSignal.any;
    delete AbortSignal.timeout;
    delete Response.json;
  });
  return page;
}

async function checkOut(page) {
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await pay(page);
  await state(page, 'paid');
}

export const oldBrowsers = (demo) => ({
  'old browsers: a phone with iOS 15.4 buys, and keeps its tickets for use offline': async () => {
    const page = await oldPhone();
    await page.goto(`${demo.url}/e/${(await house(demo)).event}`);
    await page.locator('#app .next-date .button.main').click();
    await takeBest(page);
    await checkOut(page);
    await until('the order is kept', () => page.evaluate(async () => !!(await caches.match('/kept/page'))));
    assert.deepEqual(page.complaints, []);
  },

  'old browsers: a phone with iOS 15.4 buys through the widget': async () => {
    const page = await oldPhone();
    const { event } = await house(demo);
    const code = `<script src="${demo.urls[0]}/widget.js"></script><usher-tickets event="${event}"></usher-tickets>`;
    await page.goto(await pageWith(demo, code));
    for (const name of ['Find best 2 seats', 'Add to basket', 'Checkout']) {
      await page.getByRole('button', { name, exact: true }).click();
    }
    await checkOut(page);
    assert.deepEqual(page.complaints, []);
  },
});
