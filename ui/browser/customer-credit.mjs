// A customer's credit on the staff pages: spending it on an exchange, and getting it back after a wrong merge.
import assert from 'node:assert/strict';
import { button, clerk, look, nav, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';
import { PHONE, visitor } from './visitor.mjs';

const BEA = { name: 'Bea Lark', email: 'bea@lark.example' };

/** Bea is left with a child's ticket and €45 of credit. */
async function withCredit({ sell, call }) {
  const order = await sell(['child', 'adult'], 'cash', BEA);
  await call('POST', `/orders/${order.id}/refunds`, { tickets: [order.tickets[1].id], to_gift_voucher: true });
  return order;
}

export const customerCredit = (demo) => ({
  'customers: credit pays for an exchange, and its history leads to the gift voucher and back': async () => {
    const house = await smallHouse(demo, 'Lark Lane');
    const order = await withCredit(house);
    const page = await clerk(demo, `/admin/order/${order.id}`, house.owner);
    const dialog = page.getByRole('dialog');
    await shows(page.locator('[data-breakdown] dt'), 'Paid: Cash', 'Refunded as credit');
    await page.getByLabel('Select all tickets').check();
    await button(page, 'Change ticket type…').click();
    await dialog.getByLabel(order.tickets[0].label).selectOption('adult');
    await button(dialog, 'Use €25.00 of credit').click();
    await shows(dialog.locator('[data-difference]'), '€0.00');
    await look(page, 'exchange-credit');
    await button(dialog, 'Exchange tickets').click();
    await dialog.waitFor({ state: 'detached' });
    await page.getByLabel('Select all tickets').check();
    await button(page, 'Refund 1 ticket').click();
    await shows(dialog.locator('[data-returned]'), '€25.00 is credited to a gift voucher.', 'You pay out €20.00.');
    await look(page, 'order-refund');
    await button(dialog, 'Go back').click();

    await nav(page, BEA.name);
    await shows(page.locator('[data-credit]'), '€20.00');
    await page.locator('[data-history] li', { hasText: 'Credit spent' }).getByText('€25.00').waitFor();
    await look(page, 'customer-credit');
    await page.locator('dd a[href^="/admin/gifts/"]').click();
    await shows(page.locator('[data-balance]'), '€20.00');
    await look(page, 'gift-credit');
    await nav(page, 'Open the customer');
    await shows(page.locator('main h1'), BEA.name);
    assert.deepEqual(page.complaints, []);
  },

  'customers: undoing a merge corrects a booking and gives spent credit back': async () => {
    const house = await smallHouse(demo, 'Twin Terrace');
    const { call, showtime } = house;
    const { customer: bea } = await withCredit(house);
    const { id: alan } = await call('POST', '/customers', { name: 'Alan Reed', phone: '07700 900111' });
    const { credit } = await call('PUT', `/customers/${alan}/merges/${bea}`);
    const hold = await call('POST', `/showtimes/${showtime}/holds`, { places: [{ id: 'r1s0', ticket_type: 'child' }] });
    const order = await call('POST', '/orders', {
      holds: [hold.id],
      buyer: { name: 'Alan Reed', email: BEA.email },
      payment: { method: 'box_office', tenders: [{ method: 'gift', reference: credit[0].code }] },
    });

    const page = await clerk(demo, `/admin/customer/${alan}`, house.owner);
    const dialog = page.getByRole('dialog');
    await button(page, 'Undo merge').click();
    await dialog.getByRole('radio', { name: BEA.name }).check();
    await dialog.getByLabel('Give the credit back').waitFor({ state: 'detached' });
    await dialog.getByRole('radio', { name: 'Alan Reed' }).check();
    await dialog.getByText('Alan Reed then owes you €20.00.').waitFor();
    await dialog.getByText('the details of Bea Lark are removed').waitFor();
    await look(page, 'customer-unmerge');
    await button(dialog, 'Undo merge').click();
    await page.getByText('Merge with Bea Lark undone').waitFor();
    await nav(page, 'Open their record');
    await shows(page.locator('[data-credit]'), '€45.00');
    await page.getByText('Credit given back').waitFor();
    await look(page, 'customer-unmerged');

    const { customer, buyer, unpaid } = await call('GET', `/orders/${order.id}`);
    assert.deepEqual([customer, buyer.email || '', unpaid.amount], [alan, '', 2_000]);
    assert.deepEqual(page.complaints, []);
  },

  'customers: a refund to somebody else’s credit shows the buyer only the end of its code': async () => {
    const house = await smallHouse(demo, 'Other Orchard');
    const { call, showtime } = house;
    const [{ code }] = (await call('GET', `/orders/${(await withCredit(house)).id}`)).credit;
    const hold = await call('POST', `/showtimes/${showtime}/holds`, { places: [{ id: 'r1s0', ticket_type: 'child' }] });
    const order = await call('POST', '/orders', {
      holds: [hold.id],
      buyer: { name: 'Alan Reed', email: 'alan@reed.example' },
      payment: { method: 'box_office', tenders: [{ method: 'gift', reference: code }] },
    });
    await call('POST', `/orders/${order.id}/refunds`, {});

    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/o/${order.id}#${hold.token}`);
    await shows(page.locator('[data-credited]'), `€20.00 went back to the gift voucher ending ${code.slice(-4)}.`);
    assert.doesNotMatch(await page.locator('main').innerText(), new RegExp(`${code}|Your credit`));
    assert.deepEqual(page.complaints, []);
  },
});
