//! Bank transfers and gift vouchers sold online, as staff see them. The organization is the scenario's own, and so is its account.
import assert from 'node:assert/strict';
import { button, clean, clerk, confirmPassword, look, nav } from './clerk.mjs';
import { api } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { DESK } from './visitor.mjs';

const OUR_IBAN = 'AT61 1904 3002 3457 3201';
const THEIR_IBAN = 'DE89370400440532013000';
const OTHER_IBAN = 'DE02100100100006820101';
/** All statements have one date even if midnight passes, because only credits of the same day are taken for duplicates. */
const BOOKED_ON = new Date().toISOString().slice(0, 10);

/** Posts as a buyer, who has no key. */
async function post(demo, path, body, token = undefined) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': crypto.randomUUID(), ...(token ? { 'x-hold-token': token } : {}) };
  const response = await fetch(`${demo.url}/api/v1${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${await response.clone().text()}`);
  return response.json();
}
const buyer = (name) => ({ name, email: `${name.split(' ')[0].toLowerCase()}.${Date.now()}@example.org` });
/** Two tickets for €20, to be paid by transfer. */
async function order(demo, date, name, payment = {}) {
  const hold = await post(demo, `/showtimes/${date}/holds`, { areas: [{ area: 'Standing', quantity: 2 }] });
  return post(demo, '/orders', { holds: [hold.id], buyer: buyer(name), payment: { method: 'transfer', ...payment } }, hold.token);
}
/** Not all payers have the same IBAN, because that would be taken for the account's own. */
function statement(...credits) {
  const lines = ['Booking date;Amount;Payer;IBAN;Reference', ...credits.map(([amount, payer, text, iban = OTHER_IBAN]) => [BOOKED_ON, amount, payer, iban, text].join(';'))];
  return { name: 'statement.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
}

/** No amount in these statements has a sign, so the preview asks. */
async function importAsReceived(page, label) {
  await page.getByLabel('Yes, it’s all money received').check();
  await button(page, label).click();
}

async function setUp(page, { password }) {
  await nav(page, 'Add your account');
  await page.getByLabel('IBAN').fill(OUR_IBAN.replace('3201', '3210'));
  await page.getByLabel('Offer bank transfer').check();
  await button(page, 'Save').click();
  await page.getByText('This isn’t a valid IBAN.').waitFor();
  await page.getByLabel('IBAN').fill(OUR_IBAN);
  await button(page, 'Save').click();
  await confirmPassword(page, 'not the password');
  await page.getByText('That password isn’t right.').waitFor();
  await look(page, 'password');
  await button(page, 'Go back').click();
  await page.getByText('Nothing was changed').waitFor();
  await button(page, 'Save').click();
  await confirmPassword(page, password);
  await page.getByText('Customers can pay by transfer.').waitFor();
  await look(page, 'bank-settings');

  await nav(page, 'Orders', 'Gift vouchers');
  await nav(page, 'Online shop');
  await page.getByLabel('Sell gift vouchers online').check();
  await page.getByLabel('Lowest value').fill('5');
  await button(page, 'Save').click();
  const link = await page.locator('[data-shop-link]').getAttribute('href');
  await look(page, 'gift-shop');
  return link.split('/').pop();
}

/** One credit pays its order, one is €5 too much, one has no reference, and one is a donation. */
async function importAndDecide(page, { exact, over }) {
  const [dialog, row] = [page.getByRole('dialog'), (payer) => page.locator('tr[data-credit]', { hasText: payer })];
  const file = statement(['20.00', 'Wanda Sedge', exact.transfer.reference], ['25.00', 'Otis Yarrow', over.transfer.reference, THEIR_IBAN], ['20.00', 'L. Burdock', 'Theatre'], ['50.00', 'Friends <b>Club</b>', 'Donation']);
  await nav(page, 'Accounting', 'Bank');
  await nav(page, 'Awaiting transfer');
  await page.locator(`tr[data-order=${exact.id}]`).getByText('Expires').waitFor();
  await look(page, 'bank-awaited');
  await nav(page, 'Needs a decision');
  await page.getByRole('heading', { name: 'Nothing to decide' }).waitFor();
  await page.getByLabel('Choose files').setInputFiles(file);
  await page.getByText('4 new credits to import').waitFor();
  await page.locator('tr[data-outcome=paid]', { hasText: 'Wanda Sedge’s order' }).waitFor();
  await page.getByText('Money received in this file: €115.00').waitFor();
  await look(page, 'bank-preview');
  await nav(page, 'Today');
  await nav(page, 'Accounting', 'Bank');
  await importAsReceived(page, 'Import 4 credits');
  await page.getByText('4 new credits imported').waitFor();
  await row('Friends <b>Club</b>').waitFor();
  await look(page, 'bank-imported');
  const dataTransfer = await page.evaluateHandle((text) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([text], 'again.csv'));
    return dropped;
  }, file.buffer.toString());
  await page.locator('main').dispatchEvent('drop', { dataTransfer });
  await page.getByText('Nothing new').waitFor();
  await button(page, 'Cancel').click();

  await nav(page, 'Today');
  await page.getByText('3 bank credits need a decision').waitFor();
  await nav(page.locator('[data-need=credits]'), 'Review');
  await button(row('L. Burdock'), /^Assign/).click();
  await dialog.getByLabel('Find the order').fill('burdock');
  await dialog.getByRole('radio', { name: /Linus Burdock/ }).check();
  await look(page, 'bank-assign');
  await button(dialog, 'Assign €20.00').click();
  await button(row('Otis Yarrow'), /^Send back/).click();
  await button(dialog, 'Copy IBAN').click();
  await dialog.getByText('Copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), THEIR_IBAN);
  await button(dialog, 'Mark €5.00 as sent back').click();
  await button(row('Friends'), /^Ignore/).click();
  await button(dialog, 'Ignore €50.00').click();
  await page.getByRole('heading', { name: 'Nothing to decide' }).waitFor();
  await nav(page, 'All credits');
  await row('L. Burdock').getByRole('link').click();
  await page.locator('h1[data-state=paid]').waitFor();
}

