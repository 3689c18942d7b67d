//! The basket: several performances with one payment, ticket types that change in place, and what the header leads to.
import assert from 'node:assert/strict';
import { clerk } from './clerk.mjs';
import { api, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import {
  addToBasket,
  barriers,
  fillIn,
  findBest,
  holdInBasket,
  openList,
  pay,
  PHONE,
  reachPaymentPage,
  setParty,
  showPlan,
  state,
  takeBest,
  visitor,
} from './visitor.mjs';

const euros = (amount) => ({ amount, currency: 'EUR' });
const TYPES = [
  { id: 'adult', name: 'Adult', price: euros(1500) },
  { id: 'child', name: 'Child', price: euros(800) },
];

/** A performance in a hall of one row, where adults pay €15 and children €8. */
async function performance(house, title, { seats = 8, questions = [], ...more } = {}) {
  const venue = await api(house, 'POST', '/api/v1/venues', {
    name: 'Studio',
    address: 'Test 1',
    city: 'Vienna',
    country: 'AT',
    zone: 'Europe/Vienna',
  });
  const seat = (_, n) => ({
    seat_guid: `A${n + 1}`,
    seat_number: `${n + 1}`,
    category: 'All',
    position: { x: n * 20, y: 0 },
  });
  const rows = [{ row_number: 'A', position: { x: 0, y: 0 }, seats: Array.from({ length: seats }, seat) }];
  const plan = await api(house, 'POST', `/api/v1/venues/${venue.id}/plans`, {
    name: 'Studio',
    size: { width: 300, height: 200 },
    categories: [{ name: 'All', color: '#1878CC' }],
    zones: [{ name: 'Stalls', zone_id: 'S', position: { x: 0, y: 100 }, areas: [], rows }],
  });
  const refunds = { until_minutes_before_start: 60, keep_fees: false };
  const event = await api(house, 'POST', '/api/v1/events', { title, state: 'published', questions, refunds });
  const showtime = await api(house, 'POST', `/api/v1/events/${event.id}/showtimes`, {
    plan: plan.id,
    zone: 'Europe/Vienna',
    starts_at: '2099-01-01T15:00:00Z',
    state: 'on_sale',
    price_tiers: [{ id: 'all', name: 'All', categories: ['All'], ticket_types: TYPES }],
    ...more,
  });
  return showtime.id;
}

const hold = (house, showtime, places) => api(house, 'POST', `/api/v1/showtimes/${showtime}/holds`, { places });
const linkTo = (demo, ...holds) => `${demo.url}/basket#${holds.map(({ id, token }) => `${id}=${token}`).join('&')}`;
const show = (page, title) => page.getByRole('article', { name: title });
const payButton = (page, amount) => page.getByRole('button', { name: `Pay ${amount}`, disabled: false });
const header = (page) => page.getByRole('banner');
const button = (within, name) => within.getByRole('button', { name, exact: true });
const summaryRow = (page, name) => page.getByRole('row', { name }).waitFor();
async function checkOnScreen(part) {
  const { y, height } = await part.boundingBox();
  assert.ok(y >= 0 && y + height <= part.page().viewportSize().height, `${part} is at ${y}`);
}

export const basket = (demo) => ({
  'basket: a family buys two shows with one payment, with Back and reload at every step': async () => {
    const { house, owner } = await newHouse(demo, `Family Stage ${Date.now()}`);
    const fees = [{ name: 'Booking fee', amount: euros(100), per: 'order' }];
    const questions = [{ id: 'age', text: 'Age', per: 'ticket' }];
    const boat = await performance(house, 'Paper Boat', { fees, seats: 3, orphan_rule: 'off' });
    const moon = await performance(house, 'Tin Moon', { fees, questions, starts_at: '2099-01-08T15:00:00Z' });
    const { event } = await api(house, 'GET', `/api/v1/showtimes/${boat}`);
    await api(house, 'PATCH', `/api/v1/events/${event}`, { age_limit: 6 });
    await api(house, 'POST', '/api/v1/vouchers', { code: 'HALF', discount: { basis_points: 5000 }, max_uses: 5 });
    const orders = async () => (await api(house, 'GET', '/api/v1/orders')).items;
    const page = await visitor(SMALL_PHONE);
    const backToBasket = async () => {
      await header(page)
        .getByRole('link', { name: /^Basket/ })
        .click();
      await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    };

    await page.goto(`${demo.url}/s/${boat}`);
    await setParty(page, 1, 'Child');
    await setParty(page, 1, 'Adult');
    await findBest(page);
    await page.locator('[data-total]').getByText('€24.00').waitFor();
    await page.reload();
    await addToBasket(page);
    await payButton(page, '€24.00').waitFor();
    await page.getByRole('article', { name: 'Paper Boat' }).getByText('Ages 6+').waitFor();

    // Nora wants two of the three seats, and would get them if the family's were free for a moment.
    const before = await api(house, 'GET', `/api/v1/holds/${await holdInBasket(page)}`);
    const buyer = { name: 'Nora', email: `nora-${boat}@example.org` };
    const nora = await api(house, 'POST', `/api/v1/showtimes/${boat}/waitlist`, { quantity: 2, buyer });
    await page.goBack();
    await openList(page);
    await page.getByRole('gridcell', { name: /available/, selected: false }).click();
    await button(page, 'Update basket').waitFor();
    await page.reload();
    await addToBasket(page, 'Update basket');
    await payButton(page, '€24.00').waitFor();
    const after = await api(house, 'GET', `/api/v1/holds/${await holdInBasket(page)}`);
    const added = after.places.filter(({ id }) => !before.places.some((place) => place.id === id));
    assert.deepEqual([after.id, after.expires_at, added.length], [before.id, before.expires_at, 1]);
    assert.equal((await api(house, 'GET', `/api/v1/waitlist/${nora.id}`)).state, 'waiting');
    await api(house, 'DELETE', `/api/v1/waitlist/${nora.id}`);

    await fillIn(page, 'Ada Lovelace', 'ada.family@example.org');
    await page.reload();
    await payButton(page, '€24.00').waitFor();
    await page.getByRole('link', { name: 'Add another show' }).click();
    await header(page).getByRole('link', { name: 'Basket 2 tickets' }).waitFor();
    await page.goBack();
    await payButton(page, '€24.00').waitFor();

    await page.goto(`${demo.url}/s/${moon}`);
    await takeBest(page);
    // The same people are coming, and the fee per order is paid once.
    await payButton(page, '€47.00').waitFor();
    await page.goBack();
    await page.reload();
    await page.goto(`${demo.url}/help`);
    await backToBasket();
    assert.equal(await page.getByRole('timer').count(), 1);
    await summaryRow(page, /Tin Moon Thu.* 8 Jan/);
    await page.getByLabel(/^Age/).last().fill('7');

    // An answer stays with its seat when the tickets before it come and go.
    await show(page, 'Paper Boat')
      .getByRole('listitem')
      .filter({ has: page.locator('option[value=child]:checked') })
      .getByRole('button', { name: /^Remove Stalls/ })
      .click();
    await payButton(page, '€39.00').waitFor();
    await page.getByRole('button', { name: 'Undo' }).click();
    await payButton(page, '€47.00').waitFor();
    await page.getByRole('button', { name: 'Remove all tickets for Paper Boat' }).click();
    await payButton(page, '€24.00').waitFor();
    assert.equal(await page.getByLabel(/^Age/).last().inputValue(), '7');
    await page.getByRole('button', { name: 'Undo' }).click();
    await payButton(page, '€47.00').waitFor();

    await page.getByLabel('Promo code').fill('half');
    await page.keyboard.press('Enter');
    await page.getByText('HALF applied: you save €23.00.').waitFor();
    await page.reload();
    await payButton(page, '€24.00').waitFor();
    assert.deepEqual(await orders(), []);
    await checkAllViews(page, 'basket');

    await payButton(page, '€24.00').click();
    await reachPaymentPage(page);
    await page.goBack();
    await page.getByText('ada.family@example.org').waitFor();
    await page.locator('[data-total]').waitFor();
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    await checkOnScreen(page.locator('h1[data-state]'));
    await page.goto(`${demo.url}/help`);
    await header(page).getByRole('link', { name: 'Unpaid order' }).click();
    await page.reload();
    await page.getByRole('link', { name: 'Pay €24.00' }).click();
    await pay(page);
    await state(page, 'paid');
    await page.reload();
    const [order, ...others] = await orders();
    assert.deepEqual([order.items.length, order.total.amount, others], [2, 2400, []]);
    assert.deepEqual(order.asked[0].answers, [{ ticket: 3, answer: '7' }]);
    await page.getByText(`Booking reference: ${order.booking_reference}`).waitFor();
    await show(page, 'Tin Moon').getByText(order.tickets[3].number).waitFor();
    assert.doesNotMatch(await page.locator('main').innerText(), /ord_|tkt_/);
    await checkAllViews(page, 'order of two shows');

    await page.getByRole('link', { name: 'Show at the door' }).nth(2).click();
    await page.getByRole('link', { name: 'Next' }).click();
    await page.getByText('Ticket 2 of 2').waitFor();
    await page.getByRole('heading', { level: 1, name: 'Tin Moon' }).waitFor();
    await page.goto(`${demo.url}/basket`);
    await page.getByText('Your basket is empty.').waitFor();
    assert.equal(
      await header(page)
        .getByRole('link', { name: /Basket|Unpaid/ })
        .count(),
      0,
    );
    assert.equal(await page.evaluate(() => sessionStorage.getItem('usher.form')), null);

    const staff = await clerk(demo, `/admin/order/${order.id}`, owner);
    await staff.getByRole('checkbox', { name: /Child · Tin Moon, 8 Jan/ }).waitFor();
    await staff.getByRole('checkbox', { name: /Adult · Paper Boat, 1 Jan/ }).waitFor();
    await api(house, 'PATCH', `/api/v1/showtimes/${moon}`, { state: 'postponed' });
    await page.goto(`${demo.url}/find`);
    await page.locator('[data-group=postponed]').getByText('Tin Moon').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'basket: a code on two shows counts once and can be replaced, and a refused one does not stop the payment':
    async () => {
      const { house } = await newHouse(demo, `Code Stage ${Date.now()}`);
      const fees = [{ name: 'Booking fee', amount: euros(100), per: 'order' }];
      await api(house, 'POST', '/api/v1/vouchers', { code: 'TENOFF', discount: { amount: euros(1000), per: 'order' } });
      await api(house, 'POST', '/api/v1/vouchers', { code: 'HALF', discount: { basis_points: 5000 } });
      const page = await visitor(PHONE);
      const apply = async (code) => {
        await page.getByLabel('Promo code').fill(code);
        await button(page, 'Apply').tap();
      };
      const first = await performance(house, 'Paper Boat', { fees });
      await page.goto(`${demo.url}/w/${first}`);
      await page.getByText('Available', { exact: true }).waitFor();
      await page.getByRole('link', { name: 'See what’s left' }).tap();
      await page.getByText('Have a promo code?').tap();
      await apply('TENOFF');
      await page.getByText('Your code is valid').waitFor();
      await takeBest(page);
      await payButton(page, '€21.00').waitFor();
      const second = await performance(house, 'Tin Moon', { fees });
      const body = { places: ['A1', 'A2'], voucher: 'TENOFF' };
      await page.goto(linkTo(demo, await api(house, 'POST', `/api/v1/showtimes/${second}/holds`, body)));
      await payButton(page, '€51.00').waitFor();
      await summaryRow(page, 'TENOFF counts only once per order €10.00');
      await summaryRow(page, 'Order fee charged only once −€1.00');

      await apply('HALF');
      await page.getByText('Remove it to use another').waitFor();
      await button(page, 'Remove code TENOFF').tap();
      await payButton(page, '€61.00').waitFor();
      await show(page, 'Paper Boat').getByRole('link', { name: 'Change seats' }).tap();
      await addToBasket(page, 'Go to basket');
      await fillIn(page);
      await apply('HALF');
      await payButton(page, '€31.00').waitFor();
      await apply('NOPE');
      await page.getByText('You can also carry on without this code').waitFor();
      await payButton(page, '€31.00').tap();
      await reachPaymentPage(page);
      assert.deepEqual(page.complaints, []);
    },

  'basket: changing ticket types gives nothing to the waitlist, neither in an offer nor afterwards': async () => {
    const showtime = await performance(demo, 'Last Four', { seats: 4 });
    const all = await hold(demo, showtime, ['A1', 'A2', 'A3', 'A4']);
    const wait = (name, quantity) =>
      api(demo, 'POST', `/api/v1/showtimes/${showtime}/waitlist`, {
        quantity,
        buyer: { name, email: `${name}-${showtime}@example.org` },
      });
    const [wanda, nora] = [await wait('Wanda', 4), await wait('Nora', 2)];
    await api(demo, 'DELETE', `/api/v1/holds/${all.id}`);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/w/${wanda.id}#${wanda.token}`);
    await page.getByText('Book for €60').tap();
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    await until(
      'the form is filled in',
      async () => (await page.getByLabel('Name', { exact: true }).inputValue()) === 'Wanda',
    );

    // An offer never grows again, so both pages ask before it shrinks.
    await page.getByRole('link', { name: 'Change seats' }).tap();
    await setParty(page, 3);
    await showPlan(page);
    await addToBasket(page, 'Update basket');
    await button(page, 'Keep my tickets').tap();
    await addToBasket(page, 'Go to basket');
    await button(page, 'Remove all tickets for Last Four').tap();
    await button(page, 'Keep my tickets').tap();
    await button(page, 'Remove Stalls, Row A, Seat 4').tap();
    await button(page.getByRole('dialog'), 'Remove').tap();
    await page.getByText('Removed: Stalls, Row A, Seat 4').waitFor();
    assert.equal(await button(page, 'Undo').count(), 0);

    for (const seat of [2, 3])
      await page.getByLabel(`Ticket type for Stalls, Row A, Seat ${seat}`).selectOption('child');
    await payButton(page, '€31.00').tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await page.locator('.pass', { hasText: 'Child' }).count(), 2);
    assert.equal((await api(demo, 'GET', `/api/v1/waitlist/${nora.id}`)).state, 'waiting');
    assert.deepEqual(page.complaints, []);
  },

  'basket: a waitlist offer fills in the form, though an answer for its page arrives after that was left': async () => {
    const showtime = await performance(demo, 'Last Two', { seats: 2 });
    const all = await hold(demo, showtime, ['A1', 'A2']);
    const buyer = { name: 'Wanda', email: `wanda-${showtime}@example.org` };
    const entry = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/waitlist`, { quantity: 2, buyer });
    await api(demo, 'DELETE', `/api/v1/holds/${all.id}`);
    const page = await visitor({ ...PHONE, serviceWorkers: 'block' });
    await page.goto(`${demo.url}/w/${entry.id}#${entry.token}`);
    await page.getByText('Book for €30').waitFor();

    const heldBack = {};
    await page.route('**/api/v1/waitlist/*', (route) => (heldBack.entry ? route.continue() : (heldBack.entry = route)));
    await page.route('**/api/v1/holds/*', (route) => (heldBack.hold ? route.continue() : (heldBack.hold = route)));
    await until('the offer is polled', () => heldBack.entry, 30_000);
    await page.getByText('Book for €30').tap();
    await until('the basket is loading', () => heldBack.hold, 30_000);
    await heldBack.entry.continue();
    await (await heldBack.entry.request().response())?.finished();
    await heldBack.hold.continue();
    const name = page.getByLabel('Name', { exact: true });
    await name.waitFor();
    await until('the form is filled in', async () => (await name.inputValue()) === buyer.name);
    assert.deepEqual(page.complaints, []);
  },

  'basket: a show whose seats are released leaves the others, and another seller is paid separately': async () => {
    const { house } = await newHouse(demo, `Next Door ${Date.now()}`);
    const other = await hold(house, await performance(house, 'Elsewhere'), ['A1']);
    const kept = await hold(demo, await performance(demo, 'Kept'), ['A1', 'A2']);
    const lost = await hold(demo, await performance(demo, 'Lost'), ['A1']);
    const page = await visitor(PHONE);
    await page.goto(linkTo(demo, other, kept, lost, { id: other.id.replace(/.{4}$/, '0000'), token: 'uht_cut' }));
    await payButton(page, '€45.00').waitFor();
    await page.getByText('the link is incomplete').waitFor();

    await api(demo, 'DELETE', `/api/v1/holds/${lost.id}`);
    await payButton(page, '€45.00').waitFor();
    await fillIn(page);
    await payButton(page, '€45.00').tap();
    await show(page, 'Lost').getByText('Your seats have been released').waitFor();
    await payButton(page, '€30.00').waitFor();
    await checkOnScreen(page.getByRole('region', { name: 'Time left' }).getByText('No longer in your order: Lost'));
    await button(page, 'See why').tap();
    await checkOnScreen(button(page, 'Try for the same seats'));
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Try for the same seats' }).tap();
    await payButton(page, '€45.00').waitFor();

    await page.getByText('You also have tickets for Elsewhere').waitFor();
    await page.getByRole('button', { name: 'Show these tickets' }).tap();
    await payButton(page, '€15.00').tap();
    await pay(page);
    await state(page, 'paid');
    await header(page).getByRole('link', { name: 'Basket 3 tickets' }).tap();
    await payButton(page, '€45.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'basket: a payment whose capture is declined is not called paid in another browser': async () => {
    const page = await visitor(PHONE);
    await page.goto(linkTo(demo, await hold(demo, await performance(demo, 'Declined'), ['A1'])));
    await fillIn(page);
    await payButton(page, '€15.00').tap();
    await reachPaymentPage(page);
    const other = await visitor(PHONE);
    await other.goto(page.url());
    await pay(other, '4000 0000 0000 0341');
    await other.getByRole('heading', { name: 'Your payment didn’t go through' }).waitFor();
    assert.match(other.url(), /redirect_status=succeeded/);
    assert.deepEqual([await barriers(other), other.complaints], [[], []]);
    await page.goBack();
    await state(page, 'failed');
    await page.getByRole('heading', { name: 'Order summary' }).waitFor();
  },
});
