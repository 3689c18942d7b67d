//! The basket: several performances with one payment, ticket types that change in place, and what the header leads to.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { barriers, fillIn, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';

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

export const basket = (demo) => ({
  'basket: a family buys two shows with one payment, with Back and reload at every step': async () => {
    const { house } = await newHouse(demo, `Family Stage ${Date.now()}`);
    const fees = [{ name: 'Booking fee', amount: euros(100), per: 'order' }];
    const questions = [{ id: 'age', text: 'Age', per: 'ticket' }];
    const boat = await performance(house, 'Paper Boat', { fees });
    const moon = await performance(house, 'Tin Moon', { fees, questions, starts_at: '2099-01-08T15:00:00Z' });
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
    await takeBest(page);
    await show(page, 'Paper Boat').getByRole('combobox').last().selectOption('child');
    await payButton(page, '€24.00').waitFor();
    await fillIn(page, 'Ada Lovelace', 'ada.family@example.org');
    await page.reload();
    await payButton(page, '€24.00').waitFor();
    await page.getByRole('link', { name: 'Add another show' }).click();
    await header(page).getByRole('link', { name: 'Basket 2 tickets' }).waitFor();
    await page.goBack();
    await payButton(page, '€24.00').waitFor();

    await page.goto(`${demo.url}/s/${moon}`);
    await takeBest(page);
    // The fee per order is paid once.
    await payButton(page, '€54.00').waitFor();
    await page.goBack();
    await page.reload();
    await page.goto(`${demo.url}/help`);
    await backToBasket();
    assert.equal(await page.getByRole('timer').count(), 1);
    await show(page, 'Tin Moon').getByRole('combobox').last().selectOption('child');
    await payButton(page, '€47.00').waitFor();
    await page.getByLabel(/^Age/).last().fill('7');

    // An answer stays with its seat when the tickets before it come and go.
    await show(page, 'Paper Boat')
      .getByRole('button', { name: /^Remove Stalls/ })
      .last()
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
    await page.locator('input[name=number]').waitFor();
    await page.goBack();
    await page.getByText('ada.family@example.org').waitFor();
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
    await page.locator('.pass', { hasText: order.tickets[3].number }).getByText('Tin Moon').waitFor();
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
    assert.deepEqual(page.complaints, []);
  },

  'basket: changing ticket types gives nothing to the waitlist, neither in an offer nor afterwards': async () => {
    const showtime = await performance(demo, 'Last Three', { seats: 3 });
    const all = await hold(demo, showtime, ['A1', 'A2', 'A3']);
    const wait = (name, quantity) =>
      api(demo, 'POST', `/api/v1/showtimes/${showtime}/waitlist`, {
        quantity,
        buyer: { name, email: `${name}-${showtime}@example.org` },
      });
    const [wanda, nora] = [await wait('Wanda', 3), await wait('Nora', 2)];
    await api(demo, 'DELETE', `/api/v1/holds/${all.id}`);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/w/${wanda.id}#${wanda.token}`);
    await page.getByText('Book for €45').tap();
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    await until(
      'the form is filled in',
      async () => (await page.getByLabel('Name', { exact: true }).inputValue()) === 'Wanda',
    );
    for (const seat of [2, 3])
      await page.getByLabel(`Ticket type for Stalls, Row A, Seat ${seat}`).selectOption('child');
    await payButton(page, '€31.00').tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await page.locator('.pass', { hasText: 'Child' }).count(), 2);
    assert.equal((await api(demo, 'GET', `/api/v1/waitlist/${nora.id}`)).state, 'waiting');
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
    await page.getByRole('button', { name: 'Get more time' }).tap();
    for (const { id, extensions_left: before } of [other, kept, lost])
      await until(
        'it is extended',
        async () => (await api(id === other.id ? house : demo, 'GET', `/api/v1/holds/${id}`)).extensions_left < before,
      );

    await api(demo, 'DELETE', `/api/v1/holds/${lost.id}`);
    await payButton(page, '€45.00').waitFor();
    await fillIn(page);
    await payButton(page, '€45.00').tap();
    await show(page, 'Lost').getByText('Your seats have been released').waitFor();
    await payButton(page, '€30.00').waitFor();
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
    await page.locator('input[name=number]').waitFor();
    const other = await visitor(PHONE);
    await other.goto(page.url());
    await pay(other, '4000 0000 0000 0341');
    await other.getByRole('heading', { name: 'Your payment didn’t go through' }).waitFor();
    assert.match(other.url(), /redirect_status=succeeded/);
    assert.deepEqual([await barriers(other), other.complaints], [[], []]);
  },
});
