//! The desk: selling, paying out, invoices, gift vouchers and printing. Each scenario has a date or an organization of its own.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { button, clean, clerk, focused, hold, look, nav, printed, shows } from './clerk.mjs';
import { api, houseOf, showtimeLike, until } from './demo.mjs';
import { layoutFlaws } from './flaws.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { DESK, live } from './visitor.mjs';
import { FAMILY_PRICES } from './waitlist.mjs';

const LATER = '2099-05-01T18:00:00Z';

const order = (demo, id) => api(demo, 'GET', `/api/v1/orders/${id}?consistency=linearizable`);
const places = async (demo, id) => (await api(demo, 'GET', `/api/v1/showtimes/${id}/availability?consistency=linearizable`)).places;

/** An organization with one date of 50 tickets at €10. */
async function studio(demo) {
  const { house, owner } = await newHouse(demo, `Studio ${Date.now()}`);
  const [, date] = await eventWithDates(house, 'Open Mic', [LATER]);
  return { house, owner, date };
}

export const desk = (demo) => ({
  'desk: a number and two Enters sell, other seats are a key away, and a lost answer sells once': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await clerk(demo, `/admin/sale/${id}`);
    await live(page);
    await hold(page, 3);
    await clean(page);
    await page.keyboard.press('Enter');
    assert.equal((await printed(page, 0)).codes.length, 3);

    await hold(page, 2);
    const first = await page.locator('.got strong').textContent();
    const other = await page.locator('.other strong').first().textContent();
    assert.notEqual(other, first);
    await page.keyboard.type('+1');
    await page.locator('.got:has(.tag)').getByText(other).waitFor();
    await focused(page, '.given input');
    await page.keyboard.type('k');
    // Once a receipt number is begun, its letters are not shortcuts. The number outlasts a look at another way to pay.
    await focused(page, '.tenders .field input');
    await page.keyboard.type('47C11');
    await button(page, 'Cash').click();
    await button(page, 'Card').click();
    assert.equal(await page.locator('input:focus').inputValue(), '47C11');
    await page.route('**/api/v1/orders', async (route) => {
      await route.fetch();
      await route.fulfill({ status: 500, body: '' });
    }, { times: 1 });
    await page.keyboard.press('Enter');
    await printed(page, 1);
    assert.equal((await order(demo, await page.locator('[data-sold]').getAttribute('data-sold'))).payments[0].kind, 'card');

    // A party that grows keeps its hold, and still sits together.
    await hold(page, 2);
    await page.locator('[data-cell]').first().fill('3');
    await button(page, 'Update tickets').click();
    await button(page, 'Sell and print 3 tickets').waitFor();
    await page.locator('.got').getByText('together', { exact: true }).waitFor();
    await page.keyboard.press('Escape');

    // Seats chosen by hand count in the grid, and Escape releases them.
    await focused(page, '[data-cell]');
    await page.keyboard.type('m');
    await page.getByRole('gridcell', { name: /available/ }).first().click();
    await button(page, 'Find seats').click();
    await button(page, 'Sell and print 1 ticket').waitFor();
    await page.keyboard.press('Escape');
    await until('five are sold and none is held', async () => {
      const { sold, held } = await places(demo, id);
      return sold === 5 && held === 0;
    });
    await clean(page);
  },

  'desk: several dates are sold by keyboard with one payment, and one of them is changed on the way': async () => {
    const { house, owner } = await newHouse(demo, `Studio ${Date.now()}`);
    const [, ...dates] = await eventWithDates(house, 'Open Mic', [1, 2, 3, 4].map((day) => `2099-05-0${day}T18:00:00Z`));
    const fees = [{ name: 'Booking fee', amount: { amount: 200, currency: 'EUR' }, per: 'order' }];
    await Promise.all(dates.map((id) => api(house, 'PATCH', `/api/v1/showtimes/${id}`, { fees })));
    const page = await clerk(demo, `/admin/desk/${dates[0]}`, owner, { ...DESK, viewport: { width: 1280, height: 800 } });
    await hold(page, 2);
    for (const id of dates.slice(1)) {
      // "Other performance" asks whether to keep the sale.
      await page.keyboard.type(id === dates[1] ? 'd' : 'a');
      await page.getByRole('heading', { name: 'In this sale' }).waitFor();
      await page.locator(`[data-date=${id}] a`).press('Enter');
      if (id === dates[1]) await button(page, 'As well: add to this sale').press('Enter');
      await hold(page, 1);
    }
    await page.locator('[data-total]').getByText('€52.00').waitFor();
    await page.locator(`[data-item=${dates[1]}] button`).click();
    await page.locator(`[data-item=${dates[0]}] a`).click();
    await focused(page, '.given input');
    await page.locator('[data-cell]').fill('3');
    await Promise.all([page.waitForRequest((request) => request.method() === 'PATCH'), page.keyboard.press('Enter')]);
    await page.locator('[data-total]').getByText('€52.00').waitFor();
    await focused(page, '.given input');
    const [sell, bar] = await Promise.all([button(page, 'Sell and print 5 tickets'), page.locator('.last')].map((part) => part.boundingBox()));
    assert.ok(sell.y + sell.height <= Math.min(bar.y, 800), 'the button is on the screen');
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/desk-several.png` });
    await clean(page);
    await page.keyboard.press('Enter');
    assert.equal((await printed(page, 0)).codes.length, 5);
    const sold = await order(house, await page.locator('[data-sold]').getAttribute('data-sold'));
    assert.deepEqual([sold.items.length, sold.total.amount, await page.locator('[data-reference]').textContent()], [3, 5_200, sold.booking_reference]);
    assert.deepEqual([(await places(house, dates[1])).held, await page.locator('[data-item]').count()], [0, 0]);

    // So does the tab of another date. An amount off the order counts once, and the bill says so.
    await api(house, 'POST', '/api/v1/vouchers', { code: 'FIVE', discount: { amount: { amount: 500, currency: 'EUR' }, per: 'order' } });
    await focused(page, '[data-cell]');
    await page.getByLabel('Promo code').fill('FIVE');
    const holdWithCode = async () => {
      await page.locator('[data-cell]').fill('1');
      await shows(page.locator('[data-total]'), '…');
      await page.keyboard.press('Enter');
      await focused(page, '.given input');
    };
    await holdWithCode();
    await page.locator('.dates a:not([aria-current])').first().click();
    await button(page, 'As well: add to this sale').click();
    await page.locator(`[data-item=${dates[0]}]`).waitFor();
    await focused(page, '[data-cell]');
    assert.equal(await page.getByLabel('Promo code').inputValue(), 'FIVE');
    await holdWithCode();
    for (const line of [/FIVE counts only once per order\s*€5.00/, /Order fees charged only once\s*.€2.00/, /To pay\s*€17.00/]) await page.getByText(line).waitFor();
  },

  'desk: five ticket types fit a laptop in English and German': async () => {
    const { id, price_tiers: tiers } = await showtimeLike(demo, 'Theater am Ufer');
    const names = ['Vollpreis', 'Ermäßigt', 'Studierende', 'Schwerbehinderte', 'Kinder bis 14'];
    const typesOf = (tier) => names.map((name, n) => ({ id: `${tier.id}-${n}`, name, price: { amount: 4850 - n * 500, currency: 'EUR' } }));
    const price_tiers = tiers.map((tier) => ({ id: tier.id, name: tier.name, categories: tier.categories, ticket_types: typesOf(tier) }));
    await api(demo, 'PATCH', `/api/v1/showtimes/${id}`, { price_tiers });
    const page = await clerk(demo, `/admin/desk/${id}`, undefined, { ...DESK, viewport: { width: 1366, height: 768 } });
    for (const language of ['en', 'de']) {
      await page.evaluate((code) => localStorage.setItem('usher.language', code), language);
      await page.reload();
      await live(page);
      await hold(page, 2);
      if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/desk-laptop-${language}.png` });
      const hidden = await page.locator('.pay :is(button, input), [data-cell], .other').evaluateAll((controls) =>
        controls.filter((control) => {
          const { left, right, top, bottom, width } = control.getBoundingClientRect();
          const isShownAt = (x, y) => (control.closest('label') ?? control).contains(document.elementFromPoint(x, y));
          return width > 1 && !(isShownAt(left + 4, top + 4) && isShownAt(right - 4, bottom - 4));
        }).map((control) => control.ariaLabel ?? control.textContent));
      assert.deepEqual([hidden, await layoutFlaws(page)], [[], []]);
      await page.keyboard.press('Escape');
      await focused(page, '[data-cell]');
    }
  },

  'desk: after a sale with a donation, a laptop still shows the whole payment': async () => {
    const { house, owner, date } = await studio(demo);
    await api(house, 'POST', '/api/v1/funds', { name: 'Seats for the schools of the town and the villages around it' });
    const page = await clerk(demo, `/admin/desk/${date}`, owner, { ...DESK, viewport: { width: 1366, height: 768 } });
    await hold(page, 2);
    await page.locator('[data-add-lines]').click();
    await page.getByRole('dialog').getByLabel(/^Donation/).fill('5');
    await page.keyboard.press('Enter');
    await page.locator('[data-total]').getByText('€25.00').waitFor();
    await button(page, /^Sell/).click();
    await page.locator('[data-sold]').waitFor();
    await focused(page, '[data-cell]');
    await hold(page, 2);
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/desk-after-sale.png` });
    const [warning, next, bar] = await Promise.all(['[data-no-till]', '.pay .next', '.desk > .last'].map((part) => page.locator(part).boundingBox()));
    assert.ok(bar.height < 100, `the bar is ${bar.height} pixels high`);
    assert.ok(warning.y + warning.height <= next.y);
  },

  'desk: a reload keeps the tickets, a donation, the customer and the payment, and nothing stays stored': async () => {
    const { house, owner, date } = await studio(demo);
    await api(house, 'POST', '/api/v1/funds', { name: 'New roof' });
    const customer = await api(house, 'POST', '/api/v1/customers', { name: 'Helga Stein', emails: ['helga@example.org'] });
    const page = await clerk(demo, `/admin/desk/${date}?customer=${customer.id}`, owner);
    await page.locator('.pay').getByText('Helga Stein').waitFor();
    await hold(page, 3);
    await button(page, 'Card').click();
    await page.getByLabel('Terminal receipt number').fill('T-4711');
    await page.locator('[data-add-lines]').click();
    await page.getByRole('dialog').getByLabel('Donation: New roof').fill('5');
    await page.keyboard.press('Enter');
    await page.locator('[data-total]').getByText('€35.00').waitFor();
    assert.equal(await page.getByLabel('Terminal receipt number').inputValue(), 'T-4711');
    await button(page, 'Split payment').click();
    await page.getByLabel('Amount for this part').fill('30');
    await button(page, 'Add').click();
    await page.locator('[data-cell]').first().fill('2');
    await page.keyboard.press('Enter');
    await page.getByText('The parts now add up to more than the total').waitFor();
    await look(page, 'desk-overpaid');
    await button(page, 'Remove: Card').click();
    await button(page, 'Card').click();
    await page.getByLabel('Terminal receipt number').fill('T-4712');
    await page.getByLabel(/^Telephone|^Phone/).fill('0664 123456');
    await page.reload();
    await page.locator('[data-total]').getByText('€25.00').waitFor();
    assert.equal(await page.getByLabel(/^Telephone|^Phone/).inputValue(), '0664 123456');
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /helga|123456/i);

    await nav(page, 'Orders');
    await nav(page, 'Desk');
    await page.getByRole('listitem').filter({ hasText: 'New roof' }).getByText('€5.00').waitFor();
    await page.locator('[data-item] a').click();
    await page.locator('[data-total]').getByText('€25.00').waitFor();

    // A sale that went through just before a reload is not offered again.
    const placed = {};
    await page.route('**/api/v1/orders', async (route) => (placed.order = await (await route.fetch()).json()));
    await button(page, /^Sell/).click();
    await until('the order is placed', () => placed.order);
    await page.reload();
    await page.locator(`[data-sold=${placed.order.id}]`).waitFor();
    assert.deepEqual([placed.order.customer, placed.order.total.amount], [customer.id, 2500]);
    assert.equal(placed.order.payments[0].kind, 'card');
    assert.match(JSON.stringify(placed.order.payments), /T-4712/);
    assert.equal(await page.locator('[data-held]').count(), 0);

    await hold(page, 4);
    await button(page, 'Sign out').click();
    await page.waitForURL(/\/account/);
    assert.equal((await places(house, date)).held, 0, 'signing out releases the seats');
  },

  'desk: three of four reserved come and one is a child, after sales have closed': async () => {
    const id = await houseOf(demo, 200);
    await api(demo, 'PATCH', `/api/v1/showtimes/${id}`, { price_tiers: FAMILY_PRICES });
    const reserved = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { places: ['r0s0', 'r0s1', 'r0s2', 'r0s3'] });
    await api(demo, 'POST', '/api/v1/reservations', { hold: reserved.id, name: 'Wanda Sedge', minutes_before: 60 });
    await api(demo, 'PATCH', `/api/v1/showtimes/${id}`, { state: 'closed' });
    const page = await clerk(demo, `/admin/desk/${id}?collect=${reserved.id}`);
    await button(page, 'Sell and print 4 tickets').waitFor();
    await page.getByLabel(/^All, Adult/).fill('2');
    await page.getByLabel(/^All, Child/).fill('1');
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/desk-reservation.png` });
    await button(page, 'Save reservation').click();
    await page.getByText('The change has been saved.').waitFor();
    await button(page, 'Keep reserved').click();
    const { places: kept } = await api(demo, 'GET', `/api/v1/holds/${reserved.id}`);
    assert.deepEqual(kept.map((place) => [place.id, place.ticket_type]), [['r0s0', 'adult'], ['r0s1', 'adult'], ['r0s2', 'child']]);
    await button(page, /^Wanda Sedge.*€38/).click();
    await button(page, 'Sell and print 3 tickets').click();
    assert.equal((await printed(page, 0)).codes.length, 3);
    const { sold, held } = await places(demo, id);
    assert.deepEqual([sold, held, page.complaints], [3, 0, []]);
  },

  'desk: a gift voucher and rounded cash pay for one order, which is then undone and paid out': async () => {
    const { house, owner, date } = await studio(demo);
    const page = await clerk(demo, '/admin/gifts', owner);
    const opened = await page.request.post(`${demo.url}/api/v1/tills`, { headers: { origin: demo.url }, data: { desk: 'Foyer', currency: 'EUR', float: 10_000, cash_step: 5 } });
    assert.ok(opened.ok(), await opened.text());
    await button(page, 'Sell a gift voucher').click();
    await page.getByRole('dialog').getByLabel('Gift voucher').fill('12.52');
    await button(page, 'Card').click();
    await clean(page);
    await button(page, 'Sell for €12.52').click();
    await button(page, 'Print voucher').click();
    const { items: [{ code }] } = await api(house, 'GET', '/api/v1/gift-vouchers?consistency=linearizable');
    assert.ok((await printed(page, 0)).text.includes(code));

    await page.getByRole('link', { name: 'Desk' }).click();
    await focused(page, '[type=search]');
    await clean(page);
    await page.keyboard.press('Enter');
    await page.waitForURL(`**/admin/desk/${date}`);
    await page.getByRole('link', { name: 'Foyer' }).waitFor();
    await hold(page, 3);
    await page.keyboard.type('v');
    await focused(page, '.code input');
    await page.keyboard.type(`${code}\n`);
    await page.locator('[data-rest]').getByText('€17.48').waitFor();
    await page.locator('[data-rounding]').getByText('€0.02').waitFor();
    await focused(page, '.given input');
    await page.keyboard.type('20');
    await page.locator('[data-change]').getByText('€2.50').waitFor();
    await clean(page);
    await page.keyboard.press('Enter');
    const id = await page.locator('[data-sold]').getAttribute('data-sold');
    assert.deepEqual((await order(house, id)).payments.map(({ kind, amount }) => [kind, amount.amount]).sort(), [['cash', 1_750], ['gift', 1_252]]);

    await focused(page, '[data-cell]');
    await page.keyboard.type('u');
    await button(page.getByRole('dialog'), 'Cancel order').click();
    await button(page.getByRole('dialog'), 'Pay out €17.50').click();
    await until('the refund is paid out', async () => (await order(house, id)).refunds[0].state === 'done');
    await page.goto(`${demo.url}/admin/gifts?code=${code}`);
    await page.getByRole('link', { name: 'Refund added' }).waitFor();
    assert.equal(await page.locator('[data-balance]').textContent(), '€12.52');
    await clean(page);
  },

  'desk: tickets that were never paid for are cancelled, not refunded': async () => {
    const { house, owner, date } = await studio(demo);
    const page = await clerk(demo, `/admin/desk/${date}`, owner);
    const dialog = page.getByRole('dialog');
    await hold(page, 2);
    await button(page, 'Invoice').click();
    await page.getByLabel('Name', { exact: true }).fill('Hazel School');
    await button(page, 'Sell and print 2 tickets').click();
    const id = await page.locator('[data-sold]').getAttribute('data-sold');
    await page.goto(`${demo.url}/admin/order/${id}`);
    await page.locator('[data-ticket]').getByRole('checkbox').first().check();
    await button(page, 'Cancel 1 ticket').click();
    await dialog.getByText('No money goes back. The customer will still have €10.00 to pay.').waitFor();
    await button(dialog, 'Cancel 1 ticket').click();
    await page.getByText('The tickets have been cancelled and taken off the amount due.').waitFor();

    await page.goto(`${demo.url}/o/${id}`);
    await page.getByRole('heading', { name: 'Some tickets cancelled' }).waitFor();
    await page.getByText('You still have €10.00 to pay.').waitFor();
    await api(house, 'POST', `/api/v1/orders/${id}/cancel`, { reason: '' });
    for (const path of ['/o', '/admin/order']) {
      await page.goto(`${demo.url}${path}/${id}`);
      await page.locator('h1[data-state=refunded]').waitFor();
      assert.doesNotMatch(await page.locator('main').innerText(), /refund/i);
    }
  },

  'desk: a group buys on invoice after sales have closed, pays, and gets new tickets on ticket stock': async () => {
    const { house, owner, date } = await studio(demo);
    await api(house, 'PATCH', `/api/v1/showtimes/${date}`, { state: 'closed', max_places_per_order: 2 });
    await api(house, 'PUT', '/api/v1/invoice-settings', { seller: { name: 'Studio Ltd', address: '1 Tallow Lane', tax_id: 'GB1' }, prefix: 'S-', footer: '', exemption_reason: 'Exempt from VAT', due_days: 14 });
    const page = await clerk(demo, `/admin/desk/${date}`, owner);
    const dialog = page.getByRole('dialog');
    await page.locator('[data-cell]').fill('3');
    await page.keyboard.press('Enter');
    await page.locator('[data-refused]').waitFor();
    assert.doesNotMatch(await page.locator('[data-override=after_sale]').innerText(), /Exceptions/);
    await page.getByLabel('Sell to latecomers').check();
    await page.getByLabel('Sell as a group booking').check();
    await button(page, 'Continue').click();
    await button(page, 'Invoice').click();
    await page.getByLabel('Name', { exact: true }).fill('Hazel School');
    await button(page, 'Sell and print 3 tickets').click();
    await dialog.getByLabel('Address').fill('2 School Road');
    await clean(page);
    await button(dialog, 'Issue invoice').click();
    const saved = page.waitForEvent('download');
    await button(page, /^Invoice S-/).click();
    assert.ok(readFileSync(await (await saved).path(), 'latin1').startsWith('%PDF'));
    const before = await printed(page, 0);

    await page.getByRole('link', { name: 'Orders', exact: true }).click();
    await page.getByRole('link', { name: 'Unpaid invoices' }).click();
    await page.getByRole('columnheader', { name: 'Outstanding' }).waitFor();
    await clean(page);
    await page.locator('tr[data-order]', { hasText: 'Open Mic' }).getByRole('link').click();
    await button(page, 'Correct the invoice').click();
    await button(dialog, 'Issue corrected invoice').click();
    await button(page, /^Credit note/).waitFor();
    await button(page, 'Record a payment').click();
    await button(dialog, 'Record €30.00').click();
    await page.getByText('The payment has been recorded.').waitFor();
    await page.locator('[data-posting=invoice_payment]').getByText('€30.00').waitFor();
    await page.getByText('Sold on invoice').waitFor();
    await button(page.locator('[data-posting=invoice_payment]'), 'Correct…').click();
    await dialog.getByLabel('Amount actually received').fill('3');
    await dialog.getByLabel('Reason').fill('One zero too many');
    await dialog.locator('[data-effect]').getByText('€27.00 to pay').waitFor();
    await look(page, 'correct-payment');
    await button(dialog, 'Correct to €3.00').click();
    await page.getByText('€27.00 is still to be paid on invoice.').waitFor();
    await page.getByText('Reversed: One zero too many').waitFor();
    await look(page, 'corrected-payment');

    await button(page, 'Cancel order').click();
    await dialog.getByText('To come off the amount due: €27.00').waitFor();
    await dialog.getByText('Already paid, and to be refunded: €3.00').waitFor();
    await button(dialog, 'Go back').click();

    await button(page, 'Print 3 tickets').click();
    await button(dialog, 'Printer settings').click();
    await page.getByLabel('Ticket stock').check();
    await page.getByLabel('Width (mm)').fill('152');
    await clean(page);
    await button(dialog, 'Save').click();
    await page.getByLabel('With new codes').check();
    await button(dialog, 'Print 3 tickets').click();
    const after = await printed(page, 1);
    assert.match(after.page, /size: 152mm 51mm/);
    assert.deepEqual([after.codes.length, after.codes.filter((code) => before.codes.includes(code))], [3, []]);
  },
});
