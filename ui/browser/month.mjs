//! Mistakes are made and corrected, and their month is closed. The node's clock starts in the previous month.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { button, clerk, look, nav, shows } from './clerk.mjs';
import { api, PORT } from './demo.mjs';
import { withOwnNode } from './own-node.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';

/** Today as YYYY-MM-DD in the venue's time zone, in which the books count days and months. */
export const venueDate = () => new Date().toLocaleDateString('sv-SE', { timeZone: 'Europe/Vienna' });

/** The files of a ZIP archive by name, each as text. */
function unzip(zip) {
  const files = {};
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const nameEnd = at + 30 + zip.readUInt16LE(at + 26);
    const start = nameEnd + zip.readUInt16LE(at + 28);
    const end = start + zip.readUInt32LE(at + 18);
    files[zip.toString('utf8', at + 30, nameEnd)] = inflateRawSync(zip.subarray(start, end)).toString();
    at = end;
  }
  return files;
}

async function download(page) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  return unzip(readFileSync(await file.path()));
}

/** A ticket costs €107 with 7% VAT. One is for a performance in the month, and 30 on invoice are for a later one. */
export async function sell(house, month) {
  const [, ...dates] = await eventWithDates(house, 'The Tempest', [`${month}-20T18:00:00Z`, '2099-06-01T18:00:00Z']);
  const seller = { name: 'Studio GmbH', address: 'Talgweg 1\n10115 Berlin\nGermany', tax_id: 'DE123456789' };
  const settings = await api(house, 'GET', '/api/v1/invoice-settings');
  await api(house, 'PUT', '/api/v1/invoice-settings', { ...settings, seller, prefix: 'S-', due_days: 7 });
  const order = async (date, quantity, method) => {
    await api(house, 'PATCH', `/api/v1/showtimes/${date}`, {
      price_tiers: [{ id: 'all', name: 'All', price: { amount: 10_700, currency: 'EUR' }, categories: ['Standing'] }],
      taxes: [{ name: 'VAT', kind: 'vat', basis_points: 700, included: true }],
      max_places_per_order: 30,
    });
    const hold = await api(house, 'POST', `/api/v1/showtimes/${date}/holds`, {
      areas: [{ area: 'Standing', quantity }],
    });
    const payment = { method: 'box_office', tenders: [{ method }] };
    return api(house, 'POST', '/api/v1/orders', {
      holds: [hold.id],
      payment,
      buyer: { name: 'Hazel School', email: 'office@example.org' },
    });
  };
  const till = await api(house, 'POST', '/api/v1/tills', { desk: 'Foyer', currency: 'EUR', float: 0 });
  const [single, group] = [await order(dates[0], 1, 'cash'), await order(dates[1], 30, 'invoice')];
  const buyer = { name: 'Hazel School', address: 'Schulweg 2\n10115 Berlin' };
  const invoice = await api(house, 'POST', `/api/v1/orders/${group.id}/invoices`, { buyer });
  return { till, single, group, invoice };
}

export async function addBankAccount(house) {
  const account = await api(house, 'GET', '/api/v1/bank-account');
  await api(house, 'PUT', '/api/v1/bank-account', {
    ...account,
    holder: 'Studio GmbH',
    iban: 'AT611904300234573201',
    currency: 'EUR',
  });
}

async function correct(page, kind, reason, action, change = async () => {}) {
  const dialog = page.getByRole('dialog');
  await button(page.locator(`[data-posting=${kind}]`), 'Correct…').click();
  await change(dialog);
  await dialog.getByLabel('Reason').fill(reason);
  await button(dialog, action).click();
  await page.locator('[data-posting]').getByText(reason).waitFor();
}

async function correctFloat(page, euros, effect) {
  const dialog = page.getByRole('dialog');
  await button(page.locator('[data-postings]'), 'Correct…').click();
  await dialog.getByLabel('Actual opening float').fill(euros);
  await dialog.getByLabel('Reason').fill('Mistyped float');
  await dialog.getByText(effect).waitFor();
  await look(page, 'till-float');
  await button(dialog, `Correct to €${euros}.00`).click();
  await dialog.waitFor({ state: 'hidden' });
}

