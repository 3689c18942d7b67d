//! A whole evening at the box office, on the pages alone: from opening the till to the next day's figures.
import assert from 'node:assert/strict';
import { button, clean, clerk, downloaded, focused, hold, look, nav, printed, shows } from './clerk.mjs';
import { api } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { DESK, PHONE } from './visitor.mjs';
import { avoidMidnight } from './zones.mjs';

const POINTS_PER_MM = 72 / 25.4;
const DAY_MS = 86_400_000;

/** The figure on a line of a calculation. */
const line = (within, name) => within.locator(`dt:text-is("${name}") + dd`);

/** The width in millimetres of each page that would be printed. */
async function printedWidths(page, what) {
  const pdf = await page.pdf({ preferCSSPageSize: true, path: process.env.USHER_UI_SHOTS && `${process.env.USHER_UI_SHOTS}/${what}.pdf` });
  return [...pdf.toString('latin1').matchAll(/\/MediaBox \[0 0 ([\d.]+)/g)].map(([, width]) => Math.round(width / POINTS_PER_MM));
}

/** Pages take the time from the server's answers, so from now on those are dated a day later. */
async function nextDay(page) {
  await page.route('**/api/v1/**', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), date: new Date(Date.now() + DAY_MS).toUTCString() } });
  });
  await page.clock.setSystemTime(Date.now() + DAY_MS);
  await page.reload();
}

/** On a phone in the dark: two reservations, of which one is extended and the other cancelled. */
async function reserve(page) {
  const dialog = page.getByRole('dialog');
  for (const name of ['Wanda Sedge', 'Linus Burdock']) {
    await page.locator('[data-cell]').fill('2');
    await button(page, 'Reserve').click();
    await dialog.getByLabel('Name').fill(name);
    await button(dialog, 'Reserve 2 tickets').click();
    await button(page, new RegExp(`^${name}`)).waitFor();
  }
  // Putting a reservation back does not release it.
  await button(page, /^Wanda/).click();
  await clean(page);
  await button(page, 'Keep reserved').click();

  await page.goto(new URL('/admin/reservations', page.url()).href);
  await button(page, 'Change: Wanda Sedge').click();
  await dialog.getByLabel('Keep until').selectOption('date');
  await dialog.getByLabel('Date and time', { exact: true }).fill('2099-04-20T12:00');
  await clean(page);
  await button(dialog, 'Save').click();
  await page.getByText(/20 Apr, 12:00/).and(page.locator('.tag *')).waitFor();
  await button(page, 'Cancel: Linus Burdock').click();
  await button(dialog, 'Cancel reservation').click();
  await page.getByRole('link', { name: 'Collect: Linus Burdock' }).waitFor({ state: 'detached' });
  await clean(page);
}

async function openTill(page) {
  await nav(page, 'Till');
  await page.getByRole('combobox', { name: 'Desk' }).fill('Foyer');
  await page.getByLabel('Opening float').fill('100');
  await look(page, 'opening');
  await button(page, 'Open till').click();
  await page.getByRole('heading', { name: 'Foyer' }).waitFor();
}

/** €30 in cash and €20 by card. Returns the order that was paid in cash. */
async function sell(page) {
  await nav(page, 'Desk');
  await page.getByRole('link', { name: /The Tempest/ }).click();
  await hold(page, 3);
  await page.keyboard.type('50');
  await page.locator('[data-change]').getByText('€20.00').waitFor();
  await page.keyboard.press('Enter');
  await printed(page, 0);
  const inCash = await page.locator('[data-sold]').getAttribute('data-sold');
  await hold(page, 2);
  await page.keyboard.type('k');
  await focused(page, '.tenders [data-first]');
  await page.keyboard.press('Enter');
  await printed(page, 1);
  return inCash;
}

/** €10 go back in cash. */
async function refund(page, order) {
  await nav(page, 'Orders');
  await page.locator(`tr[data-order=${order}]`).getByRole('link').click();
  await page.getByRole('checkbox', { name: /Standing/ }).first().check();
  await button(page, 'Refund 1 ticket').click();
  await page.getByLabel('Reason').fill('Taken ill');
  await button(page.getByRole('dialog'), 'Refund 1 ticket').click();
  await button(page.getByRole('dialog'), 'Pay out €10.00').click();
  await page.getByText('The refund has been paid out.').waitFor();
}

/** €20 in cash. */
async function collect(page) {
  await nav(page, 'Orders', 'Reservations');
  await nav(page, 'Collect: Wanda Sedge');
  await button(page, 'Sell and print 2 tickets').click();
  await printed(page, 2);
  await page.locator('[data-sold]').getByRole('link').click();
  await page.getByRole('heading', { name: 'Wanda Sedge' }).waitFor();
}

async function takeCashOut(page) {
  await nav(page, 'Till');
  await shows(page.locator('[data-figure]'), '€60.00', '7', '€140.00');
  await button(page, 'Put cash in').click();
  await page.getByLabel('Amount').fill('5');
  await page.getByLabel('Reason').fill('Change');
  await button(page, 'Put in €5.00').click();
  await button(page.locator('[data-posting=cash_movement]'), 'Correct…').click();
  await page.getByLabel('Reason').fill('Other till');
  await button(page, 'Reverse entry').click();
  await page.getByText('Reversed: Other till').waitFor();
  await shows(page.locator('[data-figure]'), '€60.00', '7', '€140.00');
  await button(page, 'Take cash out').click();
  await page.getByLabel('Amount').fill('1250');
  await page.getByText('There should only be €140.00 in the drawer.').waitFor();
  await page.getByLabel('Amount').fill('12,50');
  await page.getByLabel('Reason').fill('Batteries');
  await button(page, 'Take out €12.50').click();
  await shows(page.locator('[data-figure]'), '€60.00', '7', '€127.50');
  await look(page, 'running');
}

