// Subscribers go from one season into the next: they keep their seats, move, end, or cancel a continuing subscription.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { signInByLink } from './sign-in-link.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { addToBasket, chooseFromList, fillIn, live, pay, reachPaymentPage, state, visitor } from './visitor.mjs';

const euros = (whole) => ({ amount: whole * 100, currency: 'EUR' });
const inSeconds = (seconds) => new Date(Date.now() + seconds * 1_000).toISOString();
const DAY = 86_400;
const button = (page, name) => page.getByRole('button', { name });
const link = (page, name) => page.getByRole('link', { name });

/** Two seasons of two plays. Rows A and B cost €30 for a season, and rows C and D €20. */
export async function theatre(demo, continuing, house = undefined) {
  const { key } = house ?? (await api(demo, 'POST', '/api/v1/organizations', { name: 'Harrowick Stages' }));
  const call = (method, path, body) => api({ ...demo, key }, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Corn Hall', ...address });
  const categories = [
    { category: 'Front', to: 'B' },
    { category: 'Back', from: 'C' },
  ];
  const sections = [{ name: 'Stalls', rows: 4, seats: 8, categories }];
  const plan = await call('POST', `/venues/${venue.id}/plans/generate`, { name: 'Main house', sections });
  const { places } = await call('GET', `/plans/${plan.id}/geometry`);
  const ids = (...seats) => seats.map((seat) => places.find(({ label }) => label === `Stalls ${seat}`).id);
  const tier = (name, price) => ({ id: name.toLowerCase(), name, categories: [name], price: euros(price) });
  if (continuing) {
    const seller = { name: 'Harrowick GmbH', address: 'Ufer 2\n1020 Wien', country: 'AT', tax_id: 'ATU12345678' };
    const settings = { prefix: 'H-', footer: '', exemption_reason: 'Exempt', due_days: 14 };
    await call('PUT', '/invoice-settings', { seller, ...settings });
  }
  async function addSeason(year, titles) {
    const showtimes = [];
    for (const [n, title] of titles.entries()) {
      const event = await call('POST', '/events', { title });
      const date = { plan: plan.id, starts_at: `${year}-0${n + 1}-13T18:30:00Z`, state: 'on_sale' };
      const price_tiers = [tier('Front', 20), tier('Back', 15)];
      showtimes.push((await call('POST', `/events/${event.id}/showtimes`, { ...date, price_tiers })).id);
      await call('PATCH', `/events/${event.id}`, { state: 'published' });
    }
    const prices = [
      { tier: 'front', price: euros(30) },
      { tier: 'back', price: euros(20) },
    ];
    return call('POST', '/packages', {
      pass: false,
      name: `Tuesday Nights ${year}`,
      showtimes,
      prices,
      continuing,
      state: 'on_sale',
    });
  }
  const [first, next] = [await addSeason(2098, ['Moth', 'Requiem']), await addSeason(2099, ['Parrot', 'Seven'])];
  await call('PATCH', `/packages/${next.id}`, { on_sale_from: inSeconds(60 * DAY) });

  async function sell(buyer, ...seats) {
    const hold = await call('POST', `/packages/${first.id}/holds`, { places: ids(...seats).map((id) => ({ id })) });
    const payment = { method: 'box_office', tenders: [{ method: 'cash' }] };
    const order = await call('POST', '/orders', { holds: [hold.id], buyer, payment });
    return `${demo.url}/o/${order.id}#${hold.token}`;
  }
  const renewal = `/packages/${next.id}/renewal`;
  const isDone = async () => !(await call('GET', renewal)).progress;
  const setDeadline = (seconds) =>
    call('PUT', renewal, { answer_by: inSeconds(seconds), swaps_until: inSeconds(40 * DAY) });
  /** Returns the subscribers' codes by their names. */
  async function openRenewal() {
    await call('POST', `/packages/${next.id}/rollover`, { from: first.id });
    await until('the seats are rolled over', isDone);
    await setDeadline(30 * DAY);
    await until('the subscribers are invited', isDone);
    const { items } = await call('GET', `/seat-rights?package=${next.id}`);
    return Object.fromEntries(items.map(({ name, code }) => [name, code]));
  }
  return { call, ids, first, next, sell, openRenewal, setDeadline };
}

async function subscribe(page, email, atCheckout = async () => undefined) {
  await link(page, 'Choose your places').first().click();
  await live(page);
  await chooseFromList(page, 2);
  await addToBasket(page);
  await fillIn(page, 'Ada Lovelace', email);
  await atCheckout();
  await button(page, 'Pay €60.00').click();
  await pay(page);
  await state(page, 'paid');
}

export const renewing = (demo) => ({
  'one link: a subscriber without their code finds the season ticket and each renewal once': async () => {
    const [{ sell, openRenewal }, page] = [await theatre(demo, false), await visitor(SMALL_PHONE)];
    const email = `okri${Date.now()}@example.org`;
    const forwarded = await sell({ name: 'Ben Okri', email }, 'D-1', 'D-2');
    const details = { name: 'Ben Okri', emails: [email] };
    const other = await theatre(demo, false);
    await other.call('POST', `/packages/${other.next.id}/subscriber-imports`, {
      subscribers: [{ details, place: 'Stalls C 5' }],
    });
    const codes = [await openRenewal(), await other.openRenewal()].map((byName) => byName['Ben Okri']);

    await page.goto(forwarded);
    await page.locator('[data-renewal]', { hasText: 'You’ll need the code' }).waitFor();
    await checkAllViews(page, 'renewal on a forwarded order');
    await link(page, 'See your renewal').click();
    await page.getByLabel('Renewal code').waitFor();
    await signInByLink(demo, page, email);
    await page.locator('[data-season] [data-renewal]').waitFor();
    await page.locator(`a[href$="${codes[1]}"]`).waitFor();
    assert.equal(await page.locator('[data-renewal]').count(), 2);
    await checkAllViews(page, 'My tickets with renewals');
    await link(page, 'See your renewal').first().click();
    await button(page, 'Keep my seats for €40').click();
    await button(page, 'Pay €40.00').waitFor();

    await page.goto(`${demo.url}/find`);
    await button(page, /^Sign out$/).click();
    await button(page, 'E-mail me a link').waitFor();
    const left = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
    assert.doesNotMatch(left, new RegExp(`${codes.join('|')}|uht_|Okri`));
    assert.deepEqual(page.complaints, []);
  },

  'subscribers renew for the next season: one pays on a phone, one moves, one ends and thinks again': async () => {
    const [{ call, ids, first, next, sell, openRenewal, setDeadline }, page] = [
      await theatre(demo, false),
      await visitor(SMALL_PHONE),
    ];
    await page.goto(`${demo.url}/subscriptions/${first.id}`);
    await page.getByText('we’ll offer you your seats first').waitFor();
    await subscribe(page, 'ada.renews@example.org');
    await sell({ name: 'Ben Okri', email: 'ben.renews@example.org' }, 'D-1', 'D-2');
    const details = { name: 'Cem Aydin', postal_address: 'Ring 1\n1010 Wien' };
    await call('POST', `/packages/${next.id}/subscriber-imports`, { subscribers: [{ details, place: 'Stalls C 5' }] });
    await call('POST', '/blocks', {
      showtimes: [next.showtimes[1]],
      places: ids('A-1', 'A-2'),
      reason: 'Orchestra pit',
    });
    await call('POST', '/funds', { name: 'Schools Fund', amounts: [500] });
    const codes = await openRenewal();

    await page.reload();
    await page.locator('[data-renewal]', { hasText: 'It’s time to renew: Tuesday Nights 2099' }).waitFor();
    await link(page, 'See your renewal').click();
    await page.getByLabel('Renewal code').fill(codes['Ada Lovelace']);
    await button(page, 'Show my seats').click();
    await state(page, 'same');
    await page.getByRole('heading', { name: 'Stalls, Row A, Seats 1 and 2' }).waitFor();
    await page.getByText('Single tickets would cost €80').waitFor();
    await page.locator('li', { hasText: 'Seven' }).locator('[data-substitutes]').waitFor();
    await checkAllViews(page, 'renewal');
    await button(page, 'Keep my seats for €60').click();
    await button(page, 'Pay €60.00').waitFor();
    await page.goBack();
    await button(page, 'Keep my seats for €60').click();
    await button(page, 'Remove all tickets for Tuesday Nights 2099').click();
    await button(page, 'Undo').click();
    await link(page, 'Back to your renewal').waitFor();
    assert.equal(await page.locator('[data-hold]').count(), 1);
    const email = page.getByRole('textbox', { name: 'E-mail' });
    await until('the address is filled in', async () => (await email.inputValue()) === 'ada.renews@example.org');
    await button(page, 'Pay €60.00').click();
    await reachPaymentPage(page);
    await page.goBack();
    await button(page, 'Change my order').click();
    await link(page, 'Back to your renewal').waitFor();
    await button(page, 'Pay €60.00').waitFor();
    assert.equal(await page.locator('[data-offer]').count(), 0, 'a renewal asks for no donation');
    await button(page, 'Pay €60.00').click();
    await pay(page);
    await state(page, 'paid');
    await page.goto(`${demo.url}/renew#${codes['Ada Lovelace']}`);
    await state(page, 'kept');
    await link(page, 'See my season tickets').click();
    await page.locator('[data-next]', { hasText: 'Parrot' }).waitFor();

    const cem = await visitor(SMALL_PHONE);
    await cem.goto(`${demo.url}/renew`);
    await cem.getByLabel('Renewal code').fill('R4WD-8HNC-2MXQ-7TVA-K93B');
    await button(cem, 'Show my seats').click();
    await cem.getByText('We don’t recognise that code').waitFor();
    await checkAllViews(cem, 'renewal-code');
    await cem.getByLabel('Renewal code').fill(codes['Cem Aydin'].toLowerCase().replaceAll('-', ' '));
    await cem.keyboard.press('Enter');
    await cem.getByRole('heading', { name: 'Same seat next season?' }).waitFor();
    await cem.getByText('Pause for a season', { exact: true }).click();
    await button(cem, 'Yes, pause for a season').click();
    await state(cem, 'paused');
    await button(cem, 'Change my answer').click();
    await state(cem, 'same');
    await cem.getByText('Cancel my subscription', { exact: true }).click();
    await button(cem, 'Yes, cancel my subscription').click();
    await state(cem, 'ended');
    const successor = { details: { ...details, name: 'Dora Weiss' }, place: 'Stalls C 5' };
    // The seat goes while the answer is on its way, because a page that has refreshed no longer offers the button.
    const giveSeatAway = async (route) => {
      await call('POST', `/packages/${next.id}/subscriber-imports`, { subscribers: [successor] });
      await route.continue();
    };
    await cem.route('**/answer', giveSeatAway, { times: 1 });
    await button(cem, 'Change my answer').click();
    await cem.getByText('Sorry, your seats have gone to someone else').waitFor();
    assert.equal(await button(cem, 'Change my answer').count(), 0);
    await checkAllViews(cem, 'renewal-seat-gone');

    const ben = await visitor(SMALL_PHONE);
    const wishes = ben.getByRole('list', { name: 'Your wishes' }).first();
    await ben.goto(`${demo.url}/renew#${codes['Ben Okri']}`);
    await ben.getByText('Ask for other seats').click();
    await button(ben, 'Front €20 more').click();
    await button(ben, /^Particular seats/).click();
    await button(ben, /^List$/).click();
    await ben.getByRole('gridcell', { name: /^Row B, Seat 8/ }).click();
    await button(ben, 'Add wish').click();
    await button(ben, 'Move up: Stalls, Row B, Seats 7 and 8').click();
    await checkAllViews(ben, 'renewal-wishes');
    await button(ben, 'Send my wishes').click();
    await state(ben, 'moving');
    assert.match(await wishes.innerText(), /Seats 7 and 8\s+€20 more\s+2\s+Front/);
    // A deadline that has passed by the time the node handles the request is refused.
    await setDeadline(6);
    await until('the swap round is over', () => call('POST', `/packages/${next.id}/swaps`, {}));
    await ben.reload();
    await state(ben, 'moved');
    await ben.getByRole('heading', { name: 'Stalls, Row B, Seats 7 and 8' }).waitFor();
    await ben.locator('[data-former]', { hasText: 'Row D, Seats 1 and 2' }).waitFor();
    await button(ben, 'Take these seats for €60').waitFor();
    assert.deepEqual(
      [page, cem, ben].flatMap(({ complaints }) => complaints),
      [],
    );
  },

  'a dearer season needs the subscriber’s yes, and includes a postponed date': async () => {
    const [{ call, next, sell, openRenewal }, page] = [await theatre(demo, true), await visitor(SMALL_PHONE)];
    await sell({ name: 'Ben Okri', email: 'ben.dearer@example.org' }, 'D-1');
    const prices = [
      { tier: 'front', price: euros(30) },
      { tier: 'back', price: euros(24) },
    ];
    await call('PATCH', `/packages/${next.id}`, { prices });
    const codes = await openRenewal();
    await call('PATCH', `/showtimes/${next.showtimes[0]}`, { state: 'postponed', reason: 'Our lead is ill.' });
    const postponed = page.locator('li', { hasText: 'Parrot' }).getByText('New date to be announced');

    await page.goto(`${demo.url}/renew#${codes['Ben Okri']}`);
    await page.getByText('The price of a whole season has gone up from €20').waitFor();
    await page.getByText('After that we’ll release it.').waitFor();
    await postponed.waitFor();
    await checkAllViews(page, 'renewal-dearer');
    // A new subscription in Front costs €15 without the postponed date, but a renewal costs €30.
    await page.getByText('Ask for other seats').click();
    await button(page, 'Front €6 more').waitFor();
    await button(page, 'Renew and pay €24 by invoice').waitFor();
    await button(page, 'Pay online instead').click();
    await page.getByText('Show all 2 dates').click();
    await postponed.waitFor();
    await button(page, 'Pay €24.00').waitFor();
    const email = page.locator('input[type=email]');
    await until('the buyer is filled in', async () => (await email.inputValue()) === 'ben.dearer@example.org');
    assert.equal(await page.locator('input[autocomplete=name]').inputValue(), 'Ben Okri');
    assert.deepEqual(page.complaints, []);
  },

  'a continuing subscription says so, renews on invoice, and is cancelled with or without a refund': async () => {
    const [{ first, sell, openRenewal }, page] = [await theatre(demo, true), await visitor(SMALL_PHONE)];
    const continues = { hasText: /until you cancel.*at least 14 days before.*higher price unless you agree/ };
    await page.goto(`${demo.url}/terms?of=${first.organization}`);
    await page.locator('main p', continues).waitFor();
    await page.goto(`${demo.url}/subscriptions/${first.id}`);
    await page.locator('[data-renews]', continues).waitFor();
    await subscribe(page, 'ada.continues@example.org', () => page.locator('[data-season-terms]', continues).waitFor());
    const bensOrder = await sell({ name: 'Ben Okri', email: 'ben.continues@example.org' }, 'D-1');
    const codes = await openRenewal();

    const adasOrder = page.url();
    await page.goto(`${demo.url}/find`);
    await signInByLink(demo, page, 'ada.continues@example.org');
    await page.goto(adasOrder);
    await link(page, 'See your renewal').click();
    await page.getByText('your subscription continues and we’ll send you an invoice').waitFor();
    await checkAllViews(page, 'renewal-continuing');
    await button(page, 'Renew and pay €60 by invoice').click();
    await state(page, 'kept');
    await page.goBack();
    await page.getByText('You’ve already renewed for Tuesday Nights 2099').waitFor();
    await link(page.locator('[data-continuing]'), 'See your renewal').click();
    await link(page, 'See my season tickets').click();
    await page.locator('h2:has-text("Your payment is still due") ~ .cards [data-season]').waitFor();
    await checkAllViews(page, 'renewal-invoice');
    await link(page, 'Cancel subscription').click();
    await page.getByLabel('As soon as possible').check();
    await checkAllViews(page, 'subscription-cancellation');
    assert.equal(await link(page, 'Withdraw from contract').count(), 0);
    await button(page, 'Cancel now').click();
    await page
      .locator('[data-notice=open]', { hasText: /straight away.*€60.00 comes off the unpaid invoice/s })
      .waitFor();
    await button(page, 'Cancel now').click();
    await page.locator('[data-notice=carried_out]').waitFor();
    await link(page, 'View your order').click();
    await state(page, 'refunded');

    await page.goto(bensOrder);
    await button(page, /^Pass on: Moth/).click();
    await page.getByLabel('Their name').fill('Sam');
    await button(page, 'Transfer ticket').click();
    await page.getByText('Sam has the ticket').waitFor();
    await page.reload();
    await link(page, 'Cancel subscription').click();
    await button(page, 'Cancel now').click();
    await page.locator('[data-notice=carried_out]', { hasText: /ends with this season.*won’t be renewed/s }).waitFor();
    await link(page, 'View your order').click();
    await page.getByRole('img', { name: /^Season ticket code for the door/ }).waitFor();
    await page.getByText('This subscription is cancelled.').waitFor();
    assert.equal(await link(page, 'Cancel subscription').count(), 0);
    await link(page, 'Give up the remaining dates too').click();
    await button(page, 'Cancel now').click();
    // Each date's share is €10, and a single ticket costs €15.
    await page.getByText(/The refund is €5.00.*single-ticket price.*€5.00 smaller/s).waitFor();
    await page.goto(`${demo.url}/renew#${codes['Ben Okri']}`);
    await state(page, 'ended');
    assert.deepEqual(page.complaints, []);
  },

  'leaving: one season ends when it is cancelled, and a changed refund is shown first': async () => {
    const page = await visitor(SMALL_PHONE);
    const cancel = (order) => page.goto(order.replace('/o/', '/withdraw?cancel&order='));
    const buyer = { name: 'Ben Okri', email: 'ben.leaves@example.org' };
    await cancel(await (await theatre(demo, false)).sell(buyer, 'D-1'));
    await button(page, 'Cancel now').click();
    await page.locator('[data-notice=carried_out]', { hasText: 'won’t be renewed' }).waitFor();
    await link(page, 'View your order').click();
    await page.getByText('This subscription is cancelled.').waitFor();

    const { call, sell } = await theatre(demo, true);
    const order = await sell(buyer, 'D-1');
    await cancel(order);
    await page.getByLabel('As soon as possible').check();
    await button(page, 'Cancel now').click();
    await page.locator('[data-notice=open]', { hasText: /check the amount.*The refund is €20.00/s }).waitFor();
    const { id, tickets } = await call('GET', `/orders/${/ord_\w+/.exec(order)[0]}`);
    await call('POST', `/orders/${id}/refunds`, { tickets: [tickets[0].id] });
    await button(page, 'Cancel now').click();
    await page.getByText('The refund has changed').waitFor();
    await page.locator('[data-notice=open]', { hasText: 'The refund is €10.00' }).waitFor();
    await button(page, 'Cancel now').click();
    await page.locator('[data-notice=carried_out]', { hasText: 'The refund is €10.00' }).waitFor();
  },
});
