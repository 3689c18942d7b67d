// The basket for somebody who needs longer: with large text, by keyboard, and on a phone without much scrolling.
import assert from 'node:assert/strict';
import { api, showtimeLike, until } from './demo.mjs';
import { theatre } from './more-than-seats.mjs';
import { barriers, DESK, fillIn, openLarge, pay, PHONE, state, takeBest, tooWide, visitor } from './visitor.mjs';

const TALL_PHONE = { ...PHONE, viewport: { width: 390, height: 844 } };
export const button = (within, name) => within.getByRole('button', { name, exact: true });
export const openBasket = (page, demo, { id, token }) => page.goto(`${demo.url}/basket#${id}=${token}`);
export const hasFocus = (part) => part.and(part.page().locator(':focus')).waitFor();

export async function checkOnScreen(...parts) {
  for (const part of parts) {
    const isSeen = (element) => {
      const { left, width, top, bottom } = element.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
    };
    await until(`${part} is on the screen`, () => part.evaluate(isSeen), 5_000);
  }
}

export async function look(page, name) {
  assert.deepEqual([await barriers(page), await tooWide(page)], [[], ''], name);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${name}.png` });
}

/** Presses Tab until the part has the focus, and returns how often. */
async function tabTo(part) {
  await part.waitFor();
  for (let presses = 1; presses <= 30; presses++) {
    await part.page().keyboard.press('Tab');
    if (await part.evaluate((element) => element === document.activeElement)) return presses;
  }
  assert.fail(`Tab does not lead to ${part}`);
}

export const slowBuyer = (demo) => ({
  'slow buyer: at 200 % text, both warnings, the end and the way back are all in view': async () => {
    const { call, showtime, hold } = await theatre(demo);
    await call('PATCH', `/showtimes/${showtime}`, { hold_ttl_seconds: 30, max_extensions: 1 });
    const browser = await openLarge();
    try {
      const page = await visitor(TALL_PHONE, browser);
      const [dialog, name] = [page.getByRole('dialog'), page.getByLabel('Name', { exact: true })];
      await openBasket(page, demo, await hold(2));
      await dialog.getByRole('heading', { name: /^Still there/ }).waitFor();
      await checkOnScreen(dialog.getByRole('heading'), button(dialog, 'Yes, hold my seats'));
      await look(page, 'large-warning');
      await button(dialog, 'Yes, hold my seats').tap();
      await dialog.waitFor({ state: 'hidden' });
      await fillIn(page, 'Slow Reader', 'slow@example.org');
      await name.focus();

      await dialog.getByText('we can’t give you more time').waitFor();
      await checkOnScreen(dialog.getByRole('heading'), button(dialog, 'Carry on'));
      await look(page, 'large-last-warning');
      await button(dialog, 'Carry on').tap();
      await hasFocus(name);

      const message = page.getByRole('alert').filter({ hasText: 'Time is up' });
      await hasFocus(message);
      await checkOnScreen(message, button(page, 'Try for the same seats'));
      await look(page, 'large-time-up');
      await call('PATCH', `/showtimes/${showtime}`, { hold_ttl_seconds: 600 });
      await button(page, 'Try for the same seats').tap();
      await button(page, 'Pay €40.00').tap();
      await pay(page);
      await state(page, 'paid');
      assert.deepEqual(page.complaints, []);
    } finally {
      await browser.close();
    }
  },

  'slow buyer: by keyboard in a small window, typing does not answer the warning, and a refusal is explained':
    async () => {
      const { call, showtime, hold } = await theatre(demo);
      const holdFor = (hold_ttl_seconds) => call('PATCH', `/showtimes/${showtime}`, { hold_ttl_seconds });
      await holdFor(30);
      const page = await visitor({ ...DESK, viewport: { width: 640, height: 400 } });
      const [dialog, { keyboard }] = [page.getByRole('dialog'), page];
      const email = page.getByRole('textbox', { name: 'E-mail' });
      await openBasket(page, demo, await hold(2));
      await hasFocus(dialog.getByRole('heading'));
      await tabTo(button(dialog, 'Yes, hold my seats'));
      await keyboard.press('Enter');
      await dialog.waitFor({ state: 'hidden' });
      assert.equal(await button(page, 'Get more time').count(), 0, 'more time would gain nothing yet');

      await page.getByRole('main').focus();
      assert.ok((await tabTo(email)) <= 8);
      await keyboard.type('slow@example.org');
      await hasFocus(dialog.getByRole('heading'));
      await keyboard.type(' \n');
      await checkOnScreen(dialog.getByRole('heading'), button(dialog, 'Yes, hold my seats'));
      await look(page, 'small-window-warning');

      // More seats are in baskets now than on sale.
      await holdFor(600);
      await Promise.all([hold(8), hold(8)]);
      await tabTo(button(dialog, 'Yes, hold my seats'));
      await keyboard.press('Enter');
      await dialog.getByText('Other people are waiting for tickets').waitFor();
      await hasFocus(dialog.getByRole('heading'));
      await tabTo(button(dialog, 'Carry on'));
      await keyboard.press('Enter');
      await hasFocus(email);

      await hasFocus(page.getByRole('alert').filter({ hasText: 'Time is up' }));
      assert.equal(await tabTo(button(page, 'Try for the same seats')), 1);
      await checkOnScreen(page.getByRole('heading', { name: 'Time is up' }), button(page, 'Try for the same seats'));
      await keyboard.press('Enter');
      await tabTo(page.locator('summary', { hasText: 'Add a donation' }));
      await keyboard.press('Enter');
      await tabTo(button(page, '€2'));
      await keyboard.press('Space');
      await page.getByRole('status').filter({ hasText: 'Total to pay: €42.00' }).waitFor();
      await tabTo(page.getByLabel('Name', { exact: true }));
      await keyboard.type('Slow Reader\n');
      await pay(page);
      await state(page, 'paid');
      assert.deepEqual(page.complaints, []);
    },

  'slow buyer: on another page, the last warning and the end are in view too': async () => {
    const { call, showtime, hold } = await theatre(demo);
    await call('PATCH', `/showtimes/${showtime}`, { hold_ttl_seconds: 30, max_extensions: 0 });
    const page = await visitor({ ...DESK, viewport: { width: 640, height: 400 } });
    await openBasket(page, demo, await hold(2));
    await page.getByRole('timer').waitFor();
    await page.goto(`${demo.url}/accessibility`);
    await page.getByRole('dialog').getByRole('link', { name: 'Go to basket' }).waitFor();
    await look(page, 'elsewhere-last-warning');
    await page.keyboard.press('Escape');
    await page.getByRole('contentinfo').getByRole('link').last().focus();
    await hasFocus(page.getByRole('region', { name: 'Your basket' }));
    await checkOnScreen(page.getByRole('link', { name: 'Try for them again' }));
    await page.getByRole('link', { name: 'Try for them again' }).click();
    await button(page, 'Pay €40.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'slow buyer: with two sellers, the warning and the end name the show that is not on the page': async () => {
    const [near, far] = [await theatre(demo), await theatre(demo)];
    await far.call('PATCH', `/events/${far.event}`, { title: 'Tin Moon' });
    await far.call('PATCH', `/showtimes/${far.showtime}`, { hold_ttl_seconds: 30, max_extensions: 0 });
    const page = await visitor(TALL_PHONE);
    const holds = [await far.hold(1), await near.hold(2)];
    await page.goto(`${demo.url}/basket#${holds.map(({ id, token }) => `${id}=${token}`).join('&')}`);
    await button(page, 'Pay €40.00').waitFor();
    await page.goto(`${demo.url}/help`);
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Tin Moon', { exact: true }).waitFor();
    await look(page, 'two-sellers-warning');
    await dialog.getByRole('link', { name: 'Go to basket' }).tap();
    await button(page, 'Pay €20.00').waitFor();
    await button(page, 'Show these tickets').tap();
    await hasFocus(page.getByRole('alert').filter({ hasText: 'no longer holding your tickets for Tin Moon' }));
    await checkOnScreen(button(page, 'Try for them again'));
    await look(page, 'two-sellers-time-up');
    await button(page, 'Try for them again').tap();
    await button(page, 'Pay €20.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'slow buyer: at 200 % text in German, no bar covers the button that pays': async () => {
    const { hold } = await theatre(demo);
    const browser = await openLarge();
    try {
      const page = await visitor({ ...PHONE, viewport: { width: 390, height: 1000 }, locale: 'de-DE' }, browser);
      const [bar, payButton] = [page.getByRole('link', { name: 'Zur Kasse' }), page.locator('button.pay')];
      await openBasket(page, demo, await hold(2));
      await bar.waitFor();
      await payButton.evaluate((element) => element.scrollIntoView({ block: 'center' }));
      await bar.waitFor({ state: 'hidden' });
      await look(page, 'large-german-pay');
    } finally {
      await browser.close();
    }
  },

  'short basket: two tickets and all offers fit two phone screens up to Pay, and slow offers move nothing':
    async () => {
      const { id } = await showtimeLike(demo, 'Theater am Ufer');
      const page = await visitor({ ...TALL_PHONE, serviceWorkers: 'block' });
      const [email, payButton] = [page.locator('#email'), page.getByRole('button', { name: /^Pay/ })];
      const bottomOf = (part) => part.evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
      await page.goto(`${demo.url}/s/${id}`);
      await takeBest(page);
      await payButton.waitFor();
      assert.equal(await page.locator('[data-offer]:not([open])').count(), 3);
      const bottom = await bottomOf(payButton);
      assert.ok(bottom <= 2 * TALL_PHONE.viewport.height, `Pay ends at ${bottom} px`);

      const heldBack = [];
      await page.route('**/api/v1/funds?*', (route) => heldBack.push(route));
      await page.reload();
      await payButton.waitFor();
      const before = await bottomOf(email);
      await Promise.all(heldBack.map((route) => route.continue()));
      await page.getByText('Add a donation').waitFor();
      assert.equal(await bottomOf(email), before);
      await api(demo, 'DELETE', `/api/v1/holds/${await page.locator('[data-hold]').getAttribute('data-hold')}`);
      assert.deepEqual(page.complaints, []);
    },
});
