// The order page, and what the desk writes on an order.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { button, clean, clerk, hold, look, printed, shows } from './clerk.mjs';
import { letters, signIn, until } from './demo.mjs';
import { openWatched, smallHouse } from './small-house.mjs';
import { checkAllViews } from './views.mjs';
import { DESK, fillIn, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

export const orders = (demo) => ({
  'orders: the box office transfers a ticket again after a mistyped address, and an accountant cannot': async () => {
    const { sell, call, member } = await smallHouse(demo, 'Wrong Address');
    const order = await sell(['adult', 'child'], 'cash', { name: 'Robin Ash' });
    const [{ id }] = order.tickets;
    const { token } = await call('POST', `/tickets/${id}/transfer`, { name: 'Kim Lee', email: 'kim@exmaple.org' });
    const page = await clerk(demo, `/admin/order/${order.id}`, await member('box_office'));
    const transfer = button(page.locator('footer'), 'Transfer ticket');
    await page.locator('thead').getByRole('checkbox').check();
    assert.ok(await transfer.isDisabled(), 'one ticket at a time');
    await page
      .locator('[data-ticket]')
      .filter({ hasNotText: 'Transferred to Kim Lee' })
      .getByRole('checkbox')
      .uncheck();
    await transfer.click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('kim@exmaple.org').waitFor();
    await dialog.getByText('The old code stops working').waitFor();
    await dialog.getByLabel('New holder’s name').fill('Kim Leigh');
    await dialog.getByLabel('Their e-mail address').fill('kim@example.org');
    await checkAllViews(page, 'order-transfer');
    await button(dialog, 'Transfer ticket').click();
    const link = await dialog.getByLabel('Link to the ticket').inputValue();
    await checkAllViews(page, 'order-transferred');
    await button(dialog, 'Done').click();
    await page.locator(`[data-ticket="${id}"]`).getByText('Transferred to Kim Leigh').waitFor();
    await checkAllViews(page, 'order-holder');
    assert.deepEqual(page.complaints, []);
    assert.equal((await call('GET', `/tickets/${id}`)).holder.email, 'kim@example.org');

    const holder = await visitor(PHONE);
    await holder.goto(link);
    await holder.getByRole('img', { name: /^Code for the door/ }).waitFor();
    const stranger = await visitor(PHONE);
    await stranger.goto(`${demo.url}/t/${id}#${token}`);
    await stranger.getByText('This ticket has been transferred').waitFor();

    const accountant = await clerk(demo, `/admin/order/${order.id}`, await member('accountant'));
    await accountant.getByText('Transferred to Kim Leigh').waitFor();
    assert.equal(await button(accountant, 'Transfer ticket').count(), 0);
  },

  'orders: Back from an order returns to the same place, also after "Show more"': async () => {
    const { sell, owner } = await smallHouse(demo, 'Long List');
    for (let nth = 0; nth < 60; nth += 1) await sell(['adult'], 'cash', { name: 'Robin Ash' });
    const page = await visitor(onAnotherDay(PHONE));
    await signIn(demo, page, owner);
    await page.goto(`${demo.url}/admin/orders`);
    await button(page, 'Show more').tap();
    const rows = page.locator('tbody tr');
    const link = rows.nth(52).getByRole('link').first();
    const scrollY = () => page.evaluate(() => Math.round(window.scrollY));
    await link.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    const position = await scrollY();
    await link.tap();
    await page.locator('[data-balance]').waitFor();
    await page.goBack();
    await link.waitFor();
    await until('the list is where it was', async () => (await scrollY()) === position);

    await page.locator('form[role=search] input').first().fill('Robin');
    await button(page, 'Show more').waitFor();
    assert.equal(await rows.count(), 50, 'another search starts with one page');
  },

  'orders: a search goes on past empty pages, and a slow export shows itself and can be cancelled': async () => {
    const { sell, owner } = await smallHouse(demo, 'Slow List');
    await sell(['adult'], 'cash', { name: 'Robin Ash' });
    const newer = await sell(['adult'], 'cash', { name: 'Kim Lee' });
    const page = await visitor(onAnotherDay({ ...PHONE, serviceWorkers: 'block' }));
    await signIn(demo, page, owner);
    let isScanning = true;
    await page.route('**/api/v1/orders?*', (route) =>
      isScanning ? route.fulfill({ json: { items: [], next_cursor: newer.id } }) : route.continue(),
    );
    await page.goto(`${demo.url}/admin/orders?buyer=robin`);
    await page.getByRole('progressbar', { name: 'Searching older orders' }).waitFor();
    isScanning = false;
    await page.locator('tbody').getByText('Robin Ash').waitFor();

    const exports = [];
    await page.route('**/orders.csv?*', (route) => exports.push(route));
    await button(page, 'Export orders (CSV)').tap();
    await button(page, 'Cancel download').tap();
    await page.getByText('Preparing orders.csv').waitFor({ state: 'detached' });
    assert.equal(await page.getByRole('alert').count(), 0);
    await button(page, 'Export orders (CSV)').tap();
    await page.getByText('Preparing orders.csv').waitFor();
    await look(page, 'orders-export');
    const [file] = await Promise.all([page.waitForEvent('download'), exports[1].continue()]);
    assert.match(await readFile(await file.path(), 'utf8'), /Robin Ash/);

    await button(page, 'Export orders (CSV)').tap();
    await page.getByText('Preparing orders.csv').waitFor();
    await page.setViewportSize(PHONE.viewport);
    await page.locator('.thumb').getByRole('link', { name: 'Door' }).tap();
    await page.locator('form[role=search]').waitFor({ state: 'detached' });
    await exports[2].fulfill({ status: 500, json: {} });
    await page.getByText('orders.csv could not be downloaded.').waitFor();
    await look(page, 'orders-export-failed');
    await button(page, 'Dismiss').tap();
    assert.equal(await page.locator('.downloads').innerText(), '');
  },

  'orders: 200 tickets fit on one screen, and refunding an admitted one warns first': async () => {
    const { showtime, call, sell, member } = await smallHouse(demo, 'Tallow Lane');
    const types = [...Array(190).fill('child'), ...Array(10).fill('adult')];
    const order = await sell(types, 'invoice', { name: 'Fernhill Primary School', email: 'office@fernhill.example' });
    const url = `${demo.url}/admin/order/${order.id}`;
    const page = await visitor(onAnotherDay({ ...DESK, viewport: { width: 1440, height: 900 } }));
    await signIn(demo, page, await member('box_office'));
    const refused = await openWatched(page, url);
    await page.getByRole('cell', { name: '190 × Child' }).waitFor();
    await shows(page.locator('[data-balance] strong'), '€4,250.00');
    await page.getByText('not sent: no mail server').first().waitFor();
    await button(page, 'Issue invoice').waitFor();
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 900);
    await look(page, 'order-school');

    const phone = await visitor(PHONE);
    const link = async () =>
      (await letters(demo, order.buyer.email))
        .map(({ text }) => text)
        .join('\n')
        .match(`/o/${order.id}#[\\w.-]+`);
    await phone.goto(demo.url + (await until('the tickets are sent', link))[0]);
    await phone.getByText('Show all 200 tickets').waitFor();
    assert.ok((await button(phone, 'Tickets as PDF').boundingBox()).y < 1_000);
    await look(phone, 'order-school-customer');
    await phone.close();

    const dialog = page.getByRole('dialog');
    await call('POST', `/showtimes/${showtime}/scans`, { ticket: order.tickets[0].id });
    await page.getByLabel('Select all tickets').check();
    await button(page, 'Cancel 200 tickets').click();
    await dialog.getByText('1 ticket has already been used to get in.').waitFor();
    await look(page, 'order-refund');
    await button(dialog, 'Go back').click();
    await page.getByText('1 of 190 admitted').waitFor();
    await button(page, 'House, 2 rows').click();
    await button(page, 'House, row 1').click();
    await page
      .locator('[data-ticket]', { hasText: /Child\s+Admitted \d/ })
      .getByRole('checkbox')
      .uncheck();
    await button(page, 'Cancel 199 tickets').click();
    await dialog.getByText('will still have €20.00 to pay').waitFor();
    assert.equal(await dialog.getByRole('alert').count(), 0);
    await button(dialog, 'Cancel 199 tickets').click();
    await shows(page.locator('[data-balance] strong'), '€20.00');

    await signIn(demo, page, await member('accountant'));
    await page.reload();
    await page.getByText('No invoice yet.').waitFor();
    assert.equal(await button(page.locator('main'), /Cancel|Issue|Send|Move/).count(), 0);
    assert.deepEqual([refused, page.complaints], [[], []]);
  },

  'orders: after the performance, a refund promises no sale and the prices page says why it is empty': async () => {
    const { owner, showtime, call, sell } = await smallHouse(demo, 'Last Season');
    const order = await sell(['adult', 'adult'], 'cash', { name: 'Robin Ash' });
    const { event } = await call('PATCH', `/showtimes/${showtime}`, { starts_at: new Date().toISOString() });
    const page = await visitor(onAnotherDay(PHONE));
    await signIn(demo, page, owner);
    await page.goto(`${demo.url}/admin/order/${order.id}`);
    await page.getByLabel('Select all tickets').check();
    await button(page, /^Refund 2 tickets/).click();
    await page.getByRole('dialog').getByText('They will no longer be valid: ').waitFor();
    await page.goto(`${demo.url}/admin/prices/${event}`);
    await page.getByRole('heading', { name: 'No performances to come' }).waitFor();
  },

  'orders: a failed refund is still owed, and is paid out another way': async () => {
    const { owner, showtime, call } = await smallHouse(demo, 'Lantern Court');
    const customer = await visitor(PHONE);
    await customer.goto(`${demo.url}/s/${showtime}`);
    await takeBest(customer);
    await fillIn(customer);
    await button(customer, /^Pay/).click();
    // Refunds to this card fail.
    await pay(customer, '4000 0000 0000 5126');
    await state(customer, 'paid');
    await call('POST', `/orders/${/ord_\w+/.exec(customer.url())[0]}/cancel`, { reason: '' });
    const troubles = async () => (await call('GET', '/tasks?state=trouble')).items.length;
    await until('the refund fails', troubles, 30_000);
    await customer.reload();
    await customer.getByRole('heading', { name: 'We still owe you a refund' }).waitFor();

    const page = await clerk(demo, '/admin', owner);
    await page.getByText('The card has expired or been cancelled').waitFor();
    await page.getByRole('link', { name: 'Pay out another way' }).click();
    await page.locator('[data-balance]', { hasText: /€90.00\s+owed/ }).waitFor();
    await look(page, 'order-failed-refund');
    await button(page, 'Pay out €90.00').click();
    await page.getByText('nothing to pay').waitFor();
    assert.equal(await troubles(), 0);
  },

  'orders: the desk asks why tickets are free, keeps a reservation’s note, and remembers its last sale': async () => {
    const { owner, showtime, call } = await smallHouse(demo, 'Wick Street');
    const held = await call('POST', `/showtimes/${showtime}/holds`, { places: ['r1s0'] });
    await call('POST', '/reservations', {
      hold: held.id,
      name: 'Maud Ellis',
      note: 'Hard of hearing',
      minutes_before: 60,
    });
    const page = await clerk(demo, `/admin/sale/${showtime}`, owner);
    await hold(page, 2);
    await page.getByText('Your till isn’t open').waitFor();
    await button(page, 'Free').click();
    await page.getByLabel('Reason for free tickets').fill('Press night');
    await page.getByLabel('Name', { exact: true }).fill('Evening Post');
    await look(page, 'desk-free');
    await page.keyboard.press('Enter');
    await printed(page, 0);
    await page.locator('[data-sold] a').click();
    await page.getByText('Complimentary').waitFor();
    await page.locator('.note', { hasText: 'Press night' }).waitFor();
    await look(page, 'order-free');
    await page.goBack();
    await button(page, 'Undo').waitFor();

    await button(page, /Maud Ellis/).click();
    await button(page, 'Sell and print 1 ticket').click();
    assert.equal((await printed(page, 1)).codes.length, 1, 'the remembered sale is not printed again');
    await page.locator('[data-sold]', { hasText: '1 ticket' }).getByRole('link').click();
    await page.getByRole('heading', { name: 'Maud Ellis' }).waitFor();
    await page.locator('.note', { hasText: 'Hard of hearing' }).waitFor();
    await clean(page);
  },
});
