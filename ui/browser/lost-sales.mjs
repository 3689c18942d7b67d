//! A node is restored to an earlier moment. Staff decide about the sales that this loses, a buyer follows their link,
//! and the old node comes back. Exchanges and promised refunds are restored too, and so is a renewal.
import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { button, clean, clerk, look, nav } from './clerk.mjs';
import { api, PORT, until } from './demo.mjs';
import { backedUp, restoreToBefore, withNodeAndProvider, withOwnNode } from './own-node.mjs';
import { eventWithDates } from './programme.mjs';
import { theatre } from './renewing.mjs';
import { newOperator } from './services.mjs';
import { pay, state, visitor } from './visitor.mjs';

const SLOW_MS = 90_000;
const rowOf = (page, name) => page.locator('li[data-lost]', { hasText: name });
const buyerNamed = (name) => ({ name, email: `${name.split(' ')[0].toLowerCase()}@example.org` });

/** A ticket costs €10. */
async function order(house, date, name, payment, quantity = 2) {
  const hold = await api(house, 'POST', `/api/v1/showtimes/${date}/holds`, { areas: [{ area: 'Standing', quantity }] });
  const placed = await api(house, 'POST', '/api/v1/orders', { holds: [hold.id], payment, buyer: buyerNamed(name) });
  return { ...placed, link: `${house.url}/o/${placed.id}#${hold.token}` };
}
const sellAtDesk = (house, date, name, quantity) =>
  order(house, date, name, { method: 'box_office', kind: 'cash' }, quantity);

async function buyByCard(buyer, house, date, name) {
  const placed = await order(house, date, name, { method: 'mock', return_url: house.url });
  const read = () => api(house, 'GET', `/api/v1/orders/${placed.id}`);
  await until('it can be paid', async () => (await read()).payments[0].page);
  await buyer.goto((await read()).payments[0].page);
  await pay(buyer);
  await until('it is paid', async () => (await read()).state === 'paid', SLOW_MS);
  return placed;
}

/** Two card orders and three desk sales are lost, and so are one order's performance and a gift voucher's block. */
async function sellAndRestore(cluster, house, buyer) {
  const [, date] = await eventWithDates(house, 'The Tempest', ['2099-06-01T18:00:00Z']);
  const payment = { method: 'box_office', kind: 'cash' };
  await api(house, 'POST', '/api/v1/orders', { gift: { amount: 2_000 }, payment });
  const [gift] = (await api(house, 'GET', '/api/v1/gift-vouchers')).items;
  return restoreToBefore(cluster, async () => {
    const [, lostDate] = await eventWithDates(house, 'Macbeth', ['2099-07-01T18:00:00Z']);
    const restorable = await buyByCard(buyer, house, date, 'Wanda Sedge');
    const refundable = await buyByCard(buyer, house, lostDate, 'Otis Yarrow');
    for (const name of ['Juno Hazel', 'Milo Bracken', 'Ivo Juniper']) await sellAtDesk(house, date, name);
    await api(house, 'POST', `/api/v1/gift-vouchers/${gift.id}/block`, { reason: 'Stolen' });
    return { date, restorable, refundable };
  });
}

