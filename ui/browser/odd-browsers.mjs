//! Browsers that are not as we would have them: they keep nothing, translate the page, do not know a time zone, or are another
//! one than was bought with; and dates, sums and links that are not as usual. Each in a house of its own; on a phone,
//! and also at a desk where the layout matters.
import assert from 'node:assert/strict';
import { api, letters, linkTo, until } from './demo.mjs';
import { addToBasket, barriers, chooseFromList, DESK, fillIn, live, openList, pay, PHONE, reachPaymentPage, setParty, showPlan, state, takeBest, visitor } from './visitor.mjs';

const both = (name, run) => Object.fromEntries(Object.entries({ 'on a phone': PHONE, 'at a desk': DESK }).map(([where, options]) => [`${name}, ${where}`, () => run(options)]));
let made = 0;
const email = () => `odd${Date.now()}${(made += 1)}@example.org`;

/** A house whose stalls have seats only, and whose balcony has two wheelchair spaces, each with a companion's seat; on sale. */
export async function house(demo, { currency = 'EUR', amount = 1_300, starts = ['2099-01-01T19:00:00Z'] } = {}) {
  const venue = await api(demo, 'POST', '/api/v1/venues', { name: `House ${(made += 1)}`, address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' });
  const row = (zone, number, kinds) => ({ row_number: number, position: { x: 0, y: 0 }, seats: kinds.map((kind, i) => ({ seat_guid: `${zone}${number}-${i + 1}`, seat_number: String(i + 1), category: 'All', position: { x: i * 20, y: 0 }, ...(kind ? { attributes: [kind] } : {}) })) });
  const zone = (id, name, y, kinds) => ({ name, zone_id: id, position: { x: 0, y }, areas: [], rows: [row(id, '1', kinds)] });
  const plan = await api(demo, 'POST', `/api/v1/venues/${venue.id}/plans`, {
    name: 'House', size: { width: 300, height: 300 }, categories: [{ name: 'All', color: '#1878CC' }],
    zones: [zone('S', 'Stalls', 100, Array(12).fill('')), zone('B', 'Balcony', 200, ['wheelchair', 'companion', '', '', '', '', 'companion', 'wheelchair'])],
  });
  const { id: event } = await api(demo, 'POST', '/api/v1/events', { title: `Odd ${made}` });
  const body = { plan: plan.id, zone: 'Europe/Vienna', price_tiers: [{ id: 'all', name: 'All', price: { amount, currency }, categories: ['All'] }], state: 'on_sale' };
  const showtimes = [];
  for (const at of starts) showtimes.push((await api(demo, 'POST', `/api/v1/events/${event}/showtimes`, { ...body, starts_at: at })).id);
  await api(demo, 'PATCH', `/api/v1/events/${event}`, { state: 'published' });
  return { event, showtimes, url: `${demo.url}/s/${showtimes[0]}` };
}

/** To the payment company's page, with the two best seats. */
async function toPayment(page, url, who) {
  await page.goto(url);
  await takeBest(page);
  await fillIn(page, 'Ada Lovelace', who);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await reachPaymentPage(page);
}

/** Replaces the page's texts as Chromium's translation does, but for what it is told to leave. */
const translate = (page) => page.evaluate(() => {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const all = [];
  while (texts.nextNode()) all.push(texts.currentNode);
  for (const text of all) {
    if (!text.data.trim() || !text.parentElement || text.parentElement.closest('script, style, font, [translate=no]')) continue;
    const [outer, inner] = [document.createElement('font'), document.createElement('font')];
    inner.textContent = `«${text.data}»`;
    outer.append(inner);
    text.replaceWith(outer);
  }
});

export const oddBrowsers = (demo) => ({
  'who blocks site data buys all the same': async () => {
    const page = await visitor({ ...PHONE, locale: 'de-DE', serviceWorkers: 'block' });
    await page.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage', 'caches', 'indexedDB']) {
        Object.defineProperty(window, name, { get: () => { throw new DOMException('Access is denied for this document.', 'SecurityError'); } });
      }
    });
    const who = email();
    await page.goto((await house(demo)).url);
    await takeBest(page, { best: /^Beste/, hold: 'In den Warenkorb' });
    await page.getByLabel('Name', { exact: true }).fill('Ada Lovelace');
    await page.getByRole('textbox', { name: 'E-Mail' }).fill(who);
    await page.getByRole('button', { name: /^Zahlungs\u00ad?pflichtig bestellen/ }).click();
    await pay(page);
    await page.getByRole('heading', { name: 'Ihre Zahlung ist eingegangen' }).waitFor();
    const letter = await until('the tickets are sent', async () => (await letters(demo, who)).find((mail) => mail.to === who));
    await page.goto(demo.url + /\/o\/ord_\w+#\S+/.exec(letter.text)[0]);
    await state(page, 'paid');
    await page.getByLabel('Sprache').selectOption('en');
    await page.getByRole('heading', { name: 'You’re booked!' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  ...both('a translated page says what is true', async (options) => {
    const page = await visitor(options);
    await page.goto((await house(demo)).url);
    await live(page);
    await chooseFromList(page, 2);
    const cart = page.getByRole('complementary', { name: 'Your tickets' });
    const total = cart.locator('[data-total]');
    assert.equal(await total.textContent(), '€26.00');
    await translate(page);
    await chooseFromList(page, 1);
    assert.equal(await total.textContent(), '€39.00');
    assert.equal(await page.locator('[data-chosen] li').count(), 3);
    await page.locator('[data-said]').getByText('3 × All').waitFor();
    await cart.locator('button.main').click();
    const timer = page.getByRole('timer');
    await page.getByRole('button', { name: 'Pay €39.00', disabled: false }).waitFor();
    await translate(page);
    const before = await timer.textContent();
    await until('the clock goes on', async () => /^\d:\d\d$/.test(await timer.textContent()) && (await timer.textContent()) !== before);
    assert.equal(await page.locator('button.pay').textContent(), '«Pay »€39.00');
    assert.deepEqual(page.complaints, []);
  }),

  ...both('who loses a wheelchair space is offered another one, or told that there is none', async (options) => {
    const page = await visitor(options);
    const { url, showtimes } = await house(demo);
    await page.goto(url);
    await live(page);
    const grid = page.getByRole('grid');
    await openList(page);
    await grid.getByRole('gridcell').nth(11).waitFor();
    await page.getByRole('button', { name: 'Wheelchair spaces' }).click();
    await grid.getByRole('gridcell', { name: /wheelchair space/ }).first().waitFor();
    assert.match(await page.getByLabel('Section').locator('option:checked').textContent(), /^Balcony: 2 available/);
    assert.deepEqual(await grid.getByRole('gridcell').filter({ has: page.locator('svg') }).allTextContents(), ['1', '2', '7', '8']);
    // What the filter leaves out has no colour, but can still be chosen, as on the map.
    const coloured = (cells) => cells.filter((cell) => getComputedStyle(cell).backgroundColor !== 'rgba(0, 0, 0, 0)').map((cell) => cell.textContent);
    assert.deepEqual(await grid.getByRole('gridcell').evaluateAll(coloured), ['1', '2', '7', '8']);
    assert.equal(await grid.getByRole('gridcell', { disabled: true }).count(), 0);
    const take = (...places) => api(demo, 'POST', `/api/v1/showtimes/${showtimes[0]}/holds`, { places });
    const chosen = () => grid.getByRole('gridcell', { selected: true });
    // By keys alone: the place, and the companion's seat beside it.
    await grid.locator('[tabindex="0"]').focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('f');
    await page.keyboard.press('Space');
    await until('both are chosen', async () => (await chosen().count()) === 2);
    assert.match(await chosen().nth(1).getAttribute('aria-label'), /companion seat/);
    assert.match(await page.locator('.seat-told').textContent(), /Seat 2, €[\d.]+, selected, companion seat/);
    assert.deepEqual(await barriers(page), []);
    await take('B1-1', 'B1-2');
    await page.getByRole('button', { name: 'Find 2 similar' }).click();
    await addToBasket(page);
    await page.getByRole('timer').waitFor();
    const held = page.locator('[data-hold]');
    assert.equal(await held.getByText('wheelchair space').count(), 1);
    assert.equal(await held.getByText('companion seat').count(), 1);
    await page.getByRole('button', { name: /^Remove all/ }).click();
    await page.getByRole('button', { name: 'Undo' }).waitFor();
    // The list is there before the page knows what is available.
    const listed = () => page.locator('[role=grid]').waitFor({ state: 'attached' });
    await page.route('**/api/v1/showtimes/*/seats', (route) => listed().then(() => route.continue()));
    await page.goto(`${demo.url}/s/${showtimes[0]}`);
    await live(page);
    await setParty(page, 1);
    await showPlan(page);
    // The list and the filter are still on.
    await grid.getByRole('gridcell', { name: /available, wheelchair space/ }).click();
    await take('B1-8');
    await page.getByRole('button', { name: 'Find a similar seat' }).click();
    await page.getByRole('heading', { name: 'No wheelchair spaces left on this date' }).waitFor();
    assert.deepEqual(page.complaints, []);
  }),

  'a section that is picked in the list stays open when availability arrives': async () => {
    const page = await visitor(PHONE);
    await page.goto((await house(demo)).url);
    await live(page);
    await openList(page);
    await page.getByRole('button', { name: 'Wheelchair spaces' }).click();
    const open = page.getByLabel('Section').locator('option:checked');
    await open.filter({ hasText: 'Balcony' }).waitFor({ state: 'attached' });
    let arrive;
    const picked = new Promise((resolve) => (arrive = resolve));
    await page.route('**/api/v1/showtimes/*/seats', (route) => picked.then(() => route.continue()));
    await page.reload();
    await page.getByLabel('Section').selectOption({ label: 'Balcony' });
    await page.getByLabel('Section').selectOption({ label: 'Stalls' });
    arrive();
    await page.getByLabel('Section').locator('option', { hasText: /^Balcony: 2 available/ }).waitFor({ state: 'attached' });
    assert.equal(await open.textContent(), 'Stalls');
    await page.getByText('No matching seats in this section').waitFor();
    assert.equal(await page.getByRole('gridcell').count(), 0, 'rows without a wheelchair space are left out');
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Wheelchair spaces' }).click();
    await page.getByRole('gridcell').nth(11).waitFor();

    await page.getByLabel('Section').selectOption({ index: 1 });
    await page.reload();
    await open.filter({ hasText: /^Balcony: 8 available/ }).waitFor({ state: 'attached' });
    // Chosen seats matter more than the section that was picked before them.
    await page.getByRole('button', { name: 'Find best seats' }).click();
    await page.getByRole('gridcell', { selected: true }).first().waitFor();
    await page.reload();
    await page.getByRole('gridcell', { selected: true }).first().waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'a link whose # a mail filter has changed opens what it is for': async () => {
    const page = await visitor(PHONE);
    const who = email();
    await toPayment(page, (await house(demo)).url, who);
    await pay(page);
    await state(page, 'paid');
    const order = await until('the address has the token', async () => /\/o\/ord_\w+#uht_\S+/.exec(page.url())?.[0]);
    const other = await visitor(PHONE);
    const asked = [];
    other.on('request', (request) => asked.push(request.url() + JSON.stringify(request.headers().referer ?? '')));
    for (const hash of ['%23', '%2523']) {
      await other.goto(demo.url + order.replace('#', hash));
      await state(other, 'paid');
      assert.equal(new URL(other.url()).pathname + new URL(other.url()).hash, order);
    }
    assert.equal(asked.filter((address) => address.includes('uht_')).length, 2, 'only the filter’s own addresses have the token in them');
    await other.goto(`${demo.url}/find`);
    await other.getByText('Have an order link?').click();
    await other.getByLabel('Link', { exact: true }).fill(`https://filter.example/?url=${encodeURIComponent(demo.url + order)}`);
    await other.getByRole('button', { name: 'Open' }).click();
    await state(other, 'paid');
    await fetch(`${demo.url}/api/v1/account/links`, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ email: who }) });
    const link = await until('the letter is written', () => linkTo(demo, who));
    await other.goto(demo.url + link.replace('#', '%23'));
    await other.locator('#new').waitFor();
    assert.deepEqual(other.complaints, []);
  },

  ...both('who comes back from paying in another browser is told so, and gets the link again', async (options) => {
    const page = await visitor(options);
    const who = email();
    await toPayment(page, (await house(demo)).url, who);
    const other = await visitor(options);
    await other.goto(page.url());
    await pay(other);
    await other.getByRole('heading', { name: 'Your payment has arrived' }).waitFor();
    const said = await other.locator('main').textContent();
    assert.ok(!said.includes(who) && said.includes('o•••@example.org'), said);
    assert.deepEqual(await barriers(other), []);
    const theirs = async () => (await letters(demo, who)).filter((mail) => mail.to === who);
    await until('the tickets are sent', async () => (await theirs()).length === 1);
    await other.getByRole('textbox', { name: 'E-mail' }).fill(who);
    await other.getByRole('button', { name: 'E-mail me a link' }).click();
    await other.getByRole('status').filter({ hasText: /Please ask the box office for your link/ }).waitFor();
    await until('the link is sent again', async () => (await theirs()).length === 2);
    // Whoever comes by without having paid is told no such thing.
    await other.goto(other.url().split('?')[0]);
    await other.getByText('We can’t find this booking').waitFor();
    assert.deepEqual(other.complaints, []);
  }),

  'a time zone that the browser does not know costs no page': async () => {
    const page = await visitor(PHONE);
    await page.addInitScript(() => {
      const Known = Intl.DateTimeFormat;
      Intl.DateTimeFormat = function (locale, shown) {
        if (shown?.timeZone === 'Europe/Vienna') throw new RangeError('Invalid time zone specified: Europe/Vienna');
        return new Known(locale, shown);
      };
    });
    const { event, url } = await house(demo);
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator('.when').filter({ hasText: '19:00 UTC' }).waitFor();
    await page.goto(url);
    await page.getByText('19:00 UTC').first().waitFor();
    await page.goto(demo.url);
    await until('the programme is there', async () => (await page.locator('.event').count()) > 5);
    assert.deepEqual(page.complaints, []);
  },

  'a sum is the same on all pages, the payment company’s and the letter, whatever the currency': async () => {
    const page = await visitor(PHONE);
    const who = email();
    const { event, url } = await house(demo, { currency: 'HUF', amount: 450_000 });
    await page.goto(`${demo.url}/e/${event}`);
    await page.getByText('from HUF 4,500', { exact: true }).waitFor();
    await toPayment(page, url, who);
    await page.getByText('9,000.00 HUF').first().waitFor();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await page.locator('[data-total]').textContent(), 'HUF\u00a09,000.00');
    const letter = await until('the tickets are sent', async () => (await letters(demo, who)).find((mail) => mail.to === who));
    assert.match(letter.text, /HUF\u00a09,000\.00/);
  },

  'two dates at the same time of a day whose clocks go back can be told apart': async () => {
    const page = await visitor(PHONE);
    const { event } = await house(demo, { starts: ['2099-10-25T00:30:00Z', '2099-10-25T01:30:00Z'] });
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator('.when').nth(1).waitFor();
    assert.deepEqual(await page.locator('.when').allTextContents(), ['Sunday, 2:30 GMT+2', 'Sunday, 2:30 GMT+1']);
  },
});
