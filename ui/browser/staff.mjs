//! Staff at work: signing in, the house and what is off sale, orders and refunds, the cluster.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { openSetting } from './clerk.mjs';
import { api, linkTo, showtimeLike, signIn, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { alone, barriers, DESK, fillIn, live, openList, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** Somebody of staff: the demo's clerk. */
export async function clerk(demo, path, options = DESK) {
  const page = await visitor(onAnotherDay(options));
  await signIn(demo, page);
  await page.goto(demo.url + path);
  return page;
}
/** Chooses a seat in the list, in whichever section it is. */
async function seatIn(page, name) {
  const sections = page.locator('#section');
  const seat = page.getByRole('gridcell', { name }).first();
  await page.getByRole('gridcell').first().waitFor();
  // The list is shown before it knows which seats are taken.
  await until('the seat is listed', async () => {
    for (const value of await sections.locator('option').evaluateAll((all) => all.map(({ value }) => value))) {
      if (await seat.count()) break;
      await sections.selectOption(value);
    }
    return seat.count();
  }, 30_000);
  await seat.click();
}

/** A sale through the interface, for what comes after one. */
export async function sold(demo, showtime, quantity, buyer) {
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity } });
  return api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', kind: 'cash' }, ...(buyer ? { buyer } : {}) });
}
export const good = (page) => assert.deepEqual(page.complaints, []);

