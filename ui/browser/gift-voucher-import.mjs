// Gift vouchers and customers' credit that arrive from another system.
import assert from 'node:assert/strict';
import { button, clerk, focused, hold, look, nav, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';

const LINES = [
  'Gutscheinnummer;Wert;Restwert;Status;Gültig bis;Name;E-Mail',
  'OLD-4711-AB;2.000,00 €;1.234,50 €;aktiv;31.12.2071;Ann Birch;ann@example.org',
  'OLD-4712-CD;50,00 €;50,00 €;verloren;31.12.2071;;',
  'OLD-4713-EF;50,00 €;0,00 €;aktiv;31.12.2071;;',
  'OLD-4714-GH;50,00 €;20,00 €;aktiv;31.12.2021;;',
  'OLD-4711-AB;50,00 €;5,00 €;aktiv;;;',
  ';12,00 €;12,00 €;aktiv;;Bo Carr;bo@example.org',
];

async function check(page) {
  const file = { name: 'vouchers.csv', mimeType: 'text/csv', buffer: Buffer.from(LINES.join('\r\n')) };
  await page.getByLabel('CSV or Excel file').setInputFiles(file);
  await page.getByRole('combobox', { name: /^verloren/ }).selectOption({ label: 'Blocked' });
  assert.ok(await button(page, 'Check 6 lines').isDisabled());
  await page.getByRole('combobox', { name: '1 voucher has expired' }).selectOption({ label: 'Leave these out' });
  await button(page, 'Check 6 lines').click();
}

export const giftVoucherImport = (demo) => ({
  'gift vouchers and credit are imported with their balances, spent at the desk, and not imported twice': async () => {
    const { owner, showtime, call } = await smallHouse(demo, 'Oak Hall');
    const page = await clerk(demo, '/admin/gifts', owner);
    await page.getByRole('link', { name: 'Import', exact: true }).click();
    await check(page);
    await shows(page.locator('[data-count]'), 3, 0, 2);
    await page.getByText('You will owe €1,296.50').waitFor();
    await page.getByText('1 line is skipped').waitFor();
    await page.getByText('Line 6: Another line has the same code.').waitFor();
    await look(page, 'gift-import');
    await button(page, 'Import 3 balances').click();
    await nav(page, 'Show the gift vouchers');
    await page.locator('[data-gift]', { hasText: 'OLD-4711-AB' }).getByText('Ann Birch').waitFor();
    await page.locator('[data-gift]', { hasText: 'OLD-4712-CD' }).getByText('Blocked').waitFor();
    const { items } = await call('GET', '/customers?consistency=linearizable');
    assert.deepEqual(
      items.map(({ name }) => name),
      ['Bo Carr'],
    );

    await page.goto(`${demo.url}/admin/desk/${showtime}`);
    await hold(page, 1);
    await page.keyboard.type('v');
    await focused(page, '.code input');
    await page.keyboard.type('old 4711 ab\n');
    await button(page, /^Sell/).click();
    await page.locator('[data-sold]').waitFor();

    await page.goto(`${demo.url}/admin/move-in/gifts`);
    await check(page);
    await shows(page.locator('[data-count]'), 0, 3, 2);
    await page.goto(`${demo.url}/admin/gifts?code=OLD-4711-AB`);
    await shows(page.locator('[data-balance]'), '€1,189.50');

    await page.goto(`${demo.url}/admin/gifts?code=OLD-4712-CD`);
    await button(page, 'Void').click();
    const dialog = page.getByRole('dialog');
    assert.ok(await dialog.getByLabel('Take back the import').isChecked());
    assert.doesNotMatch(await dialog.textContent(), /goes back to the customer/);
    await dialog.getByLabel('Pay the money back').check();
    await dialog.getByText('goes back to the customer').waitFor();
    await dialog.getByLabel('Take back the import').check();
    await dialog.getByLabel('Reason').fill('Imported by mistake');
    await button(dialog, 'Void voucher').click();
    await shows(page.locator('[data-balance]'), '€0.00');
    assert.deepEqual(page.complaints, []);
  },
});
