// Exchanges, resale and the choice after a cancellation, on the staff pages.
import assert from 'node:assert/strict';
import { button, clerk, look, printed, shows } from './clerk.mjs';
import { letters, until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { PHONE, visitor } from './visitor.mjs';

const BUYER = { name: 'Juno Hazel', email: 'juno@hazel.example' };

export const deskExchanges = (demo) => ({
  'orders: a clerk exchanges tickets for another date and type, and returns one for resale': async () => {
    const { call, sell, member, addPerformance } = await smallHouse(demo, 'Swap Street');
    const later = await addPerformance({
      starts_at: new Date(Date.now() + 90 * 86_400_000).toISOString(),
      // This makes two people a group.
      max_places_per_order: 1,
    });
    const order = await sell(['adult', 'child'], 'cash', BUYER);
    const page = await clerk(demo, `/admin/order/${order.id}`, await member('box_office'));
    const dialog = page.getByRole('dialog');
    const firstTicket = page.locator('[data-ticket]').first().getByRole('checkbox');

    await page.getByLabel('Select all tickets').check();
    await button(page, 'Exchange…').click();
    await dialog.getByRole('radio', { name: /Same seats/ }).check();
    await shows(dialog.locator('[data-difference]'), '€0.00');
    await dialog.getByLabel(order.tickets[1].label).selectOption('adult');
    await dialog.getByLabel('Exchange fee').fill('2');
    await shows(dialog.locator('[data-difference]'), '€27.00');
    await dialog.getByLabel('Print the new tickets').check();
    await look(page, 'order-exchange');
    await button(dialog, 'Take €27.00 and exchange').click();
    assert.equal((await printed(page, 0)).codes.length, 2);

    await firstTicket.check();
    await button(page, 'Change ticket type…').click();
    await dialog.getByLabel(order.tickets[0].label).selectOption('child');
    await button(dialog, 'Card').click();
    await dialog.getByText('isn’t going back the way it was paid').waitFor();
    await button(dialog, 'Cash').click();
    await dialog.getByLabel('Pay out later').check();
    await button(dialog, 'Exchange and pay out later').waitFor();
    await dialog.getByLabel('Pay out later').uncheck();
    await button(dialog, 'Exchange and return €25.00').click();
    await page.getByLabel('Show 3 exchanged tickets').waitFor();
    await shows(page.locator('[data-balance] strong, [data-total]'), '€0.00', '€67.00');
    assert.equal(await page.getByText('Tickets added').count(), 0);

    await firstTicket.check();
    await button(page, 'Return for resale…').click();
    await dialog.getByText('€45.00').waitFor();
    await button(dialog, 'Return for resale').click();
    await page.getByRole('cell', { name: 'Offered for resale' }).waitFor();
    await firstTicket.check();
    await button(page, 'Take back from resale').click();
    await page.getByText('The ticket is valid again.').waitFor();

    const valid = (await call('GET', `/orders/${order.id}`)).tickets.filter(({ state }) => state === 'valid');
    assert.deepEqual(
      valid.map((one) => `${one.showtime} ${one.ticket_type}`),
      [`${later} adult`, `${later} child`],
    );
    assert.deepEqual(page.complaints, []);
  },

  'orders: one more pupil is added to a school’s order and its invoice': async () => {
    const { call, sell, member } = await smallHouse(demo, 'School Lane');
    const seller = { name: 'School Lane GmbH', address: 'Ufer 2\n10115 Berlin', country: 'DE', tax_id: 'DE123456789' };
    await call('PUT', '/invoice-settings', {
      seller,
      prefix: 'S-',
      footer: '',
      exemption_reason: 'Exempt',
      due_days: 14,
    });
    const { id, tickets } = await sell(['adult', ...Array(11).fill('child')], 'invoice', BUYER);
    await call('POST', `/orders/${id}/invoices`, { buyer: { name: BUYER.name, address: 'Schulweg 2\n10115 Berlin' } });
    const page = await clerk(demo, `/admin/order/${id}`, await member('box_office'));
    const dialog = page.getByRole('dialog');
    await button(page, 'Add tickets…').click();
    await dialog.getByText('own seats show as sold: House 1 151–162').waitFor();
    await dialog.getByText('House 1 151–162 · 1 × Adult · 11 × Child').waitFor();
    await dialog.getByText('To add to the amount due').waitFor();
    await shows(dialog.locator('[data-way] strong'), 'Invoice');
    await shows(dialog.locator('[data-difference]'), '€20.00');
    await look(page, 'order-add');
    await button(dialog, 'Add tickets').click();
    await page.getByText('The tickets have been added.').waitFor();
    await shows(page.locator('[data-balance] strong'), '€285.00');
    for (const list of ['.history', '[data-posting=exchange]', '[data-receipts]'])
      await page.locator(list).getByText('Tickets added').waitFor();
    await page.locator('[data-invoices] li', { hasText: '€285.00' }).waitFor();
    await look(page, 'order-added');

    const phone = await visitor(PHONE);
    const linkIn = ({ text }) => text.match(`/o/${id}#[\\w.-]+`) ?? [];
    const link = await until('the tickets are sent', async () => (await letters(demo, BUYER.email)).flatMap(linkIn)[0]);
    await phone.goto(demo.url + link);
    await phone.getByRole('heading', { name: 'Changes to your booking' }).waitFor();
    assert.match(await phone.locator('[data-exchanges]').innerText(), /^[^:]*Added: .*163/);

    await call('POST', `/orders/${id}/refunds`, { tickets: [tickets[0].id] });
    await page.reload();
    await page.getByRole('heading', { name: '12 tickets' }).waitFor();
    await page.goto(`${demo.url}/admin/orders`);
    await page.locator(`[data-order=${id}]`).getByText('House 1 152–163').waitFor();
    assert.deepEqual([page.complaints, phone.complaints], [[], []]);
  },

  'orders: a correction to an invoice needs a name, and one from it names the invoice': async () => {
    const { owner, call, sell } = await smallHouse(demo, 'Amend Alley');
    const seller = { name: 'Amend GmbH', address: 'Ufer 2\n10115 Berlin', country: 'DE', tax_id: 'DE123456789' };
    await call('PUT', '/invoice-settings', {
      seller,
      prefix: 'A-',
      footer: '',
      exemption_reason: 'Exempt',
      due_days: 14,
    });
    const [nameless, invoiced] = [await sell(['adult'], 'cash'), await sell(['adult'], 'invoice', BUYER)];
    const { number } = await call('POST', `/orders/${invoiced.id}/invoices`, { buyer: { name: BUYER.name } });
    const page = await clerk(demo, `/admin/order/${nameless.id}`, owner);
    const dialog = page.getByRole('dialog');
    await button(page, 'Correct…').click();
    await button(dialog, /^Invoice/).click();
    await dialog.getByLabel('Reason').fill('Wrong key');
    await button(dialog, 'Change payment method').click();
    await dialog.getByText('enter it under “Change customer or note”').waitFor();

    await page.goto(`${demo.url}/admin/order/${invoiced.id}`);
    await button(page, 'Correct…').click();
    await dialog.getByText(`The customer already has invoice ${number}`).waitFor();
    await look(page, 'correct-invoiced');
  },

  'orders: an invoice that an exchange could not replace is issued from the to-do list': async () => {
    const { owner, call, sell } = await smallHouse(demo, 'Bill Bank');
    const seller = { name: 'Bill Bank GmbH', address: 'Ufer 2\n10115 Berlin', country: 'DE', tax_id: 'DE123456789' };
    await call('PUT', '/invoice-settings', {
      seller,
      prefix: 'B-',
      footer: '',
      exemption_reason: 'Exempt from VAT',
      due_days: 14,
    });
    const { id, tickets } = await sell(Array(6).fill('child'), 'cash', BUYER);
    await call('POST', `/orders/${id}/invoices`, { buyer: { name: BUYER.name } });
    await call('POST', `/orders/${id}/exchanges`, {
      ticket_types: tickets.map((ticket) => ({ ticket: ticket.id, ticket_type: 'adult' })),
      payment: { method: 'box_office', tenders: [{ method: 'card' }] },
    });
    const page = await clerk(demo, '/admin', owner);
    const [dialog, note] = [page.getByRole('dialog'), page.locator('[data-invoice-missing]')];
    await page.locator('[data-need=to_invoice] a').click();
    await page.locator(`[data-order=${id}] a`).click();
    await note.getByText('the customer’s address').waitFor();
    await look(page, 'order-invoice-missing');
    await button(note, 'Issue invoice').click();
    await dialog.getByLabel('Address').fill('Hauptstraße 1\n10115 Berlin');
    await button(dialog, 'Issue invoice').click();
    await note.waitFor({ state: 'detached' });
    assert.deepEqual(page.complaints, []);
  },

  'orders: several tickets are returned for resale in one step, and are not resold for less': async () => {
    const { owner, event, sell } = await smallHouse(demo, 'Return Row');
    const order = await sell(['adult', 'adult'], 'cash', BUYER);
    const page = await clerk(demo, `/admin/event/${event}`, owner);
    assert.ok(await page.getByLabel('Don’t resell returned tickets for less').isChecked());
    await look(page, 'event-resale');

    await page.goto(`${demo.url}/admin/order/${order.id}`);
    await page.getByLabel('Select all tickets').check();
    await button(page, 'Return for resale…').click();
    const [response] = await Promise.all([
      page.waitForResponse(`**/orders/${order.id}/returns`),
      button(page.getByRole('dialog'), 'Return for resale').click(),
    ]);
    assert.equal(response.request().postDataJSON().tickets.length, 2);
    await page.getByText('The tickets are now offered for resale.').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'changes: a manager allows exchanges, and lets the customers of a cancelled performance choose': async () => {
    const { owner, event, showtime, call, sell } = await smallHouse(demo, 'Choice Court');
    const order = await sell(['adult'], 'cash', BUYER);
    const page = await clerk(demo, `/admin/event/${event}`, owner);
    const dialog = page.getByRole('dialog');
    await page.getByLabel('Customers can exchange tickets themselves').check();
    await page.getByLabel(/^Exchanges per order/).fill('50');
    await page.getByLabel('Fee per exchange').fill('2.50');
    await page.getByText('Enter a whole number from 1 to 20.').waitFor();
    assert.ok(await button(page, 'Update event').isDisabled());
    await page.getByLabel(/^Exchanges per order/).fill('5');
    await page.getByLabel('Customers can return tickets for resale').check();
    await button(page, 'Update event').click();
    await until('the rule is saved', async () => {
      const { exchanges, resale } = await call('GET', `/events/${event}`);
      return resale && exchanges.fee === 250;
    });

    await page.goto(`${demo.url}/admin/dates/${event}`);
    await page.getByLabel('Select all').check();
    await button(page, 'Cancel…').click();
    await dialog.getByLabel('Refunds').selectOption('choice');
    await dialog.getByLabel('If they don’t choose').selectOption('credit');
    await dialog.getByText('The law may require').waitFor();
    await button(dialog, 'Cancel 1 performance').click();
    await button(page, /^(Send|Apply) now/).click();
    await button(dialog, /^(Send|Apply) now/).click();
    await dialog.waitFor({ state: 'detached' });

    await page.goto(`${demo.url}/admin/house/${showtime}`);
    await page.getByText('The rest then get credit.').waitFor();
    await button(page, 'Change the offer…').click();
    await dialog.getByLabel('If they don’t choose').selectOption('refund');
    await button(dialog, /^Save/).click();
    await page.getByText('The rest are then refunded.').waitFor();
    await button(page, 'Put on sale again…').click();
    await dialog.getByText('will no longer get the automatic refund').waitFor();

    await page.goto(`${demo.url}/admin/order/${order.id}`);
    await page.getByRole('heading', { name: 'This performance is cancelled' }).waitFor();
    await page.getByText('If they don’t, they’re refunded in full.').waitFor();
    assert.equal(await button(page, /Return for resale|Print.*ticket/).count(), 0);
  },
});