async function makeAndCorrectMistakes(page, url, { single, group }) {
  const dialog = page.getByRole('dialog');
  await page.goto(`${url}/admin/order/${group.id}`);
  await button(page, 'Record a payment').click();
  await button(dialog, /^Bank transfer/).click();
  await dialog.getByLabel('Amount').fill('3000');
  await button(dialog, 'Record €3,000.00').click();
  await correct(page, 'invoice_payment', 'One zero too many', 'Correct to €300.00', () =>
    dialog.getByLabel('Amount actually received').fill('300'),
  );

  await page.goto(`${url}/admin/order/${single.id}`);
  await correct(page, 'sale', 'Paid by card', 'Change payment method');

  await page.goto(`${url}/admin/till`);
  await page.getByRole('combobox', { name: 'Desk' }).fill('Balcony');
  await page.getByLabel('Opening float').fill('2000');
  await button(page, 'Open till').click();
  await correctFloat(page, '200', 'changes by −€1,800.00');
  await button(page, 'Put cash in').click();
  await page.getByLabel('Amount').fill('50');
  await page.getByLabel('Reason').fill('Change');
  await button(page, 'Put in €50.00').click();
  await correct(page, 'cash_movement', 'Other drawer', 'Reverse entry');
  await correctFloat(page, '0', 'changes by −€200.00');
}

/** Two statements with only a debit reach the end of the month, but leave a gap and the transfer of €300 unconfirmed. */
async function followAdvice(page, month) {
  const url = page.url();
  await page.getByText('No bank statement has been imported').waitFor();
  await nav(page, 'Import a statement');
  const debitOn = (day) => {
    const buffer = Buffer.from(`Booking date;Amount;Reference\n${day};-5.00;Charges`);
    return page.getByLabel('Choose files').setInputFiles({ name: `${day}.csv`, mimeType: 'text/csv', buffer });
  };
  await debitOn(`${month}-01`);
  await page.getByText(/^Covers/).click();
  await page.getByLabel('Last day').fill(`${month}-10`);
  await page.getByText(/^Covers .* to .*\b10\b/).waitFor();
  await button(page, 'Import').click();
  await page.locator('[data-imported]').waitFor();
  await debitOn(venueDate());
  await button(page, 'Import').click();
  await page.locator('[data-imported]', { hasText: venueDate() }).waitFor();
  await page.goto(url);
  await page
    .locator('[data-check=statement_gaps]')
    .getByText(/missing for \D*11\b/)
    .waitFor();
  await page.locator('[data-check=statements][data-status=passed]').waitFor();
  await page.locator('[data-method=transfer]').getByText('Not checked').waitFor();
  await nav(page, 'Enter the numbers');
  await page.getByLabel('Adviser number').fill('1001');
  await page.getByLabel('Client number').fill('1');
  await button(page, 'Save').click();
  await page.getByText('Saved.', { exact: true }).waitFor();
  await page.goto(url);
}

function checkDownload(files, month, invoice) {
  const summary = files[`summary-${month}.csv`];
  assert.match(summary, /Total,Net receipts,EUR,407.00/);
  assert.match(summary, /Total,VAT,EUR,217.00/);
  for (const reason of ['One zero too many', 'Paid by card', 'Other drawer']) {
    assert.ok(files[`journal-${month}.csv`].includes(reason), reason);
  }
  const balances = {};
  for (const line of files[`EXTF_Buchungsstapel_${month}_EUR.csv`].trim().split('\r\n').slice(2)) {
    const [amount, side, , , , , account, contra] = line.split(';');
    const cents = Number(amount.replace(',', '')) * (side === '"S"' ? 1 : -1);
    balances[account] = (balances[account] ?? 0) + cents;
    balances[contra] = (balances[contra] ?? 0) - cents;
  }
  // Cash, card, bank transfers, unpaid invoices, revenue at 7% and deferred revenue in SKR03.
  assert.deepEqual(
    [1000, 1361, 1363, 1410, 8300, 990].map((account) => balances[account]),
    [0, 10_700, 30_000, 291_000, -331_700, -300_000],
  );
  assert.match(files[`invoices-${month}.csv`], /3000.00,210.00,3210.00/);
  assert.match(files[`invoices/${invoice.number}.pdf`], /^%PDF-/);
  assert.match(files[`till-closings-${month}.csv`], /Foyer.*107.00,107.00/);
}

