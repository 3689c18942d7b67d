//! An invoice is paid in part by a statement that raises questions, its rest is written off, and its customer is erased.
import assert from 'node:assert/strict';
import { button, clerk, look, nav } from './clerk.mjs';
import { api } from './demo.mjs';
import { addBankAccount, sell } from './month.mjs';
import { newHouse } from './season.mjs';

/** The amounts have no signs, and the date can be read in two ways. */
async function importStatement(page, { number }) {
  const date = `03/04/${new Date().getFullYear() - 1}`;
  const lines = [
    'Booking date;Amount;Payer;Reference',
    `${date};3200.00;Hazel School;Invoice ${number}`,
    `${date};25.00;Printer;Posters`,
  ];
  const buffer = Buffer.from(lines.join('\n'));
  await page.getByLabel('Choose files').setInputFiles({ name: 'statement.csv', mimeType: 'text/csv', buffer });
  await page.getByText('Answer the questions above').waitFor();
  assert.ok(await button(page, 'Import 2 credits').isDisabled());
  await page.getByLabel('The month', { exact: true }).check();
  await page.getByText(/^Covers .*Mar/).click();
  await page.getByLabel('No, some of it went out').check();
  await page.getByLabel(/Printer/).check();
  await page.getByText('1 new credit to import').waitFor();
  await page.locator('[data-outcome=short]').getByText('€10.00 is still to be paid').waitFor();
  await look(page, 'bank-questions');
  await button(page, 'Import 1 credit').click();
  await page.getByText('Skipped, outgoing payments: 1').waitFor();
  await page.getByText('1 new credit imported').waitFor();
  await nav(page, 'All credits');
  await page.locator('[data-credit]').getByText('€10.00 is still to be paid').waitFor();
}

function chooseFile(page, name, lines) {
  const buffer = Buffer.from(`${lines.join('\n')}\n`);
  return page.getByLabel('Choose files').setInputFiles({ name, mimeType: 'text/csv', buffer });
}

/** One line has a dollar sign beside its amount, and euros in its column. */
async function importTwoCurrencies(page) {
  const lines = ['Date;Text;Amount;Currency', '2024-04-08;Paint;-5.00;EUR', '2024-04-09;Gift;$48.00;EUR'];
  await chooseFile(page, 'currencies.csv', lines);
  await page.getByText('Line 3 has USD beside its amount, but its column says EUR.').waitFor();
  assert.ok(await button(page, 'Import 1 credit').isDisabled());
  await page.getByLabel('The one in the column (EUR)').check();
  await page.locator('[data-preview]').getByText('€48.00').first().waitFor();
  await look(page, 'bank-currency');
  await button(page, 'Import 1 credit').click();
  await page.locator('[data-imported]', { hasText: 'currencies.csv' }).getByText('1 new credit imported').waitFor();
}

/** The running balance jumps between the two days. */
async function importWithGap(page) {
  const lines = ['Date;Text;Amount;Balance', '2024-05-22;Glue;-5.00;3660.00', '2024-05-07;Paint;-5.00;995.00'];
  const warning = /missing entries for \D*8\b.*2024 – \D*21\b.*2024/;
  await chooseFile(page, 'gap.csv', lines);
  await page.locator('[data-preview] [data-gaps]').getByText(warning).waitFor();
  await look(page, 'bank-gap');
  const sending = page.waitForRequest(/\/bank-statements\?/);
  await button(page, 'Import').click();
  const { searchParams } = new URL((await sending).url());
  assert.ok(!searchParams.has('from') && !searchParams.has('until'), 'staff have not vouched for a period');
  await page.locator('[data-imported] [data-gaps]').getByText(warning).waitFor();
}

async function findAndWriteOff(page, { number }) {
  const [dialog, row] = [page.getByRole('dialog'), page.locator(`[data-invoice="${number}"]`)];
  await nav(page, 'Invoices');
  await page.getByLabel('State').selectOption('Paid');
  await page.getByText('No invoices match.').waitFor();
  await page.getByLabel('State').selectOption('Open');
  await page.getByLabel('Number, customer or booking reference').fill('hazel');
  await page.keyboard.press('Enter');
  await page.waitForURL(/q=hazel&state=open/);
  await row.getByText('€10.00').waitFor();
  await look(page, 'invoices-found');
  await row.getByRole('link').click();

  await button(page, 'Correct the invoice').click();
  await dialog.getByRole('textbox').first().fill('榛树学校');
  await dialog.locator('[data-unprintable]').getByText('the customer’s name').waitFor();
  assert.ok(await button(dialog, 'Issue corrected invoice').isDisabled());
  await button(dialog, 'Go back').click();

  await button(page, 'Write off…').click();
  await look(page, 'write-off');
  await button(dialog, 'Write off €10.00').click();
  await page.locator('[data-invoices]').getByText('Paid').waitFor();
  await button(page, 'Undo write-off…').click();
  await button(dialog, 'Undo write-off').click();
  await page.locator('[data-balance=due]').getByText('€10.00').waitFor();
  await button(page, 'Write off…').click();
  await button(dialog, 'Write off €10.00').click();
  await page.getByText('€10.00 has been written off.').waitFor();
  await look(page, 'written-off');
}

export const invoicePayments = (demo) => ({
  'invoices: a doubtful statement pays part of one, which is found, written off and kept after an erasure':
    async () => {
      const { house, owner } = await newHouse(demo, `Studio ${Date.now()}`);
      const { group, invoice } = await sell(house, '2098-06');
      await addBankAccount(house);
      const page = await clerk(demo, '/admin/bank', owner);
      await importStatement(page, invoice);
      await findAndWriteOff(page, invoice);

      await page.goto(`${demo.url}/admin/bank`);
      await importTwoCurrencies(page);
      await importWithGap(page);

      await page.goto(`${demo.url}/admin/reports`);
      await page.locator('[data-total] [data-column=written_off]').getByText('−€10.00').waitFor();
      await look(page, 'report-written-off');

      const { buyer } = await api(house, 'GET', `/api/v1/orders/${group.id}`);
      await page.goto(`${demo.url}/admin/privacy`);
      await page.getByLabel('E-mail address').fill(buyer.email);
      await button(page, 'Look up').click();
      await page.getByText('1 invoice or credit note keeps their name').waitFor();
      await look(page, 'erasure-kept');
      assert.deepEqual(page.complaints, []);
    },
});
