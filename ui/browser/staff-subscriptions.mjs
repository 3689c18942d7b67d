// A subscription from the form to the door.
import assert from 'node:assert/strict';
import { button, clerk, downloaded, hold, look, nav, shows } from './clerk.mjs';
import { until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';

const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();

export const staffSubscriptions = (demo) => ({
  'staff: a subscription is set up and sold at the desk, and its card shares one admission with the ticket':
    async () => {
      const house = await smallHouse(demo, 'Season');
      await house.addPerformance({ starts_at: inDays(200) });
      const last = await house.addPerformance({ starts_at: inDays(207) });
      await house.call('POST', '/blocks', { showtimes: [last], places: ['r0s0'], reason: 'Camera' });
      const page = await clerk(demo, '/admin/subscriptions', house.owner);
      const confirm = (name) => button(page.getByRole('dialog'), name).click();

      await nav(page, 'New subscription');
      await page.getByLabel('Name', { exact: true }).fill('Thursdays');
      await page.getByLabel('Select all 3').check();
      await page.getByLabel('Price: Stalls, Adult').fill('108');
      await page.getByText('€27.00 (20%)').waitFor();
      await shows(page.locator('[data-share]'), '€36.00', '€36.00', '€36.00');
      await look(page, 'subscription-form');
      await button(page, 'Save as draft').click();
      await button(page, 'Put on sale').click();
      await confirm('Put on sale');
      await page.locator('h1[data-state=on_sale]').waitFor();

      await nav(page, 'Desk', 'Thursdays');
      await hold(page, 1);
      // Asking for another seat releases the first hold and places a new one.
      await page.locator('[data-cell]').fill('2');
      await page.getByText('Choose seats from a list').click();
      await page.getByRole('gridcell').first().click();
      await button(page, 'Update tickets').click();
      await page.locator('[data-substitutes]').getByText('Different seats at 1 performance').waitFor();
      await shows(page.locator('[data-total]'), '€216.00');
      await button(page, 'Sell 2 season tickets').waitFor();
      assert.equal(await button(page, 'Reserve').count(), 0);
      await page.getByRole('combobox', { name: 'Name' }).fill('Robin Ash');
      await look(page, 'subscription-desk');
      assert.match(await downloaded(page, button(page, 'Sell 2 season tickets')), /^%PDF/);
      const order = await page.locator('[data-sold]').getAttribute('data-sold');

      const read = (path) => house.call('GET', path);
      const [first, second] = (await read(`/season-tickets?order=${order}`)).items;
      const [card, lostCard] = await Promise.all(
        [first, second].map(async ({ id }) => (await read(`/season-tickets/${id}`)).card.code),
      );
      await page.locator('[data-sold] a').click();
      await button(page.locator(`[data-season-ticket="${second.id}"]`), 'New card…').click();
      await confirm('Replace and print card');
      await page.getByText('The card has been replaced.').waitFor();

      const { ticket, showtime } = first.evenings[0];
      const { code } = await read(`/tickets/${ticket}`);
      async function scan(text, word) {
        await page.getByLabel('Code or ticket number').fill(text);
        await page.keyboard.press('Enter');
        await page.locator('.verdict').getByText(word, { exact: true }).waitFor();
      }
      await page.goto(`${demo.url}/admin/door/${showtime}`);
      await page.locator('.verdict[data-list=true]').waitFor();
      await scan(lostCard, 'Old card: only the new one is valid');
      await page.context().setOffline(true);
      await scan(card, 'Come in');
      await page.locator('[data-waiting="1"]').waitFor();
      await scan(lostCard, 'Old card: only the new one is valid');
      await scan(code, 'Already used');
      await page.context().setOffline(false);
      await until('the scan is uploaded', async () => (await read(`/showtimes/${showtime}/attendance`)).came === 1);

      const young = { tier: 'all', ticket_type: 'young', name: 'Under 30', price: { amount: 5_000, currency: 'EUR' } };
      const dates = first.evenings.map((evening) => evening.showtime);
      const own = await house.call('POST', '/packages', {
        pass: false,
        name: 'Young',
        showtimes: dates,
        prices: [young],
        state: 'on_sale',
      });
      const held = await house.call('POST', `/packages/${own.id}/holds`, {
        places: [{ id: 'r1s0', ticket_type: 'young' }],
      });
      const sold = await house.call('POST', '/orders', {
        holds: [held.id],
        buyer: { name: 'Kim Lee' },
        payment: { method: 'box_office', tenders: [{ method: 'cash' }] },
      });
      await page.goto(`${demo.url}/admin/order/${sold.id}`);
      await page.locator('[data-ticket]').last().getByRole('checkbox').check();
      await button(page, 'Exchange…').click();
      await page.getByRole('dialog').getByText('1 × Under 30').waitFor();
      await page.getByText(/own ticket type is kept.*Under 30/).waitFor();
      await look(page, 'subscription-exchange');

      const showtimes = [{ id: last, patch: { state: 'cancelled' }, include: true }];
      const { fingerprint } = await house.call('POST', '/showtime-changes/preview', { showtimes });
      await house.call('POST', '/showtime-changes', { showtimes, fingerprint });
      await page.goto(`${demo.url}/admin/subscription/${first.package}`);
      await page.locator('[data-problem]').getByText('Sales stop while').waitFor();
      assert.deepEqual(page.complaints, []);
    },
});
