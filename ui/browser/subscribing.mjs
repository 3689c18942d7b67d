// A buyer takes a subscription, and changes single dates of their season tickets.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { api } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { addToBasket, chooseFromList, fillIn, live, pay, setParty, state, takeBest, visitor } from './visitor.mjs';

const euros = (amount) => ({ amount, currency: 'EUR' });
const button = (page, name) => page.getByRole('button', { name });
const link = (page, name) => page.getByRole('link', { name });

/** Three plays at €20 each, or €45 together. The first has a second date, and the second has no seats A1 and A2. */
async function theatre(demo) {
  const { id: organization, key } = await api(demo, 'POST', '/api/v1/organizations', { name: 'Harrowick Stages' });
  const call = (method, path, body) => api({ ...demo, key }, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Corn Hall', ...address });
  const categories = [
    { category: 'Stalls', to: 'C' },
    { category: 'Back', from: 'D' },
  ];
  const sections = [{ name: 'Stalls', rows: 4, seats: 8, categories }];
  const plan = await call('POST', `/venues/${venue.id}/plans/generate`, { name: 'Main house', sections });
  const tier = (name) => ({ id: name.toLowerCase(), name, categories: [name], price: euros(2_000) });
  const price_tiers = [tier('Stalls'), tier('Back')];
  async function addPlay(title, ...days) {
    const [event, dates] = [await call('POST', '/events', { title }), []];
    for (const day of days) {
      const body = { plan: plan.id, price_tiers, starts_at: `2099-${day}T18:30:00Z`, state: 'on_sale' };
      dates.push(await call('POST', `/events/${event.id}/showtimes`, body));
    }
    await call('PATCH', `/events/${event.id}`, { state: 'published' });
    return dates[0];
  }
  const dates = [
    await addPlay('Moth', '01-13', '01-16'),
    await addPlay('Requiem', '02-10'),
    await addPlay('Seven', '03-17'),
  ];
  const showtimes = dates.map(({ id }) => id);
  const { places } = await call('GET', `/plans/${plan.id}/geometry`);
  const pit = places.slice(0, 2).map(({ id }) => id);
  await call('POST', '/blocks', { showtimes: [showtimes[1]], places: pit, reason: 'Orchestra pit' });
  await call('POST', '/packages', {
    pass: false,
    name: 'Tuesday Nights',
    showtimes,
    prices: [
      { tier: 'stalls', price: euros(4_500) },
      { tier: 'back', price: euros(4_500) },
      { tier: 'back', ticket_type: 'young', name: 'Under 30', price: euros(3_000) },
    ],
    exchanges: { until_minutes_before_start: 1_440, max: 2, free: 2, any_event: true },
    state: 'on_sale',
  });
  return { organization, event: dates[0].event, showtime: dates[0].id };
}

export const subscribing = (demo) => ({
  'a phone finds a subscription, gets seats with its ticket type, and adds single tickets': async () => {
    const [{ organization, showtime }, page] = [await theatre(demo), await visitor(SMALL_PHONE)];
    async function search(words) {
      await page.getByRole('search').getByRole('combobox').fill(words);
      await page.keyboard.press('Enter');
    }

    await page.goto(`${demo.url}/?organization=${organization}`);
    await link(page.getByRole('banner'), 'Subscriptions').click();
    await link(page, 'Tuesday Nights').waitFor();
    await page.goBack();
    await search('subscription');
    await page.getByText('0 events').waitFor();
    await link(page, 'Tuesday Nights').waitFor();
    await page.getByText('No events found').waitFor({ state: 'hidden' });
    await checkAllViews(page, 'subscription-search');
    await search('juggling');
    await page.getByText('No events found').waitFor();
    await search('tuesday');
    await link(page, 'Tuesday Nights').click();

    await link(page, 'Choose your places').first().click();
    await setParty(page, 1, 'Under 30');
    await setParty(page, 0);
    await takeBest(page);
    await page.locator('[data-hold]', { hasText: /Row D.*Under 30/s }).waitFor();
    await page.goto(`${demo.url}/s/${showtime}`);
    await takeBest(page);
    await page.locator('[data-season-terms]', { hasText: 'Subscriptions aren’t refundable' }).waitFor();
    await page.locator('[data-refund-rule]', { hasText: /^\s*Single tickets:/ }).waitFor();
    await checkAllViews(page, 'subscription-mixed-basket');

    await fillIn(page);
    await button(page, /^Pay €/).click();
    await pay(page);
    await link(page, /^Change date: Moth/).click();
    await button(page, /Friday, 19:30 Same seat/).click();
    await page.locator('[data-new-seats]').waitFor();
    assert.equal(await page.getByText('Change ticket type').count(), 0, 'the ticket stays Under 30');
    assert.deepEqual(page.complaints, []);
  },

  'a phone buys a subscription, changes one date of its season tickets and passes another on': async () => {
    const [{ event }, page] = [await theatre(demo), await visitor(SMALL_PHONE)];
    const night = (title) => page.locator('[data-night]', { hasText: title });

    await page.goto(`${demo.url}/e/${event}`);
    await link(page, 'Part of Tuesday Nights').click();
    await page.locator('[data-prices]', { hasText: /€60 as single tickets\s*€45\s*Save €15/ }).waitFor();
    await page.getByText('The saving includes any booking fees').waitFor();
    await checkAllViews(page, 'subscription');
    await link(page, 'Subscriptions').click();
    await link(page, 'Tuesday Nights').waitFor();
    await checkAllViews(page, 'subscriptions');
    await link(page, 'Tuesday Nights').click();

    await link(page, 'Choose your places').first().click();
    await live(page);
    await chooseFromList(page, 2);
    await page.locator('[data-substitutes]', { hasText: 'Seats 1 and 2: not in use on every date' }).waitFor();
    await addToBasket(page);
    await page.waitForURL('**/basket');
    await page.reload();
    await page.locator('[data-substitutes]', { hasText: /Different seats on one date\s*Requiem/ }).waitFor();
    await page.getByText('A subscription has no booking fees.').waitFor();
    await checkAllViews(page, 'subscription-basket');
    await fillIn(page);
    await button(page, 'Pay €90.00').click();
    await pay(page);
    await state(page, 'paid');

    await page.getByRole('img', { name: 'Season ticket code for the door, Stalls A-1' }).waitFor();
    await button(page, /^Stalls A-2/).click();
    await page.getByRole('img', { name: 'Season ticket code for the door, Stalls A-2' }).waitFor();
    assert.equal(await page.getByRole('img', { name: /code for the door/i }).count(), 1);
    await night('Requiem').getByText('Different seating').waitFor();
    const [cards] = await Promise.all([page.waitForEvent('download'), button(page, 'Print cards').click()]);
    assert.match(readFileSync(await cards.path(), 'latin1'), /\/Count 2\b/);

    await link(page, /^Change date: Moth/).click();
    await page.locator('#change-event').selectOption({ label: 'Seven' });
    await button(page, /Tuesday, 19:30 Already one of your dates/).waitFor();
    await page.locator('#change-event').selectOption({ label: 'Moth' });
    await button(page, /Friday, 19:30 Same seats/).click();
    await button(page, 'Change tickets').click();
    await night('Moth')
      .getByText(/Changed from Tue,? 13 January/)
      .waitFor();
    await page.getByText('You have 1 of your 2 free exchanges left.').waitFor();

    await button(page, /^Pass on: Seven/).click();
    await page.getByLabel('Their name').fill('Sam');
    await button(page, 'Transfer ticket').click();
    await night('Seven').getByText('Sam has the ticket, so your card won’t work').waitFor();
    await checkAllViews(page, 'season-ticket');
    await button(page, /^Take back/).click();
    await button(page, 'Yes, take back').click();
    await night('Seven').getByText('It’s yours again.').waitFor();

    await link(page, 'My tickets').click();
    await page.locator('[data-next]', { hasText: /Moth\s*Fri,? 16 January/ }).waitFor();
    assert.equal(await page.locator('[data-group] > ol > li').count(), 1);
    assert.deepEqual(page.complaints, []);
  },
});
