// Buyers change their tickets, choose after a cancellation, and return tickets for resale.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { answerWithheld } from './gifts.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { barriers, DESK, fillIn, pay, reachPaymentPage, state, visitor } from './visitor.mjs';

const RULE = { until_minutes_before_start: 1_440, any_event: false, max: 3, free: 1, fee: 200, lower_price: 'refund' };
const REFUNDS = { until_minutes_before_start: 1_440 };
const FAILS_AT_CAPTURE = '4000 0000 0000 0341';
const button = (page, name) => page.getByRole('button', { name });
const link = (page, name) => page.getByRole('link', { name });
const orderOf = (page) => new URL(page.url()).pathname.split('/')[2];
const heading = (page, name) => page.getByRole('heading', { name }).waitFor();

/** A theatre of its own, where an adult pays €20 on Tuesday and €28 on Friday, and a child half of that. */
async function theatre(demo, rules, size = { rows: 4, seats: 8 }) {
  const { key } = await api(demo, 'POST', '/api/v1/organizations', { name: 'Harrowick Stages' });
  const call = (method, path, body) => api({ ...demo, key }, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Corn Hall', ...address });
  const sections = [{ name: 'Stalls', ...size, categories: [{ category: 'Stalls' }] }];
  const plan = await call('POST', `/venues/${venue.id}/plans/generate`, { name: 'Main house', sections });
  const event = await call('POST', '/events', { title: 'The Salt Wedding', ...rules });
  async function addDate(day, amount) {
    const ticket_types = [
      { id: 'adult', name: 'Adult', price: { amount, currency: 'EUR' } },
      { id: 'child', name: 'Child', price: { amount: amount / 2, currency: 'EUR' } },
    ];
    const price_tiers = [{ id: 'stalls', name: 'Stalls', categories: ['Stalls'], ticket_types }];
    const body = { plan: plan.id, price_tiers, starts_at: `2099-03-${day}T18:30:00Z`, state: 'on_sale' };
    return (await call('POST', `/events/${event.id}/showtimes`, body)).id;
  }
  const [tuesday, friday] = [await addDate(17, 2_000), await addDate(20, 2_800)];
  await call('PATCH', `/events/${event.id}`, { state: 'published' });
  const { places } = await call('GET', `/plans/${plan.id}/geometry`);
  const hold = (showtime, seats) =>
    call('POST', `/showtimes/${showtime}/holds`, { places: seats.map((n) => places[n].id) });

  /** Buys seats A1 and A2 for Tuesday by card, and opens the order. */
  async function book(page) {
    const { id, token } = await hold(tuesday, [0, 1]);
    await page.goto(`${demo.url}/c/${id}#${token}`);
    await fillIn(page);
    const terms = await page.locator('.panel').innerText();
    await button(page, /^Pay/).click();
    await pay(page);
    await state(page, 'paid');
    return terms;
  }
  return { call, event: event.id, tuesday, friday, places, hold, book };
}

export const exchanges = (demo) => ({
  'the checkout says when it is already too late for a refund': async () => {
    const rules = { refunds: REFUNDS, exchanges: { ...RULE, until_minutes_before_start: 60 } };
    const { call, tuesday, hold } = await theatre(demo, rules);
    await call('PATCH', `/showtimes/${tuesday}`, { starts_at: new Date(Date.now() + 5 * 3_600_000).toISOString() });
    const [page, { id, token }] = [await visitor(SMALL_PHONE), await hold(tuesday, [0, 1])];
    await page.goto(`${demo.url}/c/${id}#${token}`);
    await page.getByText('The refund deadline for these tickets has already passed.').waitFor();
    assert.equal(await page.getByText('The exchange deadline').count(), 0);
  },

  'a buyer changes date on a phone and pays the difference': async () => {
    const { call, event, friday, hold, book } = await theatre(demo, { exchanges: RULE, refunds: REFUNDS });
    const page = await visitor(SMALL_PHONE);
    assert.match(await book(page), /until 24 hours before the start. Your first exchange is free; after that it’s €2/);
    const reference = await page.locator('[data-reference]').innerText();
    const sameSeats = button(page, /Friday, 19:30 Same seats €16 to pay/);
    const confirm = button(page, 'Pay €16.00 and change tickets');

    await link(page, 'Change date or seats').click();
    await sameSeats.click();
    await confirm.waitFor();
    await assert.rejects(hold(friday, [0, 1]), /seats-taken/);
    await page.goBack();
    const released = await until('going back releases the seats', () => hold(friday, [0, 1]));
    await call('DELETE', `/holds/${released.id}`);
    await page.reload();
    await sameSeats.waitFor();
    await checkAllViews(page, 'exchange-dates');
    await sameSeats.click();
    await confirm.waitFor();
    await page.reload();
    await page.getByText(/refund deadline doesn’t move.*16 March/).waitFor();
    await page.getByText('How we worked it out').click();
    await page.getByRole('row', { name: 'New tickets €56.00' }).waitFor();
    await checkAllViews(page, 'exchange-review');

    await confirm.click();
    await pay(page, FAILS_AT_CAPTURE);
    await page.getByRole('heading', { level: 1, name: 'Your change didn’t go through' }).waitFor();
    await link(page, 'Try again').click();
    await sameSeats.click();
    await confirm.click();
    await reachPaymentPage(page);
    await page.goBack();
    await heading(page, 'Payment not completed');
    await page.locator('[data-ticket]', { hasText: '17 March' }).getByRole('img').nth(1).waitFor();
    await pay(page);
    await heading(page, 'All changed!');
    await page.locator('[data-ticket]', { hasText: '20 March' }).getByRole('img').nth(1).waitFor();
    assert.equal(await page.locator('[data-ticket]').count(), 2);
    assert.equal(await page.locator('[data-reference]').innerText(), reference);
    assert.equal(await page.locator('[data-total]').innerText(), '€56.00');
    const elsewhere = await visitor(DESK);
    await elsewhere.goto(page.url().split('#')[0]);
    await heading(elsewhere, 'Just paid to change your tickets?');

    await call('PATCH', `/events/${event}`, { exchanges: { ...RULE, max: 1 } });
    await page.reload();
    await page.getByText('You’ve used all the online changes').waitFor();

    await link(page, 'My tickets').click();
    await page.locator('[data-group] li', { hasText: /20 Mar 2099.*2 tickets.*Ticket 1 of 2/s }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'after a cancellation a buyer exchanges one ticket for a seat of their choice and takes credit for the other':
    async () => {
      const { call, tuesday, book } = await theatre(demo, {});
      const page = await visitor(DESK);
      await book(page);
      await call('PATCH', `/showtimes/${tuesday}`, {
        state: 'cancelled',
        reason: 'Our lead is ill.',
        max_places_per_order: 1,
      });
      const nextWeek = new Date(Date.now() + 7 * 86_400_000).toISOString();
      await call('PUT', `/showtimes/${tuesday}/choice`, { until: nextWeek, default: 'refund' });
      await until('the node has the choice', async () => (await call('GET', `/showtimes/${tuesday}`)).choice);
      await page.reload();
      await page.getByText('If we don’t hear from you, we’ll refund you in full.').waitFor();
      assert.equal(await page.locator('[data-ticket] :is(img, a)').count(), 0);
      assert.equal(await button(page, 'Add to calendar').count(), 0);
      assert.deepEqual(await barriers(page), []);

      await link(page, 'Choose another date').click();
      await button(page, 'Change the first ticket').click();
      await page.getByText('Changing 1 of your 2 tickets').click();
      await page.getByRole('checkbox', { name: /Seat 2/ }).check();
      await heading(page, 'You can change one ticket at a time online');
      await page.getByRole('checkbox', { name: /Seat 2/ }).uncheck();
      await button(page, /Friday, 19:30 Same seat Nothing to pay/).click();
      await link(page, 'Choose other seats').click();
      await button(page, 'List').click();
      await page.getByRole('gridcell', { name: /Row C, Seat 1\b.*available/ }).click();
      assert.deepEqual(await barriers(page), []);
      await button(page, 'Continue').click();
      await button(page, 'Change tickets').click();
      await heading(page, '1 ticket changed');
      await page.locator('[data-ticket]:first-child', { hasText: /Row C, Seat 1.*20 March.*New ticket/s }).waitFor();

      await button(page, 'Take credit').click();
      await heading(page, 'Which tickets would you like credit for?');
      await button(page, 'Take credit for 1 ticket').click();
      await page.locator('[data-credited]', { hasText: '€20.00' }).waitFor();
      await heading(page, /^Your credit$/);
      assert.equal(await page.locator('[data-choice]').count(), 0);
      assert.deepEqual(page.complaints, []);
    },

  'a buyer pays the difference of an exchange with the credit from their order': async () => {
    const { call, book } = await theatre(demo, { exchanges: RULE });
    const page = await visitor({ ...SMALL_PHONE, serviceWorkers: 'block' });
    await book(page);
    const { id, tickets } = await call('GET', `/orders/${orderOf(page)}`);
    await call('POST', `/orders/${id}/refunds`, { tickets: [tickets[1].id], to_gift_voucher: true });
    await page.reload();
    await link(page, 'Change date or seats').click();
    await button(page, /Friday, 19:30 Same seat €8 to pay/).click();
    await page.getByText('You have €20.00 of credit.').waitFor();
    await page.getByText('Have a gift voucher?').click();
    await page.getByLabel('Gift voucher code').fill('DISPUTED');
    await answerWithheld(page, 0, 500);
    await button(page, 'Redeem').click();
    await page.getByRole('alert').getByText('This credit is on hold').waitFor();
    await answerWithheld(page, 200, 300);
    await button(page, 'Redeem').click();
    await page.getByText('Another €3.00 is on hold').waitFor();
    await checkAllViews(page, 'exchange-credit');
    await button(page.locator('[data-gift]'), 'Remove').click();
    await button(page, 'Use my credit').click();
    await page.locator('[data-gift]', { hasText: /Your credit\s*−€8.00/ }).waitFor();
    await button(page, 'Pay with credit and change tickets').click();
    await heading(page, 'All changed!');
    assert.equal((await call('GET', `/orders/${id}`)).credit[0].balance.amount, 1_200);
    await page.getByText('Left to spend: €12.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'the link of a transferred ticket follows it through two exchanges': async () => {
    const { call, friday, hold, book } = await theatre(demo, {});
    const [page, friend] = [await visitor(DESK), await visitor(SMALL_PHONE)];
    async function transfer(from, name) {
      await from.getByText('Transfer a ticket').click();
      await from.getByLabel('Their name').fill(name);
      await button(from, 'Transfer ticket').click();
      return link(from, '/t/tkt_').textContent();
    }
    await book(page);
    await friend.goto(await transfer(page, 'Zoe'));
    await page.getByText(/take the ticket back/i).waitFor();
    assert.equal(await page.getByLabel('Which ticket?').count(), 0, 'only the other ticket is left to transfer');

    let { tickets } = await call('GET', `/orders/${orderOf(page)}`);
    for (const seat of [4, 5]) {
      const old = tickets.find(({ state, holder }) => state === 'valid' && holder);
      const body = { tickets: [old.id], holds: [(await hold(friday, [seat])).id], waive_difference: true };
      ({ tickets } = await call('POST', `/orders/${old.order}/exchanges`, body));
    }
    const code = (on) => on.getByRole('img', { name: /^Code for the door.*Seat 6/ }).waitFor();
    await friend.reload();
    await code(friend);
    await friend.getByText('Your ticket has been exchanged').waitFor();
    await checkAllViews(friend, 'ticket-exchanged');
    await Promise.all([friend.waitForEvent('download'), button(friend, 'PDF').click()]);

    await page.goto(await transfer(friend, 'Max'));
    await code(page);
    await friend.reload();
    await heading(friend, 'This ticket has been transferred');
    assert.deepEqual([...page.complaints, ...friend.complaints], []);
  },

  'a buyer returns two tickets for resale, takes one back and is repaid for the other': async () => {
    const { call, tuesday, places, hold, book } = await theatre(
      demo,
      { resale: true, refunds: REFUNDS },
      { rows: 1, seats: 3 },
    );
    const sell = ({ id }, name) =>
      call('POST', '/orders', { holds: [id], buyer: { name }, payment: { method: 'box_office', kind: 'cash' } });
    const neighbour = await sell(await hold(tuesday, [2]), 'Kim Reed');
    const page = await visitor(DESK);
    await book(page);
    await button(page, 'Return for resale').click();
    await page.getByText('You can still get a full refund').waitFor();
    for (const seat of [1, 2]) await page.getByRole('checkbox', { name: `Seat ${seat} €20.00 back` }).check();
    const [request] = await Promise.all([page.waitForRequest('**/returns'), button(page, 'Return 2 tickets').click()]);
    assert.equal(request.postDataJSON().tickets.length, 2);
    await heading(page, 'Your tickets are up for resale');
    assert.equal(await page.locator('[data-ticket]').count(), 0);

    const moves = [{ ticket: neighbour.tickets[0].id, place: places[0].id }];
    await call('POST', `/showtimes/${tuesday}/reseat`, { moves });
    await page.reload();
    await page.getByText(/The seat has changed.*Seat 1.*you’ll get.*Seat 3/s).waitFor();
    await checkAllViews(page, 'resale-moved');
    await button(page, 'Take it back').first().click();
    await page.getByRole('img', { name: /^Code for the door.*Seat 3/ }).waitFor();
    const held = await hold(tuesday, [1]);
    await button(page, 'Take it back').click();
    await page.locator('[data-resale=wanted_back]').waitFor();
    await sell(held, 'Robin Ash');
    await page
      .getByRole('listitem')
      .filter({ hasText: /Ticket resold\s*€20.00/ })
      .waitFor();
    await page.getByRole('row', { name: 'Total after returns €20.00' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },
});
