// What the event's page, the seat page, the widget, the pre-rendered page and schema.org say about a sale.
import assert from 'node:assert/strict';
import { PORT } from '../demo.mjs';
import { restoreToBefore, withOwnNode } from '../own-node.mjs';
import { findBest } from '../visitor.mjs';
import { button, euros, inHours, says, scenariosFor, stage } from './stage.mjs';

const OPENS = '2098-03-04T09:00:00Z';
const FROM = /On sale from Tuesday,? 4 March 2098, 10:00/;
const hide = ({ change, tier }) =>
  change({ price_tiers: [{ ...tier, ticket_types: [{ id: 'club', name: 'Club', price: euros(9), hidden: true }] }] });

/**
 * `shop` is what the event's page and the widget say, and `seats` what the seat page says instead of selling. `plain` is
 * for the pre-rendered page, if it differs. `offer` is the availability for schema.org: `null` for an offer without one.
 */
const CASES = {
  open: { reach: () => undefined, shop: /from €20/, offer: 'InStock' },
  few: { reach: ({ hold }) => hold(19), shop: /Only 1 left/, plain: /Last tickets/, offer: 'InStock' },
  box_office: {
    port: PORT + 52,
    reach: () => undefined,
    shop: /Box office only/,
    seats: /can’t be paid for online/,
    widget: /can’t be paid for online/,
    offer: 'InStoreOnly',
  },
  members_only: {
    async reach(house) {
      await hide(house);
      await house.call('POST', '/membership-schemes', { name: 'Friends', ticket_types: ['club'] });
    },
    shop: /Members only/,
  },
  holders_only: {
    async reach({ call, change, addDate }) {
      const showtimes = [await addDate(14, euros(20)), await addDate(15, euros(20))];
      const { id } = await call('POST', '/packages', {
        name: 'Weekend',
        showtimes,
        prices: [{ tier: 'stalls', price: euros(30) }],
        state: 'on_sale',
      });
      await change({ only_for: [{ package: id }] });
    },
    shop: /Weekend holders only/,
    plain: /holders/i,
  },
  code_only: { reach: hide, shop: /Only with a code/ },
  presale: {
    async reach({ call, change }) {
      const { id } = await call('POST', '/vouchers', { code: 'EARLY', discount: { basis_points: 1_000 } });
      await change({ on_sale_from: OPENS, presales: [{ voucher: id, from: inHours(-1) }] });
    },
    shop: FROM,
    seats: /presale/i,
    offer: null,
  },
  not_yet: { reach: ({ change }) => change({ on_sale_from: OPENS }), shop: FROM, offer: null },
  paused: {
    port: PORT + 58,
    reach: ({ cluster }) => restoreToBefore(cluster, () => undefined),
    shop: /Booking is paused/,
    offer: null,
  },
  sold_out: { reach: ({ hold }) => hold(20), shop: /Sold out/, offer: 'SoldOut' },
  closed: { reach: ({ change }) => change({ on_sale_until: inHours(-1) }), shop: /Sales closed/ },
  postponed: { reach: ({ change }) => change({ state: 'postponed' }), shop: /Postponed/ },
  cancelled: { reach: ({ change }) => change({ state: 'cancelled' }), shop: /Cancelled/ },
  over: {
    reach: ({ change }) => change({ starts_at: inHours(-5) }),
    shop: /No dates at the moment/,
    seats: /Sales closed/,
  },
};

