// What waits for staff on Today, and what everybody is told while nothing can be paid for or booked.
import assert from 'node:assert/strict';
import { button, clerk, look } from './clerk.mjs';
import { signIn } from './demo.mjs';
import { openWatched, smallHouse } from './small-house.mjs';
import { buy, DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const INTERCEPTED = { ...DESK, serviceWorkers: 'block' };
const need = (page, text) => page.locator('[data-need]', { hasText: text }).waitFor();
/** The demo has a payment provider, and its sales are open. */
const answerWith = (page, change) =>
  page.route('**/payment-method', (route) =>
    route.fulfill({ json: { test: false, transfer: false, sales_closed: false, ...change } }),
  );

export const today = (demo) => ({
  'today: open money is to do, and erasing its customer warns first': async () => {
    const { owner, call, sell, member } = await smallHouse(demo, 'Glass Orchard');
    const page = await visitor(onAnotherDay(INTERCEPTED));
    await signIn(demo, page, owner);
    await page.route('**/sending-pauses', (route) => route.fulfill({ json: { has_mail_server: true, pauses: [] } }));
    await page.goto(`${demo.url}/admin`);
    await page.getByText('Nothing to do').waitFor();
    await page.route('**/payouts?*', (route) => route.fulfill({ status: 400, json: {} }));
    await page.reload();
    await page.getByText('there may be more to do').waitFor();
    assert.equal(await page.getByText('Nothing to do').count(), 0);
    await page.unrouteAll();

    const buyer = { name: 'Nina Park', email: 'nina@example.org' };
    await call('POST', `/orders/${(await sell(['adult'], 'cash', buyer)).id}/cancel`, { reason: '' });
    await sell(['child'], 'invoice', buyer);
    const refused = await openWatched(page, `${demo.url}/admin/privacy`);
    await page.getByLabel('E-mail address').fill(buyer.email);
    await button(page, 'Look up').click();
    await button(page, 'Delete data').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('You still owe this customer €45.00.').waitFor();
    await dialog.getByText('This customer still owes you €20.00.').waitFor();
    await dialog.getByRole('link', { name: 'See their orders' }).click();
    await page.locator('tr[data-order]').nth(1).waitFor();

    await signIn(demo, page, await member('box_office'));
    await page.goto(`${demo.url}/admin`);
    for (const text of ['1 refund to pay out', '1 order is still unpaid', 'No mail server']) await need(page, text);
    await page.locator('[data-sold-today]').waitFor();
    await look(page, 'to-do');
    assert.deepEqual(refused, []);
  },

  'today: staff and customers are told of no mail server, no way to pay and closed sales': async () => {
    const { owner, event, showtime, call } = await smallHouse(demo, 'Quiet Yard');
    const page = await clerk(demo, `/admin/dates/${event}`, owner, INTERCEPTED);
    await page.locator('tr[data-date]').getByText('On sale', { exact: true }).waitFor();
    await answerWith(page, {});
    await page.goto(`${demo.url}/admin`);
    await page.locator('[data-step=payments]').getByText('Customers can’t pay online').waitFor();
    await page.getByRole('link', { name: 'Take bank transfers' }).waitFor();
    await look(page, 'no-way-to-pay');
    await button(page, 'Skip for now').click();
    await page.locator('[data-step=purchase][data-state=skipped]').waitFor();
    await page.goto(`${demo.url}/admin/event/${event}`);
    await page.getByText('Customers can’t pay online yet.').waitFor();
    await page.getByRole('link', { name: 'Whether you charge VAT' }).click();
    await button(page, 'Save').click();
    await page.getByText('Saved.').waitFor();
    assert.equal((await call('GET', '/price-defaults?consistency=linearizable')).chosen, true);
    await button(page, 'Add a tax').click();
    await page.getByLabel('Per cent').fill('7');
    await button(page, 'Save').click();
    await page.getByText('1 upcoming performance is sold without VAT.').waitFor();
    await button(page, 'Add these taxes…').click();
    await button(page, 'Save for 1 performance').click();
    await page.getByText('is sold without VAT').waitFor({ state: 'detached' });
    const { taxes } = await call('GET', `/showtimes/${showtime}?consistency=linearizable`);
    assert.equal(taxes[0].basis_points, 700);

    const customer = await visitor(INTERCEPTED);
    await buy(customer, demo.url, showtime);
    await customer.getByText('please keep the link to this page').waitFor();

    await call('PATCH', `/showtimes/${showtime}`, { on_sale_from: '2098-01-01T10:00:00Z' });
    await page.goto(`${demo.url}/admin/dates/${event}`);
    await page.getByText('Not on sale yet').waitFor();
  },
});
