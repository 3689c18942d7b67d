//! The sales page, in an organization of its own so that no other scenario changes its figures.
import assert from 'node:assert/strict';
import { look } from './clerk.mjs';
import { api, signIn, until } from './demo.mjs';
import { eventWithDates, sell } from './programme.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';
import { avoidMidnight, dayIn, onAnotherDay } from './zones.mjs';

export const sales = (demo) => ({
  'takings: neither table is wider than a laptop': async () => {
    const page = await visitor({ ...DESK, viewport: { width: 1366, height: 768 } });
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/reports`);
    await page.getByText('Breakdown').first().click();
    await page.getByRole('columnheader', { name: 'Of which fees' }).waitFor();
    const hidden = await page.locator('.table-scroll').evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth));
    assert.equal(Math.max(...hidden), 0);
    await look(page, 'takings');
  },

  'sales: today and this week are the house’s, though the browser is on another day': async () => {
    const { house, owner } = await newHouse(demo, `Meridian ${Date.now()}`);
    const zone = await avoidMidnight(house);
    const [event, later] = await eventWithDates(house, 'Twelfth Night', ['2099-05-01T18:00:00Z']);
    const today = dayIn(zone);
    const { price_tiers } = await api(house, 'GET', `/api/v1/showtimes/${later}`);
    const venue = await api(house, 'POST', '/api/v1/venues', { name: 'Annexe', zone });
    const starts_at = new Date(Date.now() + 1_800_000).toISOString();
    const tonight = await api(house, 'POST', `/api/v1/events/${event}/showtimes`, { venue: venue.id, areas: [{ name: 'Standing', capacity: 50 }], price_tiers, state: 'on_sale', starts_at });
    await sell(house, tonight.id, 3);
    const page = await visitor(onAnotherDay(DESK, zone));
    await signIn(demo, page, owner);

    await page.goto(`${demo.url}/admin/programme`);
    await page.locator(`tr[data-date=${tonight.id}] .today`).getByText('Today').waitFor();

    const monday = new Date(Date.parse(today) - ((new Date(today).getUTCDay() + 6) % 7) * 86_400_000).toISOString().slice(0, 10);
    const { days } = await api(house, 'GET', `/api/v1/sales?from=${monday}&until=${today}&time_zone=${zone}&consistency=linearizable`);
    const week = days.reduce((n, { tickets }) => n + tickets, 0);
    // A week in the browser's zone has the same sales on most days, so the days that are asked for are checked too.
    const asked = page.waitForRequest(/\/reports\b.*by=day/);
    await page.goto(`${demo.url}/admin/sales`);
    const { searchParams } = new URL((await asked).url());
    assert.deepEqual([searchParams.get('until'), searchParams.get('time_zone'), week], [today, zone, 3]);
    await until('the week has the sales of the API', async () => (await page.locator('[data-glance]').nth(2).textContent()) === String(week));
    assert.deepEqual(page.complaints, []);
  },

  'sales: figures, charts and tables follow the period and the chosen date': async () => {
    const { house, owner } = await newHouse(demo, `Riverside ${Date.now()}`);
    const [, first, second, unsold] = await eventWithDates(house, 'Twelfth Night', ['2099-05-01T18:00:00Z', '2099-05-02T18:00:00Z', '2099-05-03T18:00:00Z']);
    await sell(house, first, 5);
    await sell(house, second, 2);
    const page = await visitor(onAnotherDay(DESK, await avoidMidnight(house)));
    await signIn(demo, page, owner);
    const figures = (...expected) => until(`the figures are ${expected}`, async () => (await page.locator('[aria-busy=false] [data-figure]').allTextContents()).join() === expected.join(), 30_000);
    const glance = (...expected) => until(`today and this week are ${expected}`, async () => (await page.locator('[data-glance]').allTextContents()).join() === expected.join(), 30_000);

    await page.goto(`${demo.url}/admin/programme?view=events`);
    await page.getByRole('link', { name: 'Sales: Twelfth Night' }).click();
    await figures('7', '€70.00', '2');
    await page.locator(`[data-date=${first}]`).getByText('10%').waitFor();
    await page.getByText('still nearly empty: typically 4%').waitFor();
    await glance('7', '€70.00', '7', '€70.00');

    await page.getByRole('link', { name: '7 days' }).click();
    const takings = page.getByRole('region', { name: 'Ticket value by day of order' });
    await takings.getByRole('button', { name: 'Table' }).click();
    await until('the table has a week', async () => (await takings.locator('tbody tr').count()) === 7, 30_000);
    await takings.getByRole('row', { name: 'Total €70.00' }).waitFor();
    const bars = page.getByRole('slider', { name: 'Valid tickets by day of order' });
    await bars.press('Home');
    await bars.and(page.locator('[aria-valuetext$=": 0"]')).waitFor();
    assert.deepEqual(await barriers(page), []);

    await page.locator(`[data-date=${second}] a`).click();
    await figures('2', '€20.00', '1');
    // The first date is a day nearer to its show, and had sold nothing at this stage.
    await page.getByRole('region', { name: 'Compared with other performances' }).getByText('2 tickets ahead').waitFor();
    await sell(house, second, 1);
    await glance('3', '€30.00', '3', '€30.00');
    await page.setViewportSize(PHONE.viewport);
    await until('the page fits a phone', async () => !(await tooWide(page)));
    await page.getByRole('combobox', { name: 'Performance', exact: true }).selectOption(unsold);
    await page.getByRole('heading', { name: 'No tickets sold in the last 7 days' }).waitFor();
    assert.deepEqual([await barriers(page), page.complaints], [[], []]);
  },
});