async function read(house, status, { reach, shop, seats = shop, widget = shop, plain = shop, offer }) {
  const { page, cluster, call, event, showtime } = house;
  await reach(house);
  assert.equal((await call('GET', `/showtimes/${showtime}?consistency=linearizable`)).sale.status, status);
  const shows = (text) => page.locator('main').getByText(text).filter({ visible: true }).first().waitFor();

  const html = await (await fetch(`${cluster.url}/e/${event}`, { headers: { accept: 'text/html' } })).text();
  const body = html.slice(html.indexOf('<main'), html.indexOf('</main>')).replaceAll(/<[^>]+>/g, '');
  assert.match(body, plain);
  const { offers } = (await call('GET', `/events/${event}/jsonld`))['@graph'][0];
  assert.equal(offers && (offers.availability?.replace('https://schema.org/', '') ?? null), offer);

  const canBook = offer === 'InStock';
  await page.goto(`${cluster.url}/e/${event}`);
  await page.locator('html:not(:has(#prerendered)) main h1').waitFor();
  await shows(shop);
  await page.goto(`${cluster.url}/s/${showtime}`);
  await shows(canBook ? 'Who’s coming?' : seats);
  await page.goto(house.website);
  await shows(canBook ? /^Find best/ : widget);
  assert.deepEqual(page.complaints, []);
}

export const saleSentences = (demo) => ({
  ...scenariosFor('SaleStatus', CASES, (status, one) => {
    const play = async (cluster) => read(await stage(demo, cluster), status, one);
    return one.port ? withOwnNode({ port: one.port }, play) : play(demo);
  }),

  'sentences: a festival that has begun is still sold, and names its last day': async () => {
    const { page, change, event, showtime, website, addDate } = await stage(demo);
    const ends_at = inHours(72);
    await change({ starts_at: inHours(-3), ends_at, on_sale_until: inHours(48) });
    await addDate(20, euros(20));
    const day = new Date(ends_at).toLocaleDateString('en-GB', {
      day: 'numeric',
      month: 'short',
      timeZone: 'Europe/Vienna',
    });
    for (const [url, row] of [
      [`${demo.url}/e/${event}`, '.showtime'],
      [website, '.date'],
    ]) {
      await page.goto(url);
      await page.locator(row, { hasText: new RegExp(`– .*${day}.*On sale until`, 's') }).waitFor();
    }
    await page.goto(`${demo.url}/s/${showtime}`);
    await says(page, 'Who’s coming?');
  },

  'sentences: an early bird is suggested, and gives way to the full price when it runs out': async () => {
    const { page, call, change, tier, event, showtime } = await stage(demo);
    const ticket_types = [
      { id: 'full', name: 'Full', price: euros(30) },
      { id: 'early', name: 'Early bird', price: euros(20), quota: 2 },
      { id: 'infant', name: 'Infant', price: euros(0), quota: 5 },
    ];
    await change({ price_tiers: [{ ...tier, ticket_types }] });
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator('.showtime', { hasText: 'from €20' }).waitFor();
    await page.goto(`${demo.url}/s/${showtime}`);
    await findBest(page);
    await page.getByText('€40').filter({ visible: true }).first().waitFor();
    const places = ['Stalls-B-1', 'Stalls-B-2'].map((id) => ({ id, ticket_type: 'early' }));
    await call('POST', `/showtimes/${showtime}/holds`, { places });
    await button(page, 'Add to basket').click();
    await says(page, 'There aren’t enough “Early bird” tickets left');
    await button(page, 'Add to basket').click();
    await page.getByRole('button', { name: /^Pay €60/ }).waitFor();
  },

  'sentences: a lost connection is not called a pause, and the page recovers': async () => {
    const { page, showtime } = await stage(demo);
    await page.goto(`${demo.url}/s/${showtime}`);
    await page.locator('.to-plan').click();
    await page.getByRole('button', { name: /^Find best/ }).click();
    await button(page, 'Add to basket').waitFor();
    await page.route('**/holds', (route) => route.abort());
    await button(page, 'Add to basket').click();
    await page.getByText('We can’t reach the box office').first().waitFor();
    assert.equal(await page.getByText(/paused/i).count(), 0);
    await page.unrouteAll();
    await button(page, 'Add to basket').click();
    await page.getByRole('button', { name: /^Pay €40/ }).waitFor();
  },
});
