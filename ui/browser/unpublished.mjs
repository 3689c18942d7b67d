// Whoever has a ticket sees it after its event is unpublished, and a refusal never leaves a placeholder behind.
import assert from 'node:assert/strict';
import { button } from './clerk.mjs';
import { signInByLink } from './sign-in-link.mjs';
import { smallHouse } from './small-house.mjs';
import { PHONE, visitor } from './visitor.mjs';

const CASH = { method: 'box_office', kind: 'cash' };
const VENUE = 'Quiet Studio';
const DAY = /8 Jan 2099/;
const codes = (page) => page.getByRole('img', { name: /^Code for the door/ });

/** A house with a performance on `DAY` at `VENUE`, and an order of two tickets for that performance. */
async function houseWithOrder(demo, name) {
  const house = await smallHouse(demo, name);
  const { call } = house;
  const showtime = await house.addPerformance({ starts_at: '2099-01-08T19:00:00Z' });
  const { venue } = await call('GET', `/showtimes/${showtime}`);
  await call('PATCH', `/venues/${venue}`, { name: VENUE });
  const buyer = { name: 'Bea Lark', email: `bea${Date.now()}@example.org` };
  async function sell(holdsPath, places) {
    const hold = await call('POST', holdsPath, { places });
    const order = await call('POST', '/orders', { holds: [hold.id], buyer, payment: CASH });
    return { ...order, link: `${demo.url}/o/${order.id}#${hold.token}` };
  }
  const order = await sell(`/showtimes/${showtime}/holds`, [{ id: 'r0s0' }, { id: 'r0s1' }]);
  return { ...house, showtime, buyer, order, sell };
}

async function openOnNewPhone(link) {
  const page = await visitor(PHONE);
  await page.goto(link);
  return page;
}

async function showsTicket(page, showtime) {
  await codes(page).first().waitFor();
  const card = page.locator(`[data-show=${showtime}]`);
  await card.getByText(DAY).first().waitFor();
  await card.getByText(VENUE).waitFor();
  assert.equal(await page.locator('main a:is([href^="/e/"], [href^="/s/"])').count(), 0);
  assert.equal(await page.getByRole('alert').count(), 0);
  assert.deepEqual(page.complaints, []);
}

export const unpublished = (demo) => ({
  'unpublished event: buyers and holders still see their tickets with code, date and venue': async () => {
    const { call, event, showtime, addPerformance, buyer, order, sell } = await houseWithOrder(demo, 'Hidden Hall');
    const passedOn = order.tickets[1].id;
    const { token: holderToken } = await call('POST', `/tickets/${passedOn}/transfer`, { name: 'Kim Lee' });
    const pass = await call('POST', '/packages', {
      name: 'Winter pass',
      showtimes: [showtime, await addPerformance({ starts_at: '2099-01-09T19:00:00Z' })],
      prices: [{ tier: 'all', ticket_type: 'adult', price: { amount: 7_200, currency: 'EUR' } }],
      state: 'on_sale',
    });
    const passOrder = await sell(`/packages/${pass.id}/holds`, [{ id: 'r0s5', ticket_type: 'adult' }]);
    await call('PATCH', `/events/${event}`, { state: 'archived' });
    assert.equal((await fetch(`${demo.url}/api/v1/showtimes/${showtime}`)).status, 404);

    const buyersPhone = await openOnNewPhone(order.link);
    await showsTicket(buyersPhone, showtime);
    await buyersPhone.getByRole('banner').getByRole('link', { name: 'My tickets' }).tap();
    await buyersPhone.getByRole('heading', { level: 1, name: 'My tickets' }).waitFor();
    await showsTicket(buyersPhone, showtime);

    await showsTicket(await openOnNewPhone(`${demo.url}/t/${passedOn}#${holderToken}`), showtime);

    const passHoldersPhone = await openOnNewPhone(passOrder.link);
    await passHoldersPhone.getByText('Winter pass').first().waitFor();
    await passHoldersPhone.locator('img[src^="data:image/svg"]').first().waitFor();
    assert.equal(await passHoldersPhone.getByRole('alert').count(), 0);

    const signedInPhone = await openOnNewPhone(`${demo.url}/find`);
    await signInByLink(demo, signedInPhone, buyer.email);
    await showsTicket(signedInPhone, showtime);
  },

  'unpublished event: an order that was opened once also opens without a network': async () => {
    const { call, event, showtime, order } = await houseWithOrder(demo, 'Thick Walls');
    await call('PATCH', `/events/${event}`, { state: 'archived' });
    const page = await openOnNewPhone(order.link);
    await page.waitForFunction(() => document.documentElement.dataset.kept && navigator.serviceWorker.controller);
    await page.context().setOffline(true);
    await page.reload();
    await showsTicket(page, showtime);
  },

  'refused performance: the order page says so, and shows the tickets after Try again': async () => {
    const { showtime, order } = await houseWithOrder(demo, 'Refusing Rooms');
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    const path = `**/api/v1/showtimes/${showtime}`;
    await page.route(path, (route) => route.fulfill({ status: 404, json: { code: 'not-found', status: 404 } }));
    await page.goto(order.link);
    await page.getByRole('alert').getByText('We can’t show the details of a performance').waitFor();
    await page.getByText(order.booking_reference).waitFor();
    assert.equal(await page.locator('.skeleton').count(), 0);

    await page.unroute(path);
    await button(page, 'Try again').tap();
    await showsTicket(page, showtime);
  },
});