/** Another export has unknown columns, and lists the donation again without its text. Then an assignment is undone. */
async function mapAnswerAndUndo(page) {
  const [dialog, row] = [page.getByRole('dialog'), (payer) => page.locator('tr[data-credit]', { hasText: payer })];
  const lines = ['Kdy;Kolik;Kdo;Pobocka', `${BOOKED_ON};50.00;Friends <b>Club</b>;17`];
  const file = { name: 'other.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
  await nav(page, 'Accounting', 'Bank');
  await page.getByLabel('Choose files').setInputFiles(file);
  for (const [column, label] of Object.entries({ Kdy: 'Amount', Kolik: 'Booking date' })) await page.getByLabel(column).selectOption({ label });
  await page.getByText('The file can’t be read with these columns').waitFor();
  assert.ok(await button(page, 'Save columns').isDisabled());
  for (const [column, label] of Object.entries({ Kdy: 'Booking date', Kolik: 'Amount', Kdo: 'Payer' })) await page.getByLabel(column).selectOption({ label });
  await page.getByText('Column 4 (Pobocka) is only searched').waitFor();
  await look(page, 'bank-columns');
  await button(page, 'Save columns').click();
  await page.getByText('Read with the columns you saved').waitFor();
  await importAsReceived(page, 'Import 1 credit');
  await row('Possible duplicate').waitFor();
  await nav(page, 'Today');
  await page.getByText('1 bank credit needs a decision').waitFor();
  await nav(page.locator('[data-need=credits]'), 'Review');
  await button(row('Possible duplicate'), /^Compare/).click();
  await dialog.getByText('Donation').waitFor();
  await dialog.getByLabel('Yes, it’s the same transfer').check();
  await look(page, 'bank-question');
  await button(dialog, 'Save answer').click();
  await page.getByRole('heading', { name: 'Nothing to decide' }).waitFor();

  await nav(page, 'All credits');
  await row('It only counts once').waitFor();
  await button(row('L. Burdock'), /^Undo/).click();
  await dialog.getByLabel('Reason').fill('Another Burdock');
  await dialog.locator('[data-effect]').getByText('€20.00 to pay').waitFor();
  await look(page, 'bank-undo');
  await button(dialog, 'Undo assignment').click();
  await row('L. Burdock').getByText('No order found').waitFor();
}

/** More donations than fit on one page come in another character set. They are found by a search and ignored together. */
async function ignoreDonations(page) {
  const donations = Array.from({ length: 52 }, (_, n) => [`${100 + n}.00`, `Patron ${n}`, 'Annual appeal']);
  await nav(page, 'Needs a decision');
  const file = statement(...donations);
  // These bytes are “Dvořák” in windows-1250.
  file.buffer = Buffer.from(file.buffer.toString().replace('Patron 10', 'Dvo\xf8\xe1k'), 'latin1');
  await page.getByLabel('Choose files').setInputFiles(file);
  const reading = page.getByRole('radio', { name: /Dvořák.*Central European/ });
  await reading.waitFor();
  assert.equal(await button(page, /^Import/).count(), 0);
  await look(page, 'bank-charset');
  await reading.check();
  await importAsReceived(page, 'Import 52 credits');
  await page.getByText('The newest 50 credits').waitFor();
  await page.getByLabel('Choose files').setInputFiles(file);
  await page.getByText('Read as “Central European”').waitFor();
  await button(page, 'Change character set').click();
  await page.getByRole('radio', { name: /Dvoøák/ }).first().check();
  await page.locator('[data-preview] th', { hasText: 'Dvoøák' }).waitFor();
  await button(page.locator('[data-preview]'), 'Cancel').click();
  await page.getByLabel('Payer, reference or amount').fill('appeal');
  // The credits of one day are in no particular order, so this one need not have been among the first 50.
  await page.locator('tr[data-credit]', { hasText: 'Dvořák' }).waitFor();
  await button(page, 'Select 52 without an order').click();
  await page.getByLabel('Select: Patron 0 ').uncheck();
  await button(page, 'Ignore selected').click();
  await look(page, 'bank-ignore');
  await button(page.getByRole('dialog'), 'Ignore €6,426.00').click();
  await page.getByText('1 credit', { exact: true }).waitFor();
  await page.getByLabel('Payer, reference or amount').fill('');
  await page.getByText('2 credits', { exact: true }).waitFor();
}

/** The bank takes one order's money back, and a second payment is assigned to an order that is paid. */
async function decideAboutReversal(page, { id, transfer }) {
  const [dialog, row] = [page.getByRole('dialog'), (text) => page.locator('tr[data-credit]', { hasText: text })];
  await page.getByLabel('Choose files').setInputFiles(statement(['20.00', 'Ivo Juniper', transfer.reference], ['7.00', 'Aunt May', 'For Otis']));
  await importAsReceived(page, 'Import 2 credits');
  await button(row('Aunt May'), /^Assign/).click();
  await dialog.getByLabel('Find the order').fill('yarrow');
  await dialog.getByRole('radio', { name: /Otis Yarrow/ }).check();
  await dialog.getByText('There is nothing to pay on this order').waitFor();
  await button(dialog, 'Assign €7.00').click();
  await row('Aunt May').getByText('To be sent back').waitFor();

  const day = BOOKED_ON.slice(2).replaceAll('-', '');
  const lines = [':20:1', `:25:${OTHER_IBAN}`, `:60F:C${day}EUR20,00`, `:61:${day}RC20,00NTRFNONREF`, `:86:${transfer.reference}`, `:62F:C${day}EUR0,00`];
  await page.getByLabel('Choose files').setInputFiles({ name: 'reversal.sta', mimeType: 'text/plain', buffer: Buffer.from(lines.join('\n')) });
  await page.getByText('isn’t the account that customers pay into').waitFor();
  await look(page, 'bank-reversal');
  await button(page, 'Import 1 credit').click();
  await button(row('Taken back by the bank'), /^Ignore/).click();
  await dialog.getByText('still pays an order (Ivo Juniper)').waitFor();
  await page.keyboard.press('Escape');
  await button(row('Taken back by the bank'), 'Undo assignment').click();
  await dialog.getByText('both lines will be settled').waitFor();
  await dialog.getByText('customers won’t get an e-mail').waitFor();
  await dialog.getByLabel('Reason').fill('Reversed by the bank');
  await button(dialog, 'Undo assignment').click();
  await row('Taken back by the bank').waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('rowheader', { name: /Ivo Juniper/ }).count(), 0);
  // Another credit has the amount that Ivo owes again.
  await row('L. Burdock').getByText(/It may be for .*Ivo Juniper/).waitFor();
  assert.ok(await row('L. Burdock').locator('[type=checkbox]').isHidden());
  await page.goto(new URL(`/admin/order/${id}`, page.url()).href);
  await page.locator('[data-reversed]').getByText(/[-−]€20.00/).waitFor();
  await page.getByText('€20.00 is still to be paid.').waitFor();
  await look(page, 'order-reversed');
}