export const months = () => ({
  'month: mistakes are corrected, and the month is closed and downloaded': () => {
    const today = new Date(venueDate());
    const startsAtMs = Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - 1, 15, 12);
    const month = new Date(startsAtMs).toISOString().slice(0, 7);
    return withOwnNode({ port: PORT + 62, startsAtMs }, async (cluster) => {
      const { house, owner } = await newHouse(cluster, 'Studio');
      const sold = await sell(house, month);
      const desk = await clerk(cluster, '/admin', { ...owner });
      await makeAndCorrectMistakes(desk, cluster.url, sold);
      await api(house, 'POST', `/api/v1/tills/${sold.till.id}/close`, { counted: [], terminal: 10_700 });
      await addBankAccount(house);
      await desk.close();

      await cluster.restartInPresent();
      // The cluster does not take a leap of weeks on trust.
      const { time } = await api(cluster, 'GET', '/api/v1/cluster/time');
      await api(cluster, 'PUT', '/api/v1/cluster/time', { change_ms: time.change_ms });
      const page = await clerk(cluster, '/admin', { ...owner });
      for (const kind of ['till', 'overdue']) await page.locator(`[data-need=${kind}]`).waitFor();
      await page.locator('[data-need=month]').getByRole('link').click();
      const figures = ['€407.00', '€100.00', '€3,000.00', '€217.00', '€0.00'];
      await shows(page.locator('[data-figure]'), ...figures);
      await shows(page.locator('[data-balance=unpaid_invoices] td'), '–', '€3,210.00', '−€300.00', '€2,910.00');
      await page.getByText('Tills still open: 1').waitFor();
      assert.ok(await button(page, 'Close month…').isDisabled());
      await look(page, 'month-open');

      const { items } = await api(house, 'GET', '/api/v1/tills?state=open');
      await api(house, 'POST', `/api/v1/tills/${items[0].id}/close`, { counted: [] });
      await followAdvice(page, month);
      await page.getByText('of which corrections: 5').waitFor();
      await button(page, 'Close month…').click();
      await page.getByRole('dialog').getByRole('link', { name: '€300.00' }).waitFor();
      await page.getByLabel('on no statement: 1. Close anyway.').check();
      await page.getByLabel(/may be missing .* Close anyway/).check();
      assert.ok(await button(page.getByRole('dialog'), 'Close month').isDisabled());
      await page.getByLabel('Why is there no statement').fill('The account was not used');
      await look(page, 'month-closing');
      await button(page.getByRole('dialog'), 'Close month').click();
      await page.getByText(/^Closed on .* by Mara Lind/).waitFor();
      await page.getByText('Reason: The account was not used').waitFor();
      const files = await download(page);
      checkDownload(files, month, sold.invoice);

      await api(house, 'POST', `/api/v1/orders/${sold.group.id}/refunds`, { tickets: [sold.group.tickets[0].id] });
      await page.reload();
      await shows(page.locator('[data-figure]'), ...figures);
      const tables = (all) => Object.entries(all).filter(([name]) => name.endsWith('.csv'));
      assert.deepEqual(tables(await download(page)), tables(files));
      await look(page, 'month-closed');
      assert.deepEqual(page.complaints, []);
    });
  },
});
