// Lists of customers, subscribers and members, with the questions that their import asks.
import assert from 'node:assert/strict';
import { button, clerk, look, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';

const choose = (page, lines) =>
  page
    .getByLabel('CSV or Excel file')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\r\n')) });
const menu = (page, name) => page.getByRole('combobox', { name });

export const lists = (demo) => ({
  'lists: nothing is imported until the doubts about columns, statuses and dates are answered': async () => {
    const { owner, call } = await smallHouse(demo, 'Ash Hall');
    const { id } = await call('POST', '/membership-schemes', { name: 'Friends' });
    const page = await clerk(demo, `/admin/memberships/${id}?view=import`, owner);
    const lines = (day) => [
      'No.,Name,Email,Expires,Membership status',
      `11,Ann Birch,ann@example.org,${day},Current`,
      '12,Bo Carr,bo@example.org,05/06/2071,Cancelled',
      '13,Di Eden,di@example.org,Never,Pending',
    ];
    await choose(page, lines('05/06/2071'));
    await page.getByText('This may be “Membership number”.').waitFor();
    await look(page, 'list-questions');
    for (const [name, label] of [
      [/^No\./, 'Membership number'],
      [/^Pending/, 'Import'],
      [/05\/06 means/, '6 May'],
    ]) {
      assert.ok(await button(page, 'Check 3 lines').isDisabled());
      await menu(page, name).selectOption({ label });
    }
    assert.match(await page.locator('[data-sample]').first().textContent(), /11 \| Ann.*number 11.*May/s);
    await button(page, 'Check 3 lines').click();
    await shows(page.locator('[data-count]'), 2, 0, 0, 1);
    await page.getByText('Line 3: One of its values is set to “Leave these out”.').waitFor();
    await button(page, 'Import 2 members').click();
    await page.getByText('Import finished').waitFor();

    await choose(page, lines('31/12/2072'));
    await menu(page, /^No\./).selectOption({ label: 'Membership number' });
    await menu(page, /^Pending/).selectOption({ label: 'Import' });
    await button(page, 'Check 3 lines').click();
    await shows(page.locator('[data-count]'), 0, 1, 1, 1);
    await page.getByText('Line 2: Is a member already, and gets this later last day.').waitFor();
    await look(page, 'list-changes');
  },

  'lists: 20,000 lines are imported with a progress bar': async () => {
    const { owner, call } = await smallHouse(demo, 'Long Hall');
    const page = await clerk(demo, '/admin/customers/import', owner);
    await choose(page, ['Name,Email', ...Array.from({ length: 20_000 }, (_, n) => `Guest ${n},g${n}@example.org`)]);
    await button(page, /^Check 20.?000 lines/).click();
    await button(page, /^Import 20.?000 customers/).click({ timeout: 120_000 });
    await page.waitForFunction(() => document.querySelector('progress')?.position > 0);
    await page.getByText('Import finished').waitFor({ timeout: 240_000 });
    assert.equal((await call('GET', '/customer-counts')).customers, 20_000);
  },
});
