//! The sales page, in an organization of its own so that no other scenario changes its figures.
import assert from 'node:assert/strict';
import { signIn, until } from './demo.mjs';
import { eventWithDates, sell } from './programme.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';

export const sales = (demo) => ({
  'sales: figures, charts and tables follow the period and the chosen date': async () => {
    const { house, owner } = await newHouse(demo, `Riverside ${Date.now()}`);
    const [, first, second, unsold] = await eventWithDates(house, 'Twelfth Night', ['2099-05-01T18:00:00Z', '2099-05-02T18:00:00Z', '2099-05-03T18:00:00Z']);
    await sell(house, first, 5);
    await sell(house, second, 2);
    // A time zone where it is about noon, so that the day cannot change during the scenario.
    const hoursBehind = new Date().getUTCHours() - 12;
    const page = await visitor({ ...DESK, timezoneId: hoursBehind ? `Etc/GMT${hoursBehind > 0 ? '+' : ''}${hoursBehind}` : 'UTC' });
    await signIn(demo, page, owner);
    const figures = (...expected) => until(`the figures are ${expected}`, async () => (await page.locator('[aria-busy=false] [data-figure]').allTextContents()).join() === expected.join(), 30_000);
    const glance = (...expected) => until(`today and this week are ${expected}`, async () => (await page.locator('[data-glance]').allTextContents()).join() === expected.join(), 30_000);

    await page.goto(`${demo.url}/admin/programme?view=events`);
    await page.getByRole('link', { name: 'Sales: Twelfth Night' }).click();
    await figures('7', '€70.00', '2');
    await page.locator(`[data-date=${first}]`).getByText('10%').waitFor();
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