async function confirm(page, opener, action) {
  await opener.click();
  await button(page.getByRole('dialog'), action).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function restoreOneAndOpenSales(page) {
  await page.getByText('6 lost sales need a decision').waitFor({ timeout: SLOW_MS });
  await look(page, 'lost-checklist');
  await nav(page, 'View lost sales');
  const voucher = rowOf(page, 'Usher has blocked it again');
  await voucher.getByRole('link', { name: 'Open the gift voucher' }).waitFor();
  await look(page, 'lost-voucher');
  await confirm(page, button(voucher, /^Dismiss/), 'Dismiss');
  await page.getByLabel('Name, e-mail or booking reference').fill('juno@');
  await page.getByText('1 sale', { exact: true }).waitFor();
  await confirm(page, button(page, /^Restore this order/), 'Restore this order');
  await page.goBack();
  await button(page, 'Open sales').click();
  await page.getByLabel('This replaces the old box office').check();
  await look(page, 'lost-open-sales');
  await button(page.getByRole('dialog'), 'Open sales').click();
  await page.locator('[data-sales-closed]').waitFor({ state: 'detached' });
}

/** While one sale is dismissed, the last places are sold to others. */
async function dismissAndReopen(page, house, date) {
  await confirm(page, button(rowOf(page, 'Ivo'), /^Dismiss/), 'Dismiss');
  for (let n = 0; n < 11; n++) await sellAtDesk(house, date, `Guest${n}`, 4);
  await page.getByRole('link', { name: /^Dismissed/ }).click();
  await confirm(page, button(rowOf(page, 'Ivo'), /^Reopen/), 'Reopen');
  await page.getByRole('link', { name: /^Needs a decision/ }).click();
  await rowOf(page, 'Ivo').getByText('Somebody else now has 2 × Standing').waitFor();
  await rowOf(page, 'Otis').getByText('The performance is missing').waitFor();
  await rowOf(page, 'Wanda').getByText('Seats blocked', { exact: true }).waitFor();
  await look(page, 'lost-sales');
}

async function restoreAndRefund(page) {
  await button(page, 'Restore all').click();
  await look(page, 'lost-restore-all');
  await button(page.getByRole('dialog'), 'Restore 2 orders').click();
  await page.getByText('2 are left').waitFor();
  await confirm(page, button(rowOf(page, 'Ivo'), /^Refund/), 'Refund €20.00');
  await page.getByText('is paid out at the desk').waitFor();
  await button(page, 'Search again').click();
  await confirm(page, button(page, 'Refund all'), 'Refund €20.00');
  await page.getByText('nothing to decide').waitFor({ timeout: SLOW_MS });
  await page.getByRole('link', { name: /Otis Yarrow/ }).click();
  await page.getByText('Only its payment and refund are booked').waitFor();
  await look(page, 'lost-refunded-order');
  await clean(page);
}

async function bringOldNodeBack(page, cluster) {
  await backedUp(cluster);
  await cluster.restartAfter(() => {
    rmSync(`${cluster.folder}/data`, { recursive: true });
    renameSync(`${cluster.folder}/old-data`, `${cluster.folder}/data`);
  });
  await page.goto(`${cluster.url}/admin/services`);
  await page.locator('[data-replaced]').waitFor({ timeout: SLOW_MS });
  await look(page, 'lost-replaced');
  await button(page, 'Take over again…').click();
  await page.getByLabel('I want the other box office to stop').check();
  await button(page, 'Stop it and sell here').click();
  await nav(page, 'View lost sales');
  await rowOf(page, 'Guest10').waitFor({ timeout: SLOW_MS });
}

async function recover(cluster) {
  const { house, owner } = await newOperator(cluster);
  const [buyer, page] = [await visitor(), await clerk(cluster, '/healthz', owner)];
  const { date, restorable, refundable } = await sellAndRestore(cluster, house, buyer);
  await page.goto(`${cluster.url}/admin`);
  await restoreOneAndOpenSales(page);
  await buyer.goto(restorable.link);
  await buyer.getByText('please don’t pay again').waitFor();
  await buyer.getByText('Contact Studio').waitFor();
  await look(buyer, 'lost-buyer');

  await page.locator('[data-need=lost_sales]').getByRole('link').click();
  await dismissAndReopen(page, house, date);
  await restoreAndRefund(page);
  await state(buyer, 'paid');
  await buyer.goto(refundable.link);
  await buyer.getByText('We’re refunding your order').waitFor();
  await bringOldNodeBack(page, cluster);
}

const readOrder = (house, { id }) => api(house, 'GET', `/api/v1/orders/${id}`);

/** Exchanges all valid tickets of an order. */
async function exchange(house, placed, date, quantity, more = {}) {
  const hold = await api(house, 'POST', `/api/v1/showtimes/${date}/holds`, { areas: [{ area: 'Standing', quantity }] });
  const tickets = (await readOrder(house, placed)).tickets.filter(({ state }) => state === 'valid').map(({ id }) => id);
  await api(house, 'POST', `/api/v1/orders/${placed.id}/exchanges`, { tickets, holds: [hold.id], ...more });
}

/** Petra's cheaper exchange frees the places that Saul buys. Milo's order is lost with two exchanges. */
async function exchangeAndRestore(cluster, house) {
  const [, first, second] = await eventWithDates(house, 'Twelfth Night', [
    '2099-06-01T18:00:00Z',
    '2099-06-02T18:00:00Z',
  ]);
  const petra = await buyByCard(await visitor(), house, first, 'Petra Alder');
  const rosa = await sellAtDesk(house, second, 'Rosa Linden');
  for (let n = 0; n < 12; n++) await sellAtDesk(house, first, `Guest${n}`, 4);
  return restoreToBefore(cluster, async () => {
    await exchange(house, petra, second, 1);
    await until(
      'the difference is back',
      async () => (await readOrder(house, petra)).refunds[0].state === 'done',
      SLOW_MS,
    );
    const saul = await sellAtDesk(house, first, 'Saul Rowan');
    const milo = await sellAtDesk(house, second, 'Milo Bracken', 1);
    const payment = { method: 'box_office', tenders: [{ method: 'cash' }] };
    for (const quantity of [2, 3]) await exchange(house, milo, second, quantity, { payment });
    await api(house, 'POST', `/api/v1/orders/${rosa.id}/refunds`, {});
    return { petra, rosa, saul, milo };
  });
}

async function recoverExchanges(cluster) {
  const { house, owner } = await newOperator(cluster);
  const page = await clerk(cluster, '/healthz', owner);
  const { petra, rosa, saul, milo } = await exchangeAndRestore(cluster, house);
  await page.goto(`${cluster.url}/admin/lost-sales`);
  await page.getByText('7 sales', { exact: true }).waitFor({ timeout: SLOW_MS });
  await rowOf(page, 'Exchange of 2 tickets').getByText('-€10.00').waitFor();
  await rowOf(page, 'Petra').getByText('has an exchange in this list').waitFor();
  await rowOf(page, 'Saul').getByText('may free them').waitFor();
  await rowOf(page, 'Milo').getByText('is lost too').first().waitFor();
  await look(page, 'lost-exchanges');

  await rowOf(page, 'Rosa').getByText('none of it had been paid').waitFor();
  await confirm(page, button(page, /^Restore this refund/), 'Restore this refund');
  await button(page, 'Restore all').click();
  await look(page, 'lost-restore-exchanges');
  await button(page.getByRole('dialog'), 'Restore 5 entries').click();
  await page.getByText('5 entries restored').waitFor();
  await page.getByText('nothing to decide').waitFor({ timeout: SLOW_MS });
  const orders = await Promise.all([petra, rosa, saul, milo].map((placed) => readOrder(house, placed)));
  const valid = orders.map(({ tickets }) => tickets.filter(({ state }) => state === 'valid').length);
  assert.deepEqual(valid, [1, 0, 2, 3]);
  assert.deepEqual(
    orders[0].refunds.map(({ amount, state }) => [amount.amount, state]),
    [[1_000, 'done']],
  );
  await page.goto(`${cluster.url}/admin/order/${petra.id}`);
  await page.getByText('Exchange recovered from lost sales').waitFor({ state: 'attached' });
  await clean(page);
}

/** Edda renews at the desk and Gus leaves. Staff revoke a key, add three events, and record Theo's consent. */
async function renewAndRestore(cluster, house) {
  const { call, next, sell, openRenewal } = await theatre(cluster, false, house);
  for (const [n, name] of ['Edda Campion', 'Gus Lovage', 'Theo Marram'].entries())
    await sell(buyerNamed(name), `A-${2 * n + 1}`, `A-${2 * n + 2}`);
  await openRenewal();
  const { items } = await call('GET', `/seat-rights?package=${next.id}`);
  const [edda, gus, theo] = items.toSorted((a, b) => a.name.localeCompare(b.name));
  const key = await call('POST', '/keys', { name: 'Website', scopes: ['read'] });
  await restoreToBefore(cluster, async () => {
    const hold = await call('POST', `/seat-rights/${edda.id}/holds`);
    const payment = { method: 'box_office', tenders: [{ method: 'cash' }] };
    await call('POST', '/orders', { holds: [hold.id], buyer: buyerNamed(edda.name), payment });
    await api({ ...cluster, key: `urt_${gus.code}` }, 'POST', `/api/v1/seat-rights/${gus.id}/answer`, {
      decision: 'end',
    });
    await call('DELETE', `/keys/${key.id}`);
    for (const title of ['Macbeth', 'Othello', 'Pericles']) await call('POST', '/events', { title });
    await call('POST', `/customers/${theo.customer}/consents`, { channel: 'email', granted: true, wording: 'News?' });
  });
  return { call, next, theo };
}

const changeOf = (page, text) => page.locator('li[data-change]', { hasText: text });
const counted = (page, name, n) => page.getByRole('link', { name: `${name} (${n})` });

async function workThroughChanges(page) {
  await changeOf(page, 'Macbeth').getByRole('link', { name: 'Enter again' }).waitFor();
  await look(page, 'lost-changes');
  await changeOf(page, 'Macbeth').getByLabel('Done').check();
  await counted(page, 'Done', 1).click();
  await counted(page, 'Done', 1).and(page.locator('[aria-current]')).waitFor();
  await changeOf(page, 'Macbeth').getByLabel('Done').uncheck();
  await counted(page, 'Done', 0).waitFor();
  await page.getByRole('link', { name: /^To do \(/ }).click();

  await button(changeOf(page, 'Theo Marram'), 'Repeat…').click();
  await look(page, 'lost-repeat');
  await button(page.getByRole('dialog'), 'Repeat').click();
  await changeOf(page, 'Theo Marram').getByText('Repeated by Usher').waitFor();
  await confirm(page, button(page, 'Tick off 3 changes…'), 'Tick off 3 changes');
  await counted(page, 'To do', 0).waitFor();
  await page.getByRole('link', { name: /^Repeated by Usher/ }).click();
  await changeOf(page, 'revoked the API key Website').waitFor();
  await changeOf(page, 'Gus Lovage answered the renewal: not renewing').waitFor();
  await look(page, 'lost-repeated');
}

async function recoverRenewal(cluster) {
  const { house, owner } = await newOperator(cluster);
  const page = await clerk(cluster, '/healthz', owner);
  const { call, next, theo } = await renewAndRestore(cluster, house);
  await page.goto(`${cluster.url}/admin/lost-sales`);
  await rowOf(page, 'Edda').getByText(next.name).waitFor({ timeout: SLOW_MS });
  await page.getByText('What to ask your colleagues').click();
  await page.getByText('Who answered a renewal').waitFor();
  await look(page, 'lost-renewal');
  await confirm(page, button(page, /^Restore this order/), 'Restore this order');

  await page.locator('[data-on-hold]').getByRole('link', { name: next.name }).click();
  await page.getByText('on hold since the restore').waitFor();
  await look(page, 'lost-on-hold');
  await nav(page, 'Today');
  await page.locator('[data-need=lost_changes]').waitFor();
  await page.locator('[data-need=on_hold]').getByRole('link').click();
  await button(page, 'Confirm deadlines…').click();
  await look(page, 'lost-confirm-deadlines');
  await button(page.getByRole('dialog'), 'Confirm deadlines').click();
  await page.locator('[data-on-hold]').waitFor({ state: 'detached' });

  await nav(page, 'Today');
  await page.locator('[data-need=lost_changes]').getByRole('link').click();
  await workThroughChanges(page);
  assert.equal((await call('GET', `/customers/${theo.customer}`)).consents[0].state, 'granted');
  await clean(page);
}

export const lostSales = () => ({
  'lost sales: staff restore and refund what a backup lacks, and the old node finds itself replaced': () =>
    withNodeAndProvider(PORT + 86, recover),
  'lost sales: exchanges are restored after their orders': () => withNodeAndProvider(PORT + 76, recoverExchanges),
  'lost sales: a renewal waits for its deadlines, and other changes are ticked off or repeated': () =>
    withOwnNode({ port: PORT + 50 }, recoverRenewal),
});