async function cashUp(page) {
  await page.getByRole('link', { name: 'Cash up' }).click();
  for (const [value, count] of [['€50', '2'], ['€20', '1'], ['€2', '1'], ['€0.50', '1']]) await page.getByLabel(`Number of ${value}`, { exact: true }).fill(count);
  // The count survives a reload.
  await page.reload();
  await button(page, 'Compare').click();
  await page.getByText('The till is short −€5.00').waitFor();
  assert.ok(await button(page, 'Close till').isDisabled(), 'a difference needs a reason');
  await page.getByLabel('Reason for the difference').fill('Wrong change');
  await page.getByLabel('Card terminal total').fill('20');
  await page.getByRole('region', { name: 'Cards' }).getByText('Matches').waitFor();
  await page.getByLabel('Stays as float').fill('80');
  await look(page, 'closing');
  await button(page, 'Close till').click();
  await button(page, 'Close with €122.50').click();

  await page.getByRole('heading', { name: 'Closing report 1' }).waitFor();
  const report = page.locator('[data-closing-report]');
  for (const [name, value] of Object.entries({ Cash: '€40.00', Card: '€20.00', 'Tickets returned': '1', Difference: '−€5.00', 'Goes to the safe': '€42.50' })) await shows(line(report, name), value);
  await look(page, 'closed');
  await button(page, 'Print report').click();
  assert.match((await printed(page, 0)).text, /Closing report 1/);
  assert.deepEqual(await printedWidths(page, 'a4'), [210]);
  await button(page, '80 mm roll').click();
  assert.deepEqual(await printedWidths(page, 'roll'), [80]);

  // The next session starts where this one ended.
  await nav(page, 'Till');
  await page.getByRole('link', { name: 'No. 1' }).waitFor();
  assert.deepEqual([await page.getByRole('combobox', { name: 'Desk' }).inputValue(), await page.getByLabel('Opening float').inputValue()], ['Foyer', '80.00']);
  await look(page, 'reopening');
}

async function settle(page, earlier) {
  const takings = (row) => page.locator(`[aria-busy=false] ${row} [data-column=takings]`);
  await nav(page, 'Reports', 'Takings');
  await page.getByLabel(/^Period(?! applies)/).selectOption('Today');
  await shows(line(page.getByRole('region', { name: 'Reconciliation' }), 'Takings'), '€0.00');
  await page.getByLabel(/^Period(?! applies)/).selectOption('Yesterday');
  await shows(takings('[data-total]'), '€60.00');
  await page.getByRole('region', { name: 'Reconciliation' }).getByText('Till differences').waitFor();
  await shows(line(page, 'Cash differences when cashing up'), '−€5.00');
  await page.getByLabel('Group by').selectOption('Payment method');
  await shows(takings('[data-row=card]'), '€20.00');
  await look(page, 'report');

  await button(page, 'Export…').click();
  await page.getByLabel('File format').selectOption('CSV');
  await page.getByLabel('Journal for your accountant').check();
  await look(page, 'export');
  assert.match(await downloaded(page, button(page, 'Download')), /12\.50/);

  await page.goto(earlier);
  await shows(takings('[data-total]'), '€50.00');
  await button(page, 'Export…').click();
  await page.getByLabel('File format').selectOption('CSV');
  assert.match(await downloaded(page, button(page, 'Download')), /The Tempest.*50\.00/);
  await page.getByRole('link', { name: 'The Tempest' }).click();
  await page.getByRole('link', { name: 'Show the latest figures' }).click();
  await shows(takings('[data-total]'), '€60.00');
  await shows(page.locator('[data-house] [data-name=Sold]'), '6');
  await look(page, 'dates');
}

export const evening = (demo) => ({
  'an evening: tickets are reserved, sold, refunded and collected, the till is €5 short, and the next day the figures are right': async () => {
    const { house, owner } = await newHouse(demo, `Tallow Lane ${Date.now()}`);
    const [, date] = await eventWithDates(house, 'The Tempest', ['2099-06-01T18:00:00Z']);
    await avoidMidnight(house);
    const page = await clerk(demo, `/admin/desk/${date}`, owner, { ...PHONE, hasTouch: false, serviceWorkers: 'block' });
    await reserve(page);
    await page.setViewportSize(DESK.viewport);
    await page.emulateMedia({ colorScheme: DESK.colorScheme });

    await openTill(page);
    const inCash = await sell(page);
    await nav(page, 'Reports', 'Takings');
    await shows(page.locator('[data-total] [data-column=takings]'), '€50.00');
    const earlier = await page.getByRole('link', { name: 'Permanent link' }).getAttribute('href');
    await refund(page, inCash);
    await collect(page);
    await takeCashOut(page);
    await cashUp(page);

    await nextDay(page);
    await settle(page, earlier);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    const { places } = await api(house, 'GET', `/api/v1/showtimes/${date}/availability?consistency=linearizable`);
    assert.deepEqual([places.sold, places.held, page.complaints], [6, 0, []]);
  },
});
