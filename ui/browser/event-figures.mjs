// The four questions about an event on the sales page, and the tagged links that answer the last of them.
import assert from 'node:assert/strict';
import { button, clerk, look, nav } from './clerk.mjs';
import { api } from './demo.mjs';
import { eventWithDates, sell } from './programme.mjs';
import { newHouse } from './season.mjs';
import { fillIn, pay, PHONE, reachPaymentPage, state, takeBest, visitor } from './visitor.mjs';
import { smallHouse } from './small-house.mjs';

const card = (page, name) => page.getByRole('region', { name });
const chooseEvent = (page, label) => page.getByRole('combobox', { name: 'Event', exact: true }).selectOption({ label });

export const eventFigures = (demo) => ({
  'sales figures: two inputs from Today answer the four questions about an event': async () => {
    const { house, owner } = await newHouse(demo, `Monday ${Date.now()}`);
    const [, earlier] = await eventWithDates(house, 'Lear', ['2099-04-20T18:00:00Z']);
    const [, first, second, slow] = await eventWithDates(
      house,
      'Tempest',
      [1, 2, 3].map((day) => `2099-05-0${day}T18:00:00Z`),
    );
    for (const showtime of [earlier, first, second]) await sell(house, showtime, 10);
    const hold = await api(house, 'POST', `/api/v1/showtimes/${slow}/holds`, {
      areas: [{ area: 'Standing', quantity: 3 }],
    });
    await api(house, 'POST', '/api/v1/reservations', { hold: hold.id, name: 'Hill School', minutes_before: 30 });

    const page = await clerk(demo, '/admin', owner);
    await page.goto(`${demo.url}/admin/programme?month=2099-05`);
    await page.locator(`[data-date=${slow}] [popovertarget], [data-date=${slow}][popovertarget]`).click();
    await page.locator('#ways').getByText('0 of 50 sold, 3 reserved (6%)').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('front of house');
    await page
      .getByRole('option', { name: /^Front of house/ })
      .first()
      .click();
    await page.waitForURL('**/admin/front-of-house/*');
    await nav(page, 'Reports');
    await page.getByText('Choose an event to compare it').waitFor();
    await page.locator(`[data-date=${slow}]`).getByText('3 reserved').waitFor();
    const weakest = card(page, /^Emptiest/)
      .locator('tbody tr')
      .first();
    await weakest
      .and(page.locator(`[data-date=${slow}]`))
      .getByText('6%')
      .waitFor();
    await look(page, 'weak-nights');
    await chooseEvent(page, 'Tempest');
    const pace = card(page, /^How is it selling/);
    await pace.getByText('ahead with 13% of its seats sold, against 0% for “Lear”').waitFor();
    await card(page, /^Which nights/)
      .getByText(/^1 performance is well behind the typical 20%.*3 May.*7 seats short/)
      .waitFor();
    await card(page, /first time/)
      .getByText('0 of the 1 customers')
      .waitFor();
    await card(page, /campaign/)
      .getByText('utm_source=newsletter')
      .waitFor();
    await look(page, 'event-figures');

    await button(pace, 'Tickets').click();
    await button(pace, 'Remove Lear').click();
    await page.reload();
    await pace.getByText('has sold 20 tickets, and there is nothing to compare').waitFor();
    await pace.getByLabel('Compare with…').selectOption({ label: 'Lear' });
    await pace.getByText('ahead with 20 tickets sold').waitFor();
    for (const table of await button(page, 'Table').all()) await table.click();
    await card(page, /^Which nights/)
      .getByRole('row', { name: /3 May.* 0 0 3 0 0 50 6% 7$/ })
      .waitFor();
    await look(page, 'event-figures-tables');
    await api(house, 'PATCH', `/api/v1/showtimes/${slow}`, { state: 'postponed' });
    await page.reload();
    await button(card(page, /^Which nights/), 'Table').click();
    await page.getByRole('rowheader', { name: /3 May.*Postponed/ }).waitFor();
  },

  'sales figures: an order from a tagged link counts for its campaign, in a report that opens on this month':
    async () => {
      const { owner, showtime, event, call, sell: sellAtDesk } = await smallHouse(demo, 'Newsletter');
      const buyer = await visitor(PHONE);
      await buyer.goto(`${demo.url}/e/${event}?utm_source=poster&utm_campaign=old`);
      await buyer.getByRole('heading', { level: 1 }).waitFor();
      await buyer.goto(`${demo.url}/e/${event}?utm_source=Newsletter&utm_campaign=spring&dm_i=4AB1`);
      await buyer.locator(`#app a[href="/s/${showtime}"]`).first().click();
      await takeBest(buyer);
      await buyer.getByLabel('Name', { exact: true }).waitFor();
      await buyer.reload();
      await fillIn(buyer);
      await button(buyer, /^Pay/).click();
      await reachPaymentPage(buyer);
      await buyer.goBack();
      await buyer.reload();
      await button(buyer, 'Change my order').click();
      await button(buyer, /^Pay/).click();
      await pay(buyer);
      await state(buyer, 'paid');
      assert.match(buyer.url(), /utm_campaign=spring/);
      assert.doesNotMatch(
        await buyer.evaluate(() => JSON.stringify([localStorage, sessionStorage])),
        /utm_|spring|dm_i/,
      );

      const { items } = await call('GET', '/orders?consistency=linearizable');
      const page = await clerk(demo, `/admin/order/${items.find((order) => order.state === 'paid').id}`, owner);
      await page.getByText('Campaign: newsletter / spring').waitFor();
      await page.goto(`${demo.url}/admin/sales?event=${event}`);
      await page
        .getByText(/^“newsletter \/ spring” is the only campaign so far, and sold (\d+) of \1 tickets/)
        .waitFor();
      await sellAtDesk(['adult', 'adult', 'adult'], 'cash', { name: 'Ida Marsh' });
      await page.reload();
      await card(page, /campaign/)
        .locator('.ranking')
        .getByText('3', { exact: true })
        .waitFor();
      await look(page, 'campaigns');
      await nav(page, 'Takings');
      const period = page.getByRole('combobox', { name: /^Period(?! applies)/ });
      assert.equal(await period.inputValue(), 'month');
      await period.selectOption('All time');
      await page.reload();
      assert.equal(await period.inputValue(), 'all');
      await page.getByLabel('Group by').selectOption('Campaign');
      await card(page, 'Takings by campaign').getByRole('rowheader', { name: 'newsletter / spring' }).waitFor();
    },
});
