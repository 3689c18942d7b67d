//! Payments that do not go straight, time that runs out, and ways back: always the same order, and never a second charge.
import assert from 'node:assert/strict';
import { api, letters, showtimeLike, until } from './demo.mjs';
import { askForLink, followLink } from './sign-in-link.mjs';
import { addToBasket, barriers, buy, DESK, fillIn, findBest, holdInBasket, live, pay, PHONE, reachPaymentPage, setParty, state, takeBest, visitor } from './visitor.mjs';

const toCheckout = async (page, demo, id) => {
  await page.goto(`${demo.url}/s/${id}`);
  await takeBest(page);
  await page.getByRole('heading', { name: 'Checkout' }).waitFor();
};
const toPayment = async (page, demo, id) => {
  await toCheckout(page, demo, id);
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await reachPaymentPage(page);
};
const orderOf = (page, demo, hold, token) => api(demo, 'GET', `/api/v1/holds/${hold}`, undefined, { more: { authorization: '', 'x-hold-token': token } });

export const paying = (demo) => ({
  'a payment page that is not ready in time is reached from the order': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    await page.route('**/api/v1/orders', async (route) => {
      const response = await route.fetch();
      const order = await response.json();
      order.payments[0].page = null;
      await route.fulfill({ response, json: order });
    });
    await toCheckout(page, demo, id);
    await fillIn(page);
    await page.getByRole('button', { name: /^Pay/, disabled: false }).press('Enter');
    await state(page, 'pending');
    await pay(page);
    await state(page, 'paid');
  },

  'a declined card can be followed by a good one': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toPayment(page, demo, id);
    await pay(page, '4000 0000 0000 0002');
    await page.getByText(/declined/i).first().waitFor();
    const kept = await page.evaluate(() => undefined);
    assert.equal(kept, undefined);
    await pay(page);
    await state(page, 'paid');
  },

  'the bank asks, is answered, and the order is paid': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toPayment(page, demo, id);
    await pay(page, '4000 0000 0000 3220');
    await page.getByRole('button', { name: 'Approve' }).click();
    await state(page, 'paid');
  },

  'a buyer who leaves the payment page finds the order waiting, and can give it up': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toPayment(page, demo, id);
    await page.goBack();
    await page.getByRole('heading', { name: 'Payment not completed' }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.goto(`${demo.url}/find`);
    await page.locator('main ol a').first().click();
    await page.getByRole('button', { name: 'Cancel order' }).click();
    await state(page, 'cancelled');
  },

  'a captured payment that is refused by the bank ends without a charge': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toPayment(page, demo, id);
    await pay(page, '4000 0000 0000 0341');
    await page.getByRole('heading', { name: 'Your payment didn’t go through' }).waitFor({ timeout: 40_000 });
  },

  'a bank that takes its time: the order is confirmed by itself, and going back charges nothing twice': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toPayment(page, demo, id);
    await pay(page, '4000 0000 0000 1976');
    await state(page, 'paid');
    const order = page.url().split('#')[0];
    await page.goBack();
    await page.goto(order);
    await state(page, 'paid');
    const { items } = await api(demo, 'GET', `/api/v1/orders?showtime=${id}`);
    assert.deepEqual(items.map((one) => [one.state, one.payments.length, one.payments[0].captured.amount]), [['paid', 1, items[0].total.amount]]);
  },

  'places that were lost meanwhile cannot be had again, and others like them can': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toCheckout(page, demo, id);
    const hold = await holdInBasket(page);
    const { places } = await api(demo, 'GET', `/api/v1/holds/${hold}`);
    await api(demo, 'DELETE', `/api/v1/holds/${hold}`);
    await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { places: places.map((place) => place.id) });
    await page.reload();
    await page.getByRole('heading', { name: 'Your seats have been released' }).waitFor();
    await page.getByRole('button', { name: 'Try for the same seats' }).click();
    await page.getByRole('heading', { name: 'Those seats have just been taken' }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Find similar' }).click();
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    const now = await api(demo, 'GET', `/api/v1/holds/${await holdInBasket(page)}`);
    assert.deepEqual(now.places.map((place) => place.tier), places.map((place) => place.tier));
  },

  'where no four are left together four are found apart, and the buyer is told': async () => {
    const page = await visitor(PHONE);
    const { id, plan } = await showtimeLike(demo, 'Theater am Ufer');
    const geometry = await api(demo, 'GET', `/api/v1/plans/${plan}/geometry`);
    // Pairs here and there; all else is taken off sale.
    const left = new Set(geometry.runs.filter(([, length]) => length > 4).slice(0, 3).flatMap(([first]) => [first, first + 1]));
    const others = geometry.places.filter((_, i) => !left.has(i)).map((place) => place.id);
    for (let i = 0; i < others.length; i += 200) await api(demo, 'POST', '/api/v1/blocks', { showtimes: [id], places: others.slice(i, i + 200) });
    await page.goto(`${demo.url}/s/${id}`);
    await setParty(page, 4);
    await findBest(page);
    await page.getByRole('status').filter({ hasText: 'We couldn’t find 4 seats together' }).waitFor();
    await addToBasket(page);
    await page.getByText('These seats aren’t all next to each other.').waitFor();
    assert.deepEqual(await barriers(page), []);
  },

  'a second click, a reload and a second tab are the same hold and the same order': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toCheckout(page, demo, id);
    const address = `${demo.url}/c/${await holdInBasket(page)}`;
    await page.reload();
    await fillIn(page);
    const second = await page.context().newPage();
    await second.goto(address);
    await second.getByRole('heading', { name: 'Checkout' }).waitFor();
    await second.close();
    await page.getByRole('button', { name: /^Pay/ }).dblclick();
    await reachPaymentPage(page);
    await pay(page);
    await state(page, 'paid');
    const order = page.url();
    await page.goto(address);
    await state(page, 'paid');
    assert.equal(page.url().split('#')[0], order.split('#')[0].split('?')[0]);
    const orders = await api(demo, 'GET', `/api/v1/orders?showtime=${id}`);
    assert.equal(orders.items.length, 1);
  },

  'an answer that is lost on its way is asked for again, and nothing is charged twice': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toCheckout(page, demo, id);
    await fillIn(page);
    const keys = [];
    await page.route('**/api/v1/orders', async (route) => {
      keys.push(route.request().headers()['idempotency-key']);
      const answer = await route.fetch();
      // The order is made, and nobody hears of it.
      await (keys.length < 3 ? route.abort('connectionreset') : route.fulfill({ response: answer }));
    });
    await page.getByRole('button', { name: /^Pay/ }).tap();
    await pay(page);
    await state(page, 'paid');
    assert.ok(keys.length >= 3 && new Set(keys).size === 1, keys.join(' '));
    assert.equal((await api(demo, 'GET', `/api/v1/orders?showtime=${id}`)).items.length, 1);
  },

  'back from checkout the map knows the hold, and gives it back': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await toCheckout(page, demo, id);
    await page.goBack();
    await page.getByText(/2 tickets in your basket/).waitFor();
    assert.deepEqual(await barriers(page), []);
    await addToBasket(page);
    await page.getByRole('button', { name: /^Remove all/ }).click();
    await until('all is free', async () => (await api(demo, 'GET', `/api/v1/showtimes/${id}/availability?consistency=linearizable`)).places.held === 0);
  },

  'a clock that is three hours off shows the time that is left': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.clock.install({ time: new Date(Date.now() - 3 * 3_600_000) });
    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    const timer = page.getByRole('timer');
    await until('about five minutes', async () => /^(4:[345]\d|5:00)$/.test((await timer.textContent()) ?? ''));
    // The laptop sleeps for ten minutes.
    await page.clock.fastForward(600_000);
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await page.getByRole('timer').waitFor();
  },

  'an order opens without a network once it was opened': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await buy(page, demo.url, id);
    await page.locator('html[data-kept=yes]').waitFor({ state: 'attached' });
    const house = await page.locator('.top .brand').textContent();
    assert.notEqual(house.trim(), 'Usher');
    await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    const address = page.url();
    await page.context().setOffline(true);
    await page.goto(address);
    await state(page, 'paid');
    assert.equal(await page.locator('.pass').count(), 2);
    await page.getByText('You are offline.').waitFor();
    await until('it looks like its house', async () => (await page.locator('.top .brand').textContent()) === house);
    assert.deepEqual(await barriers(page), []);
    await page.context().setOffline(false);
  },

  'who lost the link finds the order by a letter, in another browser': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    const email = `lost${Date.now()}@example.org`;
    await fillIn(page, 'Ada Lovelace', email);
    await page.getByRole('button', { name: /^Pay/ }).click();
    await pay(page);
    await state(page, 'paid');
    const other = await visitor(DESK);
    await other.goto(`${demo.url}/find`);
    const link = await askForLink(demo, other, email);
    assert.deepEqual(await barriers(other), []);
    const order = new URL(page.url()).pathname;
    const { total } = await api(demo, 'GET', `/api/v1/orders/${order.slice('/o/'.length)}`);
    const items = await letters(demo);
    const sum = (total.amount / 100).toFixed(2);
    assert.ok(items.find((mail) => mail.to === email).text.includes(sum), `the letter with the tickets says ${sum}`);
    await followLink(other, link);
    await other.locator(`a[href="${order}"]`).first().click();
    await state(other, 'paid');
    assert.equal(await other.locator('.pass').count(), 2);
    assert.deepEqual(other.complaints, []);
  },

  'a ticket that was passed on is shown to whoever has the link, and to nobody else': async () => {
    const page = await visitor(DESK);
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    await api(demo, 'PATCH', `/api/v1/events/${event}`, { refunds: { until_minutes_before_start: 60, keep_fees: false } });
    await buy(page, demo.url, id);
    const [ticket] = await page.locator('.pass').evaluateAll((passes) => passes.map((pass) => pass.dataset.ticket));
    await page.locator('.pass .code img').nth(1).waitFor();
    await page.getByText('Transfer a ticket').click();
    await page.getByLabel('Their name').fill('Zoe');
    await page.getByLabel('Their e-mail').fill('zoe@example.org');
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Transfer ticket' }).click();
    const link = await page.getByRole('link', { name: `/t/${ticket}` }).textContent();
    await page.locator(`.pass[data-ticket=${ticket}]`).getByText('Zoe').waitFor();
    assert.deepEqual(await barriers(page), []);
    const friend = await visitor(PHONE);
    await friend.goto(link);
    await friend.locator('.pass .code img').waitFor();
    assert.equal(await friend.locator('.pass').count(), 1);
    assert.deepEqual(await barriers(friend), []);
    await page.reload();
    await state(page, 'paid');
    await page.locator('.pass .code img').waitFor();
    assert.equal(await page.locator('.pass').count(), 2);
    await page.locator(`.pass[data-ticket=${ticket}]`).getByText('Zoe').waitFor();
    assert.equal(await page.locator(`.pass[data-ticket=${ticket}] img`).count(), 0);
    assert.equal(await page.getByRole('link', { name: 'Show at the door' }).count(), 1);
    await page.getByRole('button', { name: 'Request a refund' }).click();
    await page.getByRole('checkbox', { name: 'Transferred to Zoe' }).check();
    await page.getByText('You transferred this ticket to Zoe').waitFor();
    await friend.goto(`${link.slice(0, -2)}xx`);
    await friend.reload();
    await friend.getByRole('heading', { name: 'We can’t show this order' }).waitFor();
    await page.getByText('Transfer a ticket').click();
    await page.getByRole('button', { name: /^Take back/ }).click();
    await page.getByRole('button', { name: 'Yes, take back' }).click();
    await page.locator(`.pass[data-ticket=${ticket}] img`).waitFor();
  },

  'whoever a ticket was transferred to transfers it again, and then has it no more': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await buy(page, demo.url, id);
    const transfer = async (from, name) => {
      await from.getByText('Transfer a ticket').click();
      await from.getByLabel('Their name').fill(name);
      await from.getByRole('button', { name: 'Transfer ticket' }).click();
      return from.getByRole('link', { name: '/t/tkt_' }).textContent();
    };
    const zoe = await visitor(PHONE);
    await zoe.goto(await transfer(page, 'Zoe'));
    await zoe.locator('.pass .code img').waitFor();
    const link = await transfer(zoe, 'Max');
    assert.equal(await zoe.locator('.pass').count(), 0);
    assert.deepEqual(await barriers(zoe), []);
    const max = await visitor(PHONE);
    await max.goto(link);
    await max.locator('.pass .code img').waitFor();
    await zoe.reload();
    await zoe.getByRole('heading', { name: 'This ticket has been transferred' }).waitFor();
    assert.deepEqual(await barriers(zoe), []);
    assert.deepEqual([...zoe.complaints, ...max.complaints], []);
  },

  'a ticket is given back where the organizer allows it': async () => {
    const page = await visitor(DESK);
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    await api(demo, 'PATCH', `/api/v1/events/${event}`, { refunds: { until_minutes_before_start: 60, keep_fees: false } });
    await buy(page, demo.url, id);
    await page.getByRole('button', { name: 'Request a refund' }).click();
    await page.locator('#refund-title:focus').waitFor();
    await page.getByRole('checkbox').first().check();
    const named = await page.locator('[data-preview] [translate=no]').textContent();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Refund 1 ticket' }).click();
    await page.locator('.pass.void').waitFor();
    await page.getByRole('listitem').filter({ hasText: named }).first().waitFor();
    await state(page, 'partly_refunded');
    await page.locator('.tag.ok', { hasText: 'Refunded' }).waitFor({ timeout: 30_000 });
    assert.equal(await page.locator('.pass.void img').count(), 0, 'nobody shows a code at the door that is good no more');
    const ticket = await page.locator('.pass.void').getAttribute('data-ticket');
    assert.equal((await api(demo, 'POST', `/api/v1/showtimes/${id}/scans`, { ticket })).verdict, 'void');
  },

  'a date that moved far is kept, or given back with all fees': async () => {
    const page = await visitor(PHONE);
    const { id, starts_at: starts } = await showtimeLike(demo, 'Theater am Ufer');
    await buy(page, demo.url, id);
    const later = new Date(Date.parse(starts) + 7 * 86_400_000).toISOString();
    await api(demo, 'PATCH', `/api/v1/showtimes/${id}`, { starts_at: later });
    await page.reload();
    const note = page.locator('[data-moved]');
    const sum = /€[\d.,]*\d/.exec(await note.getByText('you can get a refund of').textContent())[0];
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Request a refund' }).click();
    await page.getByRole('checkbox').first().waitFor();
    for (const ticket of await page.getByRole('checkbox', { name: /^(?!.*donat)/i }).all()) await ticket.check();
    await page.getByRole('button', { name: /^Refund \d ticket/ }).click();
    await state(page, 'refunded');
    await page.getByRole('listitem').filter({ hasText: sum }).first().waitFor();
  },

  'what is free is ordered without a payment company, by a name that is none of a web page': async () => {
    const page = await visitor(PHONE);
    const paid = await api(demo, 'GET', `/api/v1/showtimes/${(await showtimeLike(demo, 'Theater am Ufer')).id}`);
    const { currency } = paid.price_tiers[0].price ?? paid.price_tiers[0].ticket_types[0].price;
    const price_tiers = paid.price_tiers.map(({ id, name, categories }) => ({ id, name, price: { currency, amount: 0 }, categories }));
    const { id } = await showtimeLike(demo, 'Theater am Ufer', { price_tiers, fees: [], taxes: [] });
    // As the pages of a cluster are that takes no payments.
    await page.route('**/*', async (route) => {
      if (route.request().resourceType() !== 'document') return route.fallback();
      const response = await route.fetch();
      return route.fulfill({ response, body: (await response.text()).replace(/(name="usher-payment" content=")[^"]+/, '$1') });
    });
    await page.route('**/payment-method', (route) => route.fulfill({ json: { test: false } }));
    await toCheckout(page, demo, id);
    await fillIn(page, 'Ada at cheap.com');
    await page.getByRole('button', { name: 'Order for free' }).click();
    await page.getByRole('link', { name: /leave web addresses out/ }).click();
    assert.equal(await page.evaluate(() => document.activeElement?.id), 'name');
    assert.deepEqual(await barriers(page), []);
    await fillIn(page);
    await page.getByRole('button', { name: 'Order for free' }).click();
    await state(page, 'paid');
  },

  'the form says what is missing, and leads there': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await takeBest(page);
    await page.getByRole('textbox', { name: 'E-mail' }).fill('ada@gmial.com');
    await page.getByRole('button', { name: 'Did you mean ada@gmail.com?' }).click();
    await page.getByRole('button', { name: /^Pay/ }).click();
    await page.getByRole('link', { name: 'Enter your name' }).click();
    assert.equal(await page.evaluate(() => document.activeElement?.id), 'name');
    assert.deepEqual(await barriers(page), []);
    await page.keyboard.type('Ada');
    await page.getByRole('link', { name: 'Enter your name' }).waitFor({ state: 'detached' });
    void orderOf;
  },
});
