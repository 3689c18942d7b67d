//! The programme and an event's page: what search engines get, the first screen, and the place after Back and reload.
import assert from 'node:assert/strict';
import { api, until } from './demo.mjs';
import { house } from './odd-browsers.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { PHONE, visitor } from './visitor.mjs';

const SCREENS = [
  [320, 568],
  [390, 664],
  [844, 390],
  [1280, 720],
];

async function assertBookingIsOnFirstScreen(page) {
  for (const [width, height] of SCREENS) {
    await page.setViewportSize({ width, height });
    const box = await page.locator('.next-date .button.main').boundingBox();
    assert.ok(box.y + box.height <= height, `${width} x ${height}: it ends at ${box.y + box.height}`);
  }
}

export const eventPage = (demo) => ({
  'event page: the sitemap leads to date, price and booking button on the first screen, also without scripts':
    async () => {
      const { items } = await api(demo, 'GET', '/api/v1/search?q=How+to+Fold+a+Map');
      const event = items.find(({ image }) => image);
      assert.equal(event.path, `/events/how-to-fold-a-map-${event.id}`);
      assert.ok((await (await fetch(`${demo.urls[0]}/sitemap.xml`)).text()).includes(`${event.path}</loc>`));
      const seats = `/s/${event.next_showtime.id}`;

      const crawler = await visitor({ ...PHONE, javaScriptEnabled: false });
      await crawler.goto(demo.urls[0] + event.path);
      const title = crawler.getByRole('heading', { name: 'How to Fold a Map', level: 1 });
      assert.equal(await title.evaluate((heading) => getComputedStyle(heading).fontWeight), '800');
      assert.equal(await crawler.getByRole('link', { name: 'Book this date' }).getAttribute('href'), seats);
      await assertBookingIsOnFirstScreen(crawler);

      const page = await visitor(SMALL_PHONE);
      await page.goto(`${demo.url}/e/${event.id}`);
      await page.waitForURL(demo.url + event.path);
      await page.locator('#app .next-date').waitFor();
      for (const each of [crawler, page]) {
        assert.match(await each.locator('.next-date').innerText(), /\d\d:\d\d\s+Tickets from €25/);
      }
      await assertBookingIsOnFirstScreen(page);
      await checkAllViews(page, 'event');
      await page.getByRole('link', { name: 'Book this date' }).click();
      await page.waitForURL(demo.url + seats);
      assert.deepEqual(page.complaints, []);
    },

  'programme: a card skips a sold-out date, and says "Last tickets" and "Sold out"': async () => {
    const { event, showtimes } = await house(demo, { starts: ['2099-01-01T19:00:00Z', '2099-01-02T19:00:00Z'] });
    const { path, title } = await api(demo, 'GET', `/api/v1/events/${event}`);
    const seats = (zone, count) => Array.from({ length: count }, (_, index) => `${zone}1-${index + 1}`);
    const hold = async (showtime, places) => {
      await api(demo, 'PATCH', `/api/v1/showtimes/${showtime}`, { max_places_per_order: 20 });
      await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { places });
    };
    const page = await visitor(PHONE);
    const card = page.locator('li.event', { has: page.locator(`a[href^="${path}"]`) });
    const shows = (pattern) =>
      until(`the card shows ${pattern}`, async () => {
        await page.goto(`${demo.url}/?q=${title}&from=2099-01-01T00:00:00Z`);
        await page.locator('.found').waitFor();
        return pattern.test((await card.allTextContents()).join());
      });
    const cheaper = { id: 'all', name: 'All', price: { amount: 900, currency: 'EUR' }, categories: ['All'] };
    await api(demo, 'PATCH', `/api/v1/showtimes/${showtimes[1]}`, { price_tiers: [cheaper] });
    await shows(/1 Jan.*from €9/s);
    await hold(showtimes[0], [...seats('S', 12), ...seats('B', 8)]);
    await hold(showtimes[1], [...seats('S', 11), ...seats('B', 8)]);
    await shows(/2 Jan.*from €9.*Last tickets/s);
    await hold(showtimes[1], ['S1-12']);
    await shows(/Vienna\s*Sold out/);
  },

  'programme: after a search by date, the event offers that date': async () => {
    const starts = ['2098-01-01T19:00:00Z', '2098-01-03T23:30:00Z', '2098-01-05T19:00:00Z'];
    const { event, showtimes } = await house(demo, { starts });
    const { path, title } = await api(demo, 'GET', `/api/v1/events/${event}`);
    const page = await visitor(PHONE);
    const card = page.locator(`li.event a[href^="${path}"]`);
    await until('the event is found', async () => {
      await page.goto(`${demo.url}/?q=${title}&from=2098-01-03T00:00:00Z`);
      await page.locator('.found').waitFor();
      return card.count();
    });
    await card.tap();
    const offered = () => page.locator('#app').getByRole('link', { name: 'Book this date' }).getAttribute('href');
    assert.equal(await offered(), `/s/${showtimes[1]}`);
    const chosen = page.url();
    await page.goto(`${demo.url}${path}?date=2098-01-02`);
    assert.equal(await offered(), `/s/${showtimes[0]}`, 'a day without a performance gives the next date');

    await api(demo, 'PATCH', `/api/v1/events/${event}`, { timed_entry: true });
    await until('the time slots are shown', async () => {
      await page.goto(chosen);
      await page.locator('#app .next-date').waitFor();
      return page.locator('.slot').count();
    });
    assert.equal(await page.locator('.slot').getAttribute('href'), `/s/${showtimes[1]}`);
  },

  'programme: Back and reload return to the same place, also after "Show more"': async () => {
    const page = await visitor(PHONE);
    const cards = page.locator('li.event');
    const scrollY = () => page.evaluate(() => Math.round(window.scrollY));
    const isBackAt = (position) => until(`the page is at ${position}`, async () => (await scrollY()) === position);
    await page.goto(`${demo.url}/?srsltid=x&utm_source=newsletter&dm_i=4AB1,9XYZ`);
    await cards.first().waitFor();
    assert.equal(await page.getByRole('link', { name: 'Clear filters' }).count(), 0);
    await page.getByRole('button', { name: 'Show more' }).tap();
    const link = cards.nth(24).getByRole('link');
    await link.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    const position = await scrollY();
    await link.tap();
    await page.locator('.showtime').first().waitFor();
    assert.equal(await scrollY(), 0);

    await page.evaluate(() => scrollTo(0, 400));
    await page.reload();
    await isBackAt(400);
    await page.goBack();
    await isBackAt(position);
    await page.reload();
    await link.waitFor();
    await isBackAt(position);
    assert.deepEqual(page.complaints, []);
  },
});
