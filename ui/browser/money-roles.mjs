// Who may move money: the box office gives reasons for unusual refunds, and the accountant does the bank work.
import assert from 'node:assert/strict';
import { button, clerk, hold, look, nav } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';

export const moneyRoles = (demo) => ({
  'orders: an unusual refund and its payout need reasons, which the manager sees in reports': async () => {
    const { owner, showtime, sell, call, member } = await smallHouse(demo, 'Unusual');
    const order = await sell(['adult'], 'card', { name: 'Kim Lee' });
    await call('POST', `/showtimes/${showtime}/scans`, { ticket: order.tickets[0].id });
    const page = await clerk(demo, `/admin/order/${order.id}`, await member('box_office'));
    const dialog = page.getByRole('dialog');
    await button(page, 'Cancel order').click();
    await dialog.getByText('A ticket has been used to get in.').waitFor();
    assert.ok(await button(dialog, 'Cancel order').isDisabled());
    await dialog.getByLabel('Reason').fill('Taken ill');
    await look(page, 'unusual-refund');
    await button(dialog, 'Cancel order').click();
    await button(dialog, 'Cash').click();
    await dialog.getByText('isn’t going back the way it was paid').waitFor();
    await dialog.getByLabel('Reason').fill('Card left at home');
    await button(dialog, /^Pay out/).click();
    await dialog.waitFor({ state: 'detached' });

    const manager = await clerk(demo, '/admin', owner);
    await nav(manager, '2 unusual refunds in the last 7 days');
    const list = manager.getByRole('region', { name: 'Unusual refunds' });
    await list.getByRole('row', { name: /Robin Ash Ticket used Taken ill €45.00/ }).waitFor();
    await list.getByRole('row', { name: /Paid out another way Card left at home/ }).waitFor();
    await look(manager, 'unusual-refunds');
  },

  'orders: undoing a sale whose ticket has been used needs a typed reason': async () => {
    const { owner, showtime, call } = await smallHouse(demo, 'Undone');
    const page = await clerk(demo, `/admin/desk/${showtime}`, owner);
    await hold(page, 1);
    await page.keyboard.press('Enter');
    const order = await call('GET', `/orders/${await page.locator('[data-sold]').getAttribute('data-sold')}`);
    await call('POST', `/showtimes/${showtime}/scans`, { ticket: order.tickets[0].id });
    await button(page, /^Undo/).click();
    const dialog = page.getByRole('dialog');
    assert.equal(await dialog.getByLabel('Reason').inputValue(), '');
    assert.ok(await dialog.locator('.call-off').isDisabled());
    await dialog.getByLabel('Reason').fill('Left at once');
    await dialog.locator('.call-off').click();
    await button(dialog, /^Pay out/).waitFor();
  },

  'orders: an exchange that returns a card payment in cash needs a reason': async () => {
    const { owner, sell } = await smallHouse(demo, 'Cheaper Type');
    const order = await sell(['adult'], 'card', { name: 'Kim Lee' });
    const page = await clerk(demo, `/admin/order/${order.id}`, owner);
    const dialog = page.getByRole('dialog');
    await page.locator('[data-ticket]').getByRole('checkbox').check();
    await button(page, 'Change ticket type…').click();
    await dialog.getByLabel(order.tickets[0].label).selectOption('child');
    await button(dialog, 'Cash').click();
    await dialog.getByText('isn’t going back the way it was paid').waitFor();
    assert.ok(await button(dialog, 'Exchange and return €25.00').isDisabled());
    await dialog.getByLabel('Reason').fill('Terminal is down');
    await button(dialog, 'Exchange and return €25.00').click();
    await dialog.waitFor({ state: 'detached' });
  },

  'bank: the accountant records, reverses and pays out transfers only, and cannot print a gift voucher': async () => {
    const { sell, call, member } = await smallHouse(demo, 'Bank Work');
    const invoiced = await sell(['adult'], 'invoice', { name: 'Hill School' });
    const paidInCash = await sell(['child'], 'cash', { name: 'Kim Lee' });
    await call('POST', `/orders/${paidInCash.id}/refunds`, {});
    const page = await clerk(demo, `/admin/order/${invoiced.id}`, await member('accountant'));
    const dialog = page.getByRole('dialog');
    async function confirmTransfer(name) {
      await button(dialog, 'Bank transfer').waitFor();
      assert.equal(await dialog.locator('.ways button').count(), 1);
      await look(page, 'accountant-transfer');
      await button(dialog, name).click();
      await dialog.waitFor({ state: 'detached' });
    }
    await button(page, 'Record a payment').click();
    await confirmTransfer(/^Record/);
    await button(page.locator('[data-posting=invoice_payment]'), /^Correct/).click();
    await button(dialog, 'Never received').click();
    await dialog.getByLabel('Reason').fill('Wrong order');
    await dialog.locator('button.main').click();
    await button(page, 'Record a payment').waitFor();

    await page.goto(`${demo.url}/admin/order/${paidInCash.id}`);
    await page.locator('[data-posting=sale]').waitFor();
    assert.equal(await button(page, /^Correct/).count(), 0);
    await button(page, 'Pay out').click();
    await confirmTransfer(/^Pay out/);

    const credited = await sell(['child'], 'cash', { name: 'Jo March' });
    await call('POST', `/orders/${credited.id}/refunds`, { to_gift_voucher: true });
    await nav(page, 'Orders', 'Gift vouchers');
    await page.getByRole('link', { name: /^…\w{4}$/ }).click();
    await page.locator('[data-balance]').waitFor();
    assert.equal(
      await page
        .getByRole('complementary')
        .getByRole('button', { name: /^Print/ })
        .count(),
      0,
    );
  },
});