/** The transfer for the gift voucher was recorded by hand, but never arrived. */
async function reverse(page) {
  const [dialog, row] = [page.getByRole('dialog'), page.locator('tr[data-credit]', { hasText: 'Recorded by hand' })];
  await nav(page, 'Accounting', 'Bank');
  await nav(page, 'All credits');
  await button(row, /^Reverse/).click();
  await dialog.getByLabel('Reason').fill('Never arrived');
  await button(dialog, 'Reverse credit').click();
  await row.getByText('Reversed').waitFor();
  await look(page, 'bank-reversed');
}

/** Returns the code of the voucher. */
async function payGiftByHand(page, gift) {
  await nav(page, 'Orders');
  const row = page.locator(`tr[data-order=${gift.id}]`, { hasText: 'Gift voucher' }).filter({ hasText: 'Awaiting transfer' });
  await row.getByRole('link').click();
  await page.locator('[data-transfer]').getByText(gift.transfer.reference).waitFor();
  await look(page, 'gift-order');
  await button(page, 'Record a transfer').click();
  await button(page.getByRole('dialog'), 'Record €15.00').click();
  return page.locator('[data-gift]').getByRole('link').textContent();
}

export const bank = (demo) => ({
  'bank: a statement pays orders, staff decide about the other credits and correct them, and a gift voucher is paid by hand and spent': async () => {
    const { house, owner } = await newHouse(demo, `Playhouse ${Date.now()}`);
    const [, date] = await eventWithDates(house, 'The Tempest', ['2099-06-01T18:00:00Z']);
    const page = await clerk(demo, '/admin/bank', owner, { ...DESK, permissions: ['clipboard-read', 'clipboard-write'] });
    const organization = await setUp(page, owner);
    const [exact, over] = await Promise.all(['Wanda Sedge', 'Otis Yarrow', 'Linus Burdock'].map((name) => order(demo, date, name)));
    const { order: gift } = await post(demo, '/gift-orders', { organization, amount: 1_500, message: 'Happy birthday!', buyer: buyer('Juno Hazel'), payment: { method: 'transfer' } });
    await importAndDecide(page, { exact, over });
    await mapAnswerAndUndo(page);

    const code = await payGiftByHand(page, gift);
    await order(demo, date, 'Milo Bracken', { gift_vouchers: [code] });
    await nav(page, code);
    await page.locator('[data-reserved]').getByText('€15.00').waitFor();
    await reverse(page);
    await ignoreDonations(page);
    await decideAboutReversal(page, await order(demo, date, 'Ivo Juniper'));

    await page.goto(`${demo.url}/admin/order/${exact.id}`);
    await page.getByRole('link', { name: 'Correct it under Bank' }).waitFor();
    await page.getByRole('checkbox', { name: /Standing/ }).first().check();
    await button(page, 'Refund 1 ticket').click();
    await page.getByLabel('Refund to a gift voucher').check();
    await button(page.getByRole('dialog'), 'Refund 1 ticket').click();
    const credited = await page.locator('[data-refunds]').getByRole('link').textContent();
    await clean(page);
    const { items: [voucher] } = await api(house, 'GET', `/api/v1/gift-vouchers?code=${credited}&consistency=linearizable`);
    assert.equal(voucher.balance, 1_000);
  },
});
