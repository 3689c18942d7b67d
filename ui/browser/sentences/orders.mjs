// What the order's page, the widget and the newest e-mail say about an order.
import assert from 'node:assert/strict';
import { api, letters, PORT, until } from '../demo.mjs';
import { withNodeAndProvider, withOwnNode } from '../own-node.mjs';
import { addToBasket, fillIn, findBest, openOffers, pay, state } from '../visitor.mjs';
import { button, euros, holdInWidget, lastEmailSays, says, scenariosFor, stage } from './stage.mjs';

const DECLINED = '4000000000000002';
const CAPTURE_FAILS = '4000000000000341';
const REFUND_FAILS = '4000000000005126';
const DAY_MS = 86_400_000;
const BANK = { holder: 'Corn Exchange', iban: 'DE89370400440532013000', bic: '', currency: 'EUR', share: 100 };
const SELLER = { name: 'Corn GmbH', address: 'Ufer 2\n1020 Wien', country: 'AT', tax_id: 'ATU12345678' };
const INVOICES = { seller: SELLER, prefix: 'C-', footer: '', exemption_reason: 'Exempt', due_days: 14 };
const RULES = {
  resale: true,
  exchanges: { until_minutes_before_start: 60, any_event: false, max: 3, free: 3, fee: 0, lower_price: 'refund' },
};

/** The buyer's steps with one hold. Each returns the order as it is then. */
function buyerOf(house, hold) {
  const { cluster, call, buyer } = house;
  const ask = (method, path, body, more) =>
    api({ ...cluster, key: hold.token }, method, `/api/v1${path}`, body, { more });
  const own = {
    ask,
    read: () => ask('GET', `/orders/${own.id}`),
    reaches: (status) => until(`the order is ${status}`, async () => (await own.read()).status === status, 45_000),
    async order(payment = { method: 'mock' }, caller = ask, more = {}) {
      own.id = (await caller('POST', '/orders', { holds: [hold.id], buyer, payment, ...more })).id;
    },
    async payBy(card, before = () => undefined) {
      await own.order();
      const page = await until('it can be paid', async () => (await own.read()).payments[0].page);
      await house.page.goto(page);
      await before();
      await pay(house.page, card);
    },
    async book(card = '4242424242424242', more = {}) {
      await own.order({ method: 'mock', token: `tok_${card}` }, ask, more);
      await own.reaches('booked');
      return (await own.read()).tickets.map(({ id }) => id);
    },
    async orderByTransfer() {
      await call('PUT', '/bank-account', { ...BANK, offered: true, days: 1, grace_days: 0 });
      await own.order({ method: 'transfer' });
    },
    refund: (body = {}) => call('POST', `/orders/${own.id}/refunds`, body),
  };
  return own;
}

const withSlowProvider = (port) => (play) => withNodeAndProvider(port, play);
const slowDown = ({ cluster }) => cluster.setFaults({ latency_ms: 25_000 });
const refunding = (details) => async (own, house) => {
  const tickets = await own.book();
  await own.refund(await details(tickets, house));
};

