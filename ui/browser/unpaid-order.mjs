// An order that is not paid yet: changing it must never cost its seats, and its time must not run out unseen.
import assert from 'node:assert/strict';
import { theatre } from './more-than-seats.mjs';
import { button, checkOnScreen, hasFocus, look, openBasket } from './slow-buyer.mjs';
import { fillIn, pay, PHONE, reachPaymentPage, state, visitor } from './visitor.mjs';

/** Orders the hold, and comes back from the payment page without paying. */
async function leaveUnpaid(demo, hold) {
  const page = await visitor(PHONE);
  await openBasket(page, demo, hold);
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/, disabled: false }).tap();
  await reachPaymentPage(page);
  await page.goBack();
  await state(page, 'pending');
  return page;
}

export const unpaidOrder = (demo) => ({
  'unpaid order: it is kept if a queue, a waitlist or the end of sales would take its seats': async () => {
    const { call, showtime, hold } = await theatre(demo);
    const page = await leaveUnpaid(demo, await hold(8));
    const isRefused = async (hasText) => {
      await button(page, 'Change my order').tap();
      await hasFocus(page.getByRole('alert').filter({ hasText }));
      assert.equal((await call('GET', '/orders')).items[0].state, 'pending');
    };
    await Promise.all([hold(8), hold(8), hold(8)]);
    await call('PUT', `/showtimes/${showtime}/queue/settings`, { enabled: true });
    await isRefused('you’d have to join the queue');
    await call('PUT', `/showtimes/${showtime}/queue/settings`, { enabled: false });
    const buyer = { name: 'Nora', email: `nora-${showtime}@example.org` };
    await call('POST', `/showtimes/${showtime}/waitlist`, { quantity: 2, buyer });
    await isRefused('There’s a waitlist for The Salt Wedding');
    await look(page, 'unpaid-waitlist');
    await call('PATCH', `/showtimes/${showtime}`, { on_sale_until: new Date(Date.now() - 1_000).toISOString() });
    await isRefused('no longer on sale');

    await button(page, 'Cancel order').tap();
    await state(page, 'cancelled');
    await page.reload();
    await page.getByText('no longer on sale').waitFor();
    assert.equal(await button(page, 'Put it back in my basket').count(), 0);
    assert.deepEqual(page.complaints, []);
  },

  'unpaid order: the buyer chooses between its seats and others in the basket': async () => {
    const { call, hold, parking } = await theatre(demo);
    const page = await leaveUnpaid(demo, await hold(2, [{ id: parking.id, quantity: 1 }]));
    const [orderPage, other] = [page.url(), await hold(3)];
    await openBasket(page, demo, other);
    await button(page, 'Pay €60.00').waitFor();
    await page.goto(orderPage);
    await button(page, 'Change my order').tap();
    await hasFocus(page.getByRole('alert').filter({ hasText: 'Your basket has other tickets' }));
    assert.equal((await call('GET', '/orders')).items[0].state, 'pending');
    await look(page, 'unpaid-other-seats');
    await button(page, 'Those in this order').tap();
    await button(page, 'Pay €48.00').waitFor();
    assert.equal((await call('GET', `/holds/${other.id}`)).state, 'released');
    assert.deepEqual(page.complaints, []);
  },

  'unpaid order: the warning suggests no change that the waitlist would prevent': async () => {
    const { call, showtime, hold } = await theatre(demo);
    await call('PATCH', `/showtimes/${showtime}`, { payment_time_seconds: 30 });
    const [own] = await Promise.all([hold(8), hold(8), hold(8), hold(8)]);
    const buyer = { name: 'Nora', email: `nora-${showtime}@example.org` };
    await call('POST', `/showtimes/${showtime}/waitlist`, { quantity: 2, buyer });
    const dialog = (await leaveUnpaid(demo, own)).getByRole('dialog');
    await hasFocus(dialog.getByRole('heading'));
    await dialog.getByText('Change your order').waitFor({ state: 'detached' });
    assert.deepEqual(await dialog.getByRole('button').allInnerTexts(), ['Close']);
    await look(dialog.page(), 'unpaid-warning-waitlist');
  },

  'unpaid order: the warning leads to fresh time, and the end and its way back come into view': async () => {
    const { call, showtime } = await theatre(demo);
    const ticket_types = [
      { id: 'full', name: 'Full', price: { amount: 2_500, currency: 'EUR' } },
      { id: 'reduced', name: 'Reduced', price: { amount: 1_500, currency: 'EUR' } },
    ];
    const price_tiers = [{ id: 'stalls', name: 'Stalls', categories: ['Stalls'], ticket_types }];
    const { plan } = await call('PATCH', `/showtimes/${showtime}`, { price_tiers, payment_time_seconds: 18 });
    const seats = (await call('GET', `/plans/${plan}/geometry`)).places;
    // The total stays €40 only if each ticket keeps its type.
    const places = ticket_types.map(({ id }, n) => ({ id: seats[n].id, ticket_type: id }));
    const page = await leaveUnpaid(demo, await call('POST', `/showtimes/${showtime}/holds`, { places }));
    const dialog = page.getByRole('dialog');
    await hasFocus(dialog.getByRole('heading'));
    await checkOnScreen(dialog.getByRole('link', { name: 'Pay €40.00' }));
    await look(page, 'unpaid-warning');
    await button(dialog, 'Change my order').tap();
    await page.getByRole('button', { name: 'Pay €40.00', disabled: false }).tap();
    await pay(page, '4000 0000 0000 0002');
    await page.goto(`${demo.url}/help`);
    await page.getByRole('link', { name: 'Unpaid order' }).tap();
    await button(dialog, 'Close').tap();
    await page.getByRole('contentinfo').getByRole('link').last().focus();

    await hasFocus(page.locator('[data-ending]'));
    await checkOnScreen(page.getByText('Time’s up.'), button(page, 'Put it back in my basket'));
    await look(page, 'unpaid-time-up');
    await button(page, 'Put it back in my basket').tap();
    await button(page, 'Pay €40.00').waitFor();
  },
});