export const staff = (demo) => ({
  'staff: whoever comes to their pages signs in first, works for one house at a time, and signs out': async () => {
    const page = await visitor(DESK);
    await page.goto(`${demo.url}/admin/orders`);
    await page.waitForURL(/\/account\?next=%2Fadmin%2Forders/);
    await page.getByLabel('E-mail').first().fill(demo.clerk.email);
    await page.getByLabel('Password').fill(demo.clerk.password);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Orders', level: 1 }).waitFor();
    await page.getByRole('link', { name: 'Today', exact: true }).click();
    await page.locator('.ticket').first().waitFor();
    const house = page.getByLabel('Organisation', { exact: true });
    const [first, second] = await house.locator('option:enabled').allTextContents();
    // Choosing a house loads the page again.
    const workFor = (name) => Promise.all([page.waitForEvent('load'), house.selectOption(name)]);
    await workFor(second);
    await openSetting(page, 'Branding');
    await page.getByLabel('Name', { exact: true }).waitFor();
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), second);
    assert.deepEqual(await barriers(page), []);
    await workFor(first);
    await page.locator('.ticket').first().waitFor();
    assert.equal(await page.evaluate(() => JSON.stringify([document.cookie, localStorage, sessionStorage]).includes('usk_')), false);
    const lists = [];
    for (const name of ['orders', 'customers']) {
      const [response] = await Promise.all([page.waitForResponse(`**/api/v1/${name}?*`), page.goto(`${demo.url}/admin/${name}`)]);
      await response.finished();
      lists.push(response.url());
    }
    await page.goto(`${demo.url}/admin/customers?q=UNSAVED`);
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.goto(`${demo.url}/admin/vouchers/new`);
    await page.getByLabel(/^Code/).fill('UNSAVED');
    await page.waitForFunction(() => JSON.stringify(sessionStorage).includes('UNSAVED'));
    await page.goto(`${demo.url}/admin`);
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.waitForURL(/\/account\?next=%2Fadmin$/);
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /UNSAVED|@/);
    for (const url of lists) {
      const isCached = await page.evaluate((url) => fetch(url, { cache: 'only-if-cached', mode: 'same-origin' }).then(({ ok }) => ok, () => false), url);
      assert.equal(isCached, false, `${url} is not in the browser's cache`);
    }
    await page.goto(`${demo.url}/admin/orders`);
    await page.waitForURL(/\/account\?next=%2Fadmin%2Forders$/);
    good(page);
  },

  'staff: who was invited follows the link, works, and signs in again by password': async () => {
    const { items } = await api(demo, 'GET', '/api/v1/organizations?limit=1');
    const [email, password] = [`grace${Date.now()}@example.org`, 'correct horse battery'];
    await api(demo, 'POST', `/api/v1/organizations/${items[0].id}/invitations`, { email, role: 'owner' });
    const link = await linkTo(demo, email);
    const page = await visitor(PHONE);
    await page.goto(demo.url + link);
    await page.getByLabel('Name').fill('Grace Hopper');
    await page.getByLabel('New password').fill(password);
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('heading', { name: 'Today', level: 1 }).waitFor();
    assert.equal(await page.evaluate(() => document.cookie), '', 'no script sees the session');
    await page.locator('.ticket').first().waitFor();
    await page.getByRole('link', { name: 'Orders', exact: true }).click();
    await page.getByRole('heading', { name: 'Orders', level: 1 }).waitFor();
    await page.getByRole('button', { name: 'More', exact: true }).click();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Sign out' }).click();
    // The page that one leaves has a field of this name too.
    await page.waitForURL(/\/account\?next=/);
    await page.getByLabel('E-mail').first().fill(email);
    await page.getByLabel('Password').fill('another password');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('heading', { name: 'Incorrect e-mail or password' }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.waitForURL(`${demo.url}/admin/orders`);
    await page.getByRole('heading', { name: 'Orders', level: 1 }).waitFor();
    await page.goto(demo.url + link);
    await page.getByLabel('New password').fill(password);
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('heading', { name: 'This link has expired' }).waitFor();
    good(page);
  },

  'staff: a house gets its own colour, mark and terms, and its guests see them': alone(async () => {
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer');
    const organization = (await api(demo, 'GET', `/api/v1/events/${event}`)).organization;
    const before = await api(demo, 'GET', `/api/v1/organizations/${organization}`);
    const page = await clerk(demo, '/admin/looks');
    await page.getByLabel('Name', { exact: true }).waitFor();
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), before.name);
    const own = page.getByRole('checkbox');
    await own.setChecked(true);
    // A yellow that nobody could read white words on.
    await page.locator('input[type=color]').fill('#ffe066');
    const mark = await page.evaluate(() => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 240, height: 80 });
      const paint = canvas.getContext('2d');
      paint.fillStyle = '#b3202e';
      paint.fillRect(0, 0, 240, 80);
      return canvas.toDataURL('image/png').split(',')[1];
    });
    for (const [nth, name] of ['mark', 'poster'].entries()) {
      await page.locator('input[type=file]').nth(nth).setInputFiles({ name: `${name}.png`, mimeType: 'image/png', buffer: Buffer.from(mark, 'base64') });
      await page.locator('.mark').nth(nth).waitFor();
    }
    // Pointed at, and set by keys.
    await page.locator('[data-focus] .whole').click({ position: { x: 1, y: 1 } });
    await page.locator('[data-focus^="0% "]').waitFor();
    await page.getByLabel('From left to right').fill('100');
    await page.locator('[data-focus^="100% "]').waitFor();
    await page.getByLabel('Terms').fill('Doors close when the bell has rung three times.');
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByRole('status').filter({ hasText: /./ }).first().waitFor();
    good(page);

    const guest = await visitor(PHONE);
    await guest.goto(`${demo.url}/s/${id}`);
    await live(guest);
    assert.deepEqual(await barriers(guest), [], 'its colour is read on it');
    await guest.getByRole('link', { name: 'All dates' }).click();
    await guest.locator('.top .brand img').waitFor();
    assert.deepEqual(await barriers(guest), [], 'its colour is read on it, and beside it');
    await guest.getByRole('link', { name: 'Terms' }).click();
    await guest.getByText('the bell has rung three times').waitFor();
    // Its mark leads to its own programme.
    await guest.locator('.top .brand').click();
    await guest.locator('.hero .poster').waitFor();
    assert.match(guest.url(), /organization=org_/);
    assert.match(await guest.locator('.hero .poster').evaluate((poster) => getComputedStyle(poster).objectPosition), /^100% /);
    assert.deepEqual(await barriers(guest), []);
    assert.match(await (await fetch(guest.url())).text(), /og:image" content="[^"]+\.jpg/);
    good(guest);

    // The other scenarios know the house as it was.
    const logo = before.logo ? { image: before.logo.image, alt: before.logo.alt } : null;
    const now = await fetch(`${demo.url}/api/v1/organizations/${organization}`);
    await api(demo, 'PATCH', `/api/v1/organizations/${organization}`, { accent: before.accent ?? null, logo, poster: null, texts: before.texts ?? {} }, { more: { 'if-match': now.headers.get('etag') } });
  }),

  'staff: what one may not do is said plainly, and whoever works nowhere is told so': async () => {
    const { items } = await api(demo, 'GET', '/api/v1/organizations?limit=1');
    const people = [['scanner', '/admin/orders', 'Your role doesn’t include this page'], [undefined, '/admin', 'Sign in']];
    for (const [role, path, told] of people) {
      const who = { email: `${role ?? 'buyer'}${Date.now()}@example.org`, password: 'correct horse battery' };
      if (role) await api(demo, 'POST', `/api/v1/organizations/${items[0].id}/invitations`, { email: who.email, role });
      else await api(demo, 'POST', '/api/v1/account/links', { email: who.email });
      const token = (await linkTo(demo, who.email)).split('#')[1];
      const body = JSON.stringify({ token, name: 'Grace Hopper', password: who.password });
      assert.equal((await fetch(`${demo.url}/api/v1/account/links/follow`, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).status, 200);
      const page = await visitor(onAnotherDay(PHONE));
      await signIn(demo, page, who);
      await page.goto(demo.url + path);
      await page.getByRole('heading', { name: told }).waitFor();
      assert.deepEqual(await barriers(page), []);
      good(page);
    }
  },

  'staff: places are taken off sale and given back, which a buyer sees at once': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await clerk(demo, `/admin/house/${id}`);
    await live(page);
    const buyer = await visitor(PHONE);
    await buyer.goto(`${demo.url}/s/${id}`);
    await live(buyer);
    await openList(buyer);
    const grid = page.getByRole('grid');
    for (let i = 0; i < 2; i++) await grid.getByRole('gridcell', { name: /available/, selected: false }).first().click();
    await page.getByLabel('Reason').fill('Camera');
    await page.getByRole('button', { name: 'Block 2 places' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Block 2 places' }).click();
    await page.getByText('2 places are now off sale.').waitFor();
    await page.locator('[data-block]').getByText('Camera').waitFor();
    await until('counts', async () => (await page.locator('td[data-count=blocked]').textContent()) === '2');
    await buyer.getByRole('gridcell', { name: /not on sale/ }).nth(1).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Release', exact: true }).click();
    await page.getByRole('dialog').getByText('2 places go back on sale').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByRole('button', { name: 'Release' }).click();
    await until('counts', async () => (await page.locator('td[data-count=blocked]').textContent()) === '0');
    await until('free again', async () => (await buyer.getByRole('gridcell', { name: /not on sale/ }).count()) === 0);
    good(page);
  },

  'staff: standing places are taken off sale and given back': async () => {
    const { venue } = await showtimeLike(demo, 'Theater am Ufer');
    const areas = [{ area_id: 'GA', name: 'Floor', capacity: 300, category: 'All', shape: 'rectangle' }];
    const body = { name: 'Floor', size: { width: 200, height: 100 }, categories: [{ name: 'All', color: '#112233' }], zones: [{ name: 'Floor', zone_id: 'F', rows: [], areas }] };
    const plan = await api(demo, 'POST', `/api/v1/venues/${venue}/plans`, body);
    const price = { id: 'all', name: 'Everywhere', price: { amount: 2_000, currency: 'EUR' }, categories: ['All'] };
    const { id } = await showtimeLike(demo, 'Theater am Ufer', { plan: plan.id, price_tiers: [price] });
    const page = await clerk(demo, `/admin/house/${id}`);
    const field = page.getByRole('spinbutton').first();
    await field.fill('7');
    await page.getByLabel('Reason').fill('Sound desk');
    await page.getByRole('button', { name: 'Block 7 places' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Block 7 places' }).click();
    await page.locator('[data-block]').getByText(/^7 × \w/).waitFor();
    await until('counts', async () => (await page.locator('td[data-count=blocked]').textContent()) === '7');
    await page.getByRole('button', { name: 'Release', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Release' }).click();
    await until('counts', async () => (await page.locator('td[data-count=blocked]').textContent()) === '0');
    good(page);
  },

  'staff: a refund that a colleague has just made is not paid out again, and leaves no choice behind': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const order = await sold(demo, id, 2, { name: 'Grace Hopper', email: 'grace@example.org' });
    const page = await clerk(demo, `/admin/order/${order.id}`);
    const dialog = page.getByRole('dialog');
    const keepFees = dialog.getByRole('checkbox', { name: /fees/ });
    await page.getByRole('checkbox', { name: order.tickets[0].label }).check();
    await page.getByRole('button', { name: 'Refund 1 ticket' }).click();
    await keepFees.check();
    await dialog.getByRole('button', { name: 'Refund 1 ticket' }).click({ trial: true });
    await api(demo, 'POST', `/api/v1/orders/${order.id}/refunds`, { tickets: [order.tickets[0].id] });
    await dialog.getByRole('button', { name: 'Refund 1 ticket' }).click();
    await page.locator('h1[data-state=partly_refunded]').waitFor();
    await page.locator('[data-refused]').waitFor();
    assert.equal(await dialog.count(), 0);
    await page.getByRole('checkbox', { name: order.tickets[1].label }).check();
    await page.getByRole('button', { name: /^Refund \d ticket/ }).click();
    assert.equal(await keepFees.isChecked(), false);
  },

  'staff: whose a seat is, by a link to the order': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const order = await sold(demo, id, 1, { name: 'Grace Hopper', email: 'grace@example.org' });
    const page = await clerk(demo, `/admin/house/${id}`);
    await live(page);
    await seatIn(page, /, sold/);
    await page.getByRole('link', { name: 'Grace Hopper' }).click();
    await page.locator('h1[data-state=paid]').waitFor();
    assert.ok(page.url().endsWith(`/admin/order/${order.id}`));
    good(page);
  },

  'staff: a seat in somebody’s cart is taken back, and they are told': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const buyer = await visitor(PHONE);
    await buyer.goto(`${demo.url}/s/${id}`);
    await takeBest(buyer);
    await fillIn(buyer);
    const page = await clerk(demo, `/admin/house/${id}`);
    await live(page);
    await seatIn(page, /in someone’s basket/);
    await page.getByText(/^In somebody’s basket until \d+:\d\d/).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'End hold' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'End hold' }).click();
    await page.getByText('The places are back on sale.').waitFor();
    await until('free again', async () => (await page.getByRole('gridcell', { name: /in someone’s basket/ }).count()) === 0);
    await buyer.getByRole('button', { name: /^Pay/ }).tap();
    await buyer.getByRole('heading', { name: 'Your seats have been released' }).waitFor();
    good(page);
  },

  'staff: an order is found by its buyer, and a ticket given back for the sum that was named': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const name = `Emmy ${id.slice(-6)}`;
    const order = await sold(demo, id, 2, { name, email: 'emmy@example.org' });
    const page = await clerk(demo, '/admin/orders');
    await page.getByRole('searchbox').fill(name);
    await page.keyboard.press('Enter');
    await until('one order', async () => (await page.locator('tr[data-order]').count()) === 1);
    assert.deepEqual(await barriers(page), []);
    await page.locator(`tr[data-order=${order.id}] a`).click();
    await page.getByRole('checkbox', { name: order.tickets[0].label }).check();
    await page.getByRole('button', { name: 'Refund 1 ticket' }).click();
    const named = (await page.locator('[data-preview]').textContent()).replace(/[^\d.]/g, '');
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByRole('button', { name: 'Refund 1 ticket' }).click();
    await page.locator('h1[data-state=partly_refunded]').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByRole('button', { name: /^Pay out/ }).click();
    await page.getByText('The refund has been paid out.').waitFor();
    const [refund] = (await api(demo, 'GET', `/api/v1/orders/${order.id}?consistency=linearizable`)).refunds;
    assert.deepEqual([refund.state, refund.amount.amount], ['done', Math.round(Number(named) * 100)]);
    await page.getByRole('button', { name: 'Cancel order' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel order' }).click();
    await page.locator('h1[data-state=refunded]').waitFor();
    good(page);
  },

  'staff: a note is written, found and taken away as a table': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const order = await sold(demo, id, 1, { name: 'Lise', email: 'lise@example.org' });
    const page = await clerk(demo, `/admin/order/${order.id}`);
    await page.getByText('Change customer or note').click();
    await page.getByLabel('Name').fill('Lise Meitner');
    await page.getByLabel('Note, for staff only').fill(`wheelchair at the door ${id}`);
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('heading', { name: 'Lise Meitner' }).waitFor();
    await page.getByText('Saved').waitFor();
    await page.getByRole('link', { name: 'Orders', exact: true }).click();
    await page.getByText('More filters').click();
    await page.getByLabel('Note, for staff only').fill(id);
    await page.keyboard.press('Enter');
    await until('one order', async () => (await page.locator('tr[data-order]').count()) === 1);
    assert.deepEqual(await barriers(page), []);
    const table = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export orders' }).click();
    const lines = readFileSync(await (await table).path(), 'utf8').split('\r\n');
    assert.deepEqual([lines.length, lines[0].startsWith('\ufeffOrder,'), lines[1].includes('Lise Meitner')], [3, true, true]);
    const tickets = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export tickets' }).click();
    assert.ok(readFileSync(await (await tickets).path(), 'utf8').startsWith('\ufeffOrder,Ticket,'));
    good(page);
  },

  'staff: everybody gets their money back for a cancelled date, at one word': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const orders = [await sold(demo, id, 2), await sold(demo, id, 1)];
    await api(demo, 'PATCH', `/api/v1/showtimes/${id}`, { state: 'cancelled', reason: 'The lead is ill' });
    const page = await clerk(demo, `/admin/house/${id}`);
    await page.getByRole('button', { name: 'Refund everybody' }).click();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByLabel('Reason').fill('The lead is ill');
    await page.getByRole('dialog').getByRole('button', { name: 'Refund everybody' }).click();
    await page.getByText('The tickets of all 2 orders have been cancelled.').waitFor({ timeout: 30_000 });
    assert.deepEqual(await barriers(page), []);
    const states = await Promise.all(orders.map(async (of) => (await api(demo, 'GET', `/api/v1/orders/${of.id}`)).state));
    assert.deepEqual(states, ['refunded', 'refunded']);
    await page.getByRole('link', { name: '2 refunds are waiting to be paid out' }).click();
    await page.locator(`tr[data-order=${orders[0].id}]`).getByText('To be paid out').waitFor();
    good(page);
  },

  'staff: money that could not be sent back is seen to on the day’s page': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const buyer = await visitor(PHONE);
    await buyer.goto(`${demo.url}/s/${id}`);
    await takeBest(buyer);
    await fillIn(buyer);
    await buyer.getByRole('button', { name: /^Pay/ }).tap();
    // Refunds to this card fail.
    await pay(buyer, '4000 0000 0000 5126');
    await state(buyer, 'paid');
    const order = /ord_\w+/.exec(buyer.url())[0];
    const page = await clerk(demo, '/admin');
    await api(demo, 'POST', `/api/v1/orders/${order}/cancel`, { reason: 'ill' });
    const task = page.locator('[data-task]').filter({ has: page.locator(`a[href="/admin/order/${order}"]`) });
    await task.waitFor({ timeout: 30_000 });
    assert.deepEqual(await barriers(page), []);
    const [retried] = await Promise.all([page.waitForResponse('**/tasks/*/retry'), task.getByRole('button', { name: 'Try again' }).click()]);
    assert.ok(retried.ok());
    // The task leaves the list, unless the refund fails again before the page has looked.
    const failedAgain = async () => (await api(demo, 'GET', '/api/v1/tasks?state=trouble')).items.some((one) => one.order === order);
    await until('the refund is tried again', async () => !(await task.count()) || failedAgain(), 30_000);
    await task.waitFor({ timeout: 30_000 });
    await task.getByRole('button', { name: 'It went through' }).click();
    const sure = page.getByRole('dialog');
    await sure.getByLabel(/^Note/).fill('sent by bank transfer');
    assert.deepEqual(await barriers(page), []);
    await sure.getByRole('button', { name: 'It went through' }).click();
    await task.waitFor({ state: 'detached' });
    assert.equal((await api(demo, 'GET', `/api/v1/orders/${order}`)).state, 'refunded');
    good(page);
  },

  'staff: a ticket moves to a seat on the map, and whoever had that seat gets the old one': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const [ada, ben] = [await sold(demo, id, 1, { name: 'Ada' }), await sold(demo, id, 1, { name: 'Ben' })];
    const page = await clerk(demo, `/admin/order/${ada.id}`);
    await page.getByRole('checkbox', { name: ada.tickets[0].label }).check();
    await page.getByRole('button', { name: 'Move to other seats' }).click();
    const { row, number } = ben.tickets[0].seat;
    await seatIn(page, new RegExp(`^Row ${row}, Seat ${number},.* sold`));
    await until('two move', async () => (await page.locator('[data-steps] li').count()) === 2);
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Move 2 tickets' }).click();
    await page.getByRole('dialog').getByText('The price stays the same').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByRole('button', { name: 'Move 2 tickets' }).click();
    await page.getByText('Moved.').waitFor();
    const now = await Promise.all([ada, ben].map((of) => api(demo, 'GET', `/api/v1/orders/${of.id}`)));
    assert.deepEqual(now.map((of) => of.tickets[0].label), [ben.tickets[0].label, ada.tickets[0].label]);
    good(page);
  },

  'staff: every page is without barriers': onThreeNodes(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const order = await sold(demo, id, 2);
    const page = await clerk(demo, '/admin', SMALL_PHONE);
    for (const [path, ready] of [['', '.ticket'], [`/house/${id}`, '[role=grid]'], [`/waitlist/${id}`, 'fieldset'], [`/sale/${id}`, '[data-cell]'], ['/orders', 'tr[data-order]'], [`/order/${order.id}`, 'h1[data-state]'], ['/bank', '.empty, [data-credit]'], ['/bank/settings', 'form'], ['/door', 'main li a'], [`/door/${id}`, '.verdict'], ['/health', '[data-node]'], ['/nothing', 'h1']]) {
      await page.goto(`${demo.url}/admin${path}`);
      await page.locator(ready).first().waitFor();
      await checkAllViews(page, `/admin${path}`);
    }
    good(page);
  }),

  'staff: leadership moves after a question, and the page tells it': onThreeNodes(alone(async () => {
    const page = await clerk(demo, '/admin/health');
    await page.getByText('Technical details').click();
    await page.locator('[data-member]').first().waitFor();
    const before = await page.locator('[data-role=leader]').getAttribute('data-node');
    const next = page.locator('[data-node]:not([data-role=leader])').first();
    const id = await next.getAttribute('data-node');
    await next.getByRole('button', { name: 'Make leader' }).click();
    await page.getByRole('dialog').getByText('nothing is lost').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('dialog').getByRole('button', { name: 'Make leader' }).click();
    await page.locator(`[data-node="${id}"][data-role=leader]`).waitFor();
    await page.locator('.changes li').filter({ hasText: 'is now the leader' }).first().waitFor();
    assert.notEqual(id, before);

    // Out of service: load balancers turn away, another one leads, and it answers whoever asks it all the same.
    const leader = page.locator(`[data-node="${id}"]`);
    const readiness = async () => {
      const { nodes } = await api(demo, 'GET', '/api/v1/cluster');
      return (await fetch(new URL('/readyz', nodes.find((node) => node.id === id).public_url))).status;
    };
    await leader.getByRole('button', { name: 'Take out of service' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Take out of service' }).click();
    await leader.getByText('Out of service', { exact: true }).waitFor();
    await page.locator('.changes li').filter({ hasText: 'was taken out of service' }).first().waitFor();
    await page.locator(`[data-role=leader]:not([data-node="${id}"])`).waitFor();
    await until('load balancers turn away', async () => (await readiness()) === 503);
    assert.deepEqual(await barriers(page), []);
    await leader.getByRole('button', { name: 'Put back into service' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Put back into service' }).click();
    await page.locator('.changes li').filter({ hasText: 'is back in service' }).first().waitFor();
    await until('load balancers come back', async () => (await readiness()) === 200);
    good(page);
  })),
});