/** `on` starts another cluster than the demo. `email` is absent if none is sent. */
const CASES = {
  starting: {
    on: withSlowProvider(PORT + 92),
    reach: (own, house) => slowDown(house).then(() => own.order()),
    heading: 'Payment not completed',
  },
  unpaid: { reach: (own) => own.order(), heading: 'Payment not completed' },
  declined: { reach: (own) => own.payBy(DECLINED), heading: 'Your card was declined' },
  confirming: {
    on: withSlowProvider(PORT + 95),
    reach: (own, house) => own.payBy(undefined, () => slowDown(house)),
    heading: 'Your payment is being confirmed',
  },
  awaiting_transfer: {
    reach: (own) => own.orderByTransfer(),
    heading: 'Reserved until your transfer arrives',
    email: /^Please pay by bank transfer.*Please send €40.00/,
  },
  timed_out: {
    reach: (own, { change }) => change({ payment_time_seconds: 10 }).then(() => own.order()),
    heading: 'Your payment didn’t arrive in time',
  },
  transfer_missed: {
    on: (play) => withOwnNode({ port: PORT + 98, startsAtMs: Date.now() - 2.9 * DAY_MS }, play),
    hasWidget: false,
    reach: (own, { cluster }) => own.orderByTransfer().then(cluster.restartInPresent),
    heading: 'Your transfer didn’t arrive in time',
    email: /^Your order has expired.*didn’t reach us in time/,
  },
  failed: {
    reach: (own) => own.payBy(CAPTURE_FAILS),
    heading: 'Your payment didn’t go through',
    email: /^Payment not completed.*didn’t go through.*haven’t been charged/,
  },
  cancelled: {
    reach: (own) => own.order().then(() => own.ask('POST', `/orders/${own.id}/cancel`, {})),
    heading: 'Order cancelled',
  },
  partly_cancelled: {
    async reach(own, { call }) {
      await call('PUT', '/invoice-settings', INVOICES);
      await own.order({ method: 'box_office', tenders: [{ method: 'invoice' }] }, call);
      await own.refund({ tickets: [(await own.read()).tickets[0].id] });
    },
    heading: 'Some tickets cancelled',
    email: /cancelled|credit note/i,
  },
  called_off: {
    reach: (own, { change }) => own.book().then(() => change({ state: 'cancelled' })),
    heading: 'Performance cancelled',
    email: /^Cancelled: The Salt Wedding/,
  },
  booked: { reach: (own) => own.book(), heading: 'You’re booked!', email: /^Your tickets: The Salt Wedding/ },
  passed_on: {
    async reach(own) {
      for (const id of await own.book()) await own.ask('POST', `/tickets/${id}/transfer`, { name: 'Sam' });
    },
    heading: 'You’ve passed your tickets on',
    email: /^Your tickets/,
  },
  exchange_unpaid: {
    async reach(own, { addDate, hold }) {
      const tickets = await own.book();
      const dearer = await hold(2, await addDate(20, euros(30)));
      const body = { tickets, holds: [dearer.id], payment: { method: 'mock' } };
      await own.ask('POST', `/orders/${own.id}/exchanges`, body, { 'X-Hold-Token': dearer.token });
    },
    heading: 'Your change isn’t complete yet',
    email: /^Your tickets/,
  },
  on_resale: {
    async reach(own, { call, hold }) {
      const tickets = await own.book();
      await call('POST', '/orders', { holds: [(await hold(18)).id], payment: { method: 'box_office', kind: 'cash' } });
      await own.ask('POST', `/orders/${own.id}/returns`, { tickets });
    },
    heading: 'Your tickets are up for resale',
    email: /^Returned for resale/,
  },
  refunded: { reach: refunding(() => ({})), heading: 'Refunded', email: /^Your refund.*refunding €40.00/ },
  partly_refunded: {
    async reach(own, { call }) {
      const { id: fund } = await call('POST', '/funds', { name: 'Roof' });
      await own.book(undefined, { donations: [{ fund, amount: 500 }] });
      await own.refund();
    },
    heading: 'Partly refunded',
    email: /^Your refund.*refunding €40.00/,
  },
  refund_failed: {
    reach: (own) => own.book(REFUND_FAILS).then(() => own.refund()),
    heading: 'We still owe you a refund',
    email: /^Your refund.*refunding €40.00/,
  },
  credited: {
    reach: refunding(() => ({ to_gift_voucher: true })),
    heading: 'Your credit is ready',
    email: /credit.*€40.00/,
  },
  returned_to_voucher: {
    async reach(own, { call }) {
      const payment = { method: 'box_office', kind: 'cash' };
      await call('POST', '/orders', { gift: { amount: 5_000 }, payment });
      const [gift] = (await call('GET', '/gift-vouchers')).items;
      await own.order({ method: 'free', gift_vouchers: [gift.code] });
      await own.refund();
    },
    heading: 'Refunded to your gift voucher',
    email: /^Your refund.*gift voucher/,
  },
  donated: {
    reach: refunding(async (_, { call }) => ({ donate_to: (await call('POST', '/funds', { name: 'Roof' })).id })),
    heading: 'Thank you for your donation',
    email: /^Thank you for your donation.*Roof.*€40.00/,
  },
  subscription_cancelled: {
    hasWidget: false,
    async hold({ call, showtime, addDate }) {
      await call('PUT', '/invoice-settings', INVOICES);
      const showtimes = [showtime, await addDate(20, euros(20))];
      const prices = [{ tier: 'stalls', price: euros(30) }];
      const { id } = await call('POST', '/packages', {
        pass: false,
        name: 'Both',
        showtimes,
        prices,
        continuing: true,
        state: 'on_sale',
      });
      return call('POST', `/packages/${id}/holds`, { best_available: { quantity: 1 } });
    },
    async reach(own, { organization, buyer }) {
      await own.book();
      const notice = { kind: 'cancellation', contract: 'subscription', ends: 'now' };
      await own.ask('POST', '/terminations', { organization, order: own.id, ...buyer, ...notice });
    },
    heading: 'Subscription cancelled',
    email: /cancel.*€30.00|€30.00.*cancel/i,
  },
};

/** The widget no longer knows a hold after some days, and it sells no subscriptions. */
async function read(house, status, { reach, heading, email, hasWidget = true, hold: holdOtherwise }) {
  const { page, cluster } = house;
  const hold = await (hasWidget ? holdInWidget(house) : (holdOtherwise?.(house) ?? house.hold(2)));
  await page.goto('about:blank');
  const own = buyerOf(house, hold);
  await reach(own, house);
  await own.reaches(status);
  if (hasWidget) {
    await page.goto(house.website);
    await says(page, heading);
  }
  await page.goto(`${cluster.url}/o/${own.id}#${hold.token}`);
  await page.getByRole('heading', { level: 1, name: heading, exact: true }).waitFor();
  await lastEmailSays(house, email);
  assert.equal((await own.read()).status, status);
  assert.deepEqual(page.complaints, []);
}

export const orderSentences = (demo) => ({
  ...scenariosFor('OrderStatus', CASES, (status, one) => {
    const play = async (cluster) => read(await stage(demo, cluster, RULES), status, one);
    return one.on ? one.on(play) : play(demo);
  }),

  'sentences: whoever was given a ticket is told that it was taken back': async () => {
    const house = await stage(demo);
    const own = buyerOf(house, await house.hold(1));
    const [ticket] = await own.book();
    const email = `sam.${house.buyer.email}`;
    await own.ask('POST', `/tickets/${ticket}/transfer`, { name: 'Sam', email });
    const link = await until(
      'Sam has the link',
      async () => /http\S+#\S+/.exec((await letters(demo, email))[0].text)[0],
    );
    await own.ask('DELETE', `/tickets/${ticket}/transfer`);
    await house.page.goto(link);
    await says(house.page, 'The buyer has taken this ticket back');
  },

  'sentences: other seats after a declined card replace the unpaid order, after a question': async () => {
    const { call, change, tier, event, showtime, buyer, page } = await stage(demo);
    const ticket_types = [
      { id: 'full', name: 'Full', price: euros(30) },
      { id: 'early', name: 'Early bird', price: euros(20), quota: 2 },
    ];
    await change({ price_tiers: [{ ...tier, ticket_types }] });
    await call('POST', '/extras', { name: 'Wine', price: euros(5), vat_rate: 0, events: [event] });
    async function chooseSeats() {
      await page.goto(`${demo.url}/s/${showtime}`);
      await findBest(page);
      await addToBasket(page);
    }
    await chooseSeats();
    await fillIn(page, buyer.name, buyer.email);
    await openOffers(page, 'extras');
    await page.getByRole('group', { name: 'Wine', exact: true }).getByRole('button').last().click();
    await page.getByRole('button', { name: 'Pay €45.00', disabled: false }).click();
    await pay(page, DECLINED);
    const statuses = async () =>
      (await call('GET', '/orders')).items
        .map(({ status }) => status)
        .sort()
        .join();
    await until('the card is declined', async () => (await statuses()) === 'declined');

    // As in a new tab.
    await page.goto(`${demo.url}/help`);
    await page.evaluate(() => sessionStorage.clear());
    await chooseSeats();
    await says(page, 'Replace your unpaid order?');
    assert.equal(await statuses(), 'declined');
    await button(page, 'Replace it').click();
    await page.getByRole('button', { name: 'Pay €45.00', disabled: false }).click();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await statuses(), 'booked,cancelled');
    const { places } = await call('GET', `/showtimes/${showtime}/availability?consistency=linearizable`);
    assert.deepEqual([places.sold, places.held], [2, 0]);
  },
});
