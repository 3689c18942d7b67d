//! An owner connects a Stripe account, tries it, sells in test mode, goes live, and sees a dispute and alerts. The demo has no Stripe, so
//! this runs on a node of its own, which has no other payment provider.
import assert from 'node:assert/strict';
import { confirmPassword, openSetting } from './clerk.mjs';
import { api, houseOf, PORT, signIn, until } from './demo.mjs';
import { venueDate } from './month.mjs';
import { withOwnNode } from './own-node.mjs';
import { newOperator } from './services.mjs';
import { KEYS, startStripe } from './stripe-stand-in.mjs';
import { barriers, DESK, fillIn, PHONE, state, takeBest, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** Runs something with a cluster of one node and the stand-in that it takes for Stripe. */
async function withNode(run) {
  const stripe = await startStripe();
  const settings = `payments = { own_accounts = true, stripe_url = "${stripe.url}" }`;
  try {
    await withOwnNode({ port: PORT + 60, settings }, (cluster) => run(cluster, stripe));
  } finally {
    stripe.stop();
  }
}

async function good(page, name) {
  assert.deepEqual([await barriers(page), await tooWide(page), page.complaints], [[], '', []], name);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/stripe-${name}.png`, fullPage: true });
}

/** Buys two seats, and returns the order. */
async function buy(house, showtime, isTest) {
  const page = await visitor(PHONE);
  await page.goto(`${house.url}/s/${showtime}`);
  await takeBest(page);
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/ }).waitFor();
  assert.equal(await page.locator('[data-test-mode]').count(), Number(isTest));
  if (isTest) await good(page, 'checkout');
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('button', { name: 'Pay at Stripe' }).click();
  await state(page, 'paid');
  return (await api(house, 'GET', '/api/v1/orders?sort=newest&limit=1')).items[0];
}

async function payChargeback(page, amount) {
  await page.getByRole('button', { name: 'Record a payment' }).click();
  await page.getByLabel('Amount received').fill(amount);
  await page.getByRole('button', { name: `Record €${amount}` }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** A chargeback of €4 is still owed. The month end's net receipts are the report's money in less out. */
async function checkNetReceipts(page, house) {
  await page.goto(`${house.url}/admin/reports`);
  const flows = page.getByRole('region', { name: 'Money in and out' });
  await flows.getByRole('rowheader', { name: 'Chargebacks' }).waitFor();
  const moved = Number((await flows.locator('tfoot td').last().innerText()).replace(/[^\d.]/g, ''));
  await good(page, 'report');
  await page.goto(`${house.url}/admin/month/${venueDate().slice(0, 7)}`);
  await page.getByRole('region', { name: 'Net receipts' }).locator('tfoot').getByText(`€${moved.toFixed(2)}`, { exact: true }).last().waitFor();
}

/** A gift voucher of €50 is bought by card, €4 of it is spent, and the payment is charged back. */
async function cancelDisputedGift(page, { house, organization, showtime, stripe, dispute }) {
  await api(house, 'PUT', '/api/v1/gift-shop', { offered: true, currency: 'EUR', amounts: [5_000], min: 1_000, max: 20_000 });
  const { order: { id } } = await api(house, 'POST', '/api/v1/gift-orders', { organization, amount: 5_000, buyer: { name: 'Gus', email: 'gus@example.org' }, payment: { method: 'stripe' } });
  const session = () => [...stripe.objects.values()].find(({ url, metadata }) => url && metadata.order === id);
  await until('the payment page is there', session);
  await fetch(session().url, { method: 'POST', redirect: 'manual' });
  const code = async () => (await api(house, 'GET', `/api/v1/orders/${id}`)).gift.code;
  await until('the gift voucher is issued', code);
  const hold = await api(house, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 1 } });
  await api(house, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', tenders: [{ method: 'gift', amount: 400, reference: await code() }, { method: 'card' }] } });

  const disputed = { ...dispute, id: 'du_3', amount: 5_000, payment_intent: session().payment_intent.id };
  assert.equal(await stripe.send('charge.dispute.created', disputed), 200);
  await page.goto(`${house.url}/admin/order/${id}`);
  await page.getByText('the gift voucher can’t be spent').waitFor();
  assert.equal(await stripe.send('charge.dispute.closed', { ...disputed, status: 'lost' }), 200);
  await page.getByRole('link', { name: await code() }).click();
  await page.getByRole('link', { name: 'Open the order' }).click();
  await page.getByText(/€46.00 on the gift voucher is withheld/).waitFor();
  await good(page, 'gift-lost');
  await page.getByRole('button', { name: 'Cancel order' }).click();
  await page.getByText('The customer still owes €4.00').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel order' }).click();
  await page.locator('[data-balance=due]').getByText('€4.00').waitFor();
  await good(page, 'gift-cancelled');
}

/** A refund in Stripe's Dashboard waits under To do until the tickets are refunded here too. */
async function followDashboardRefund(page, house, stripe, order) {
  const { id, amount, created } = stripe.objects.get(order.payments[0].reference).payment_intent;
  const refund = { id: 're_dashboard', mode: 'live', payment_intent: id, status: 'succeeded', amount, currency: 'eur', created, metadata: {} };
  assert.equal(await stripe.send('refund.created', refund), 200);
  await page.goto(`${house.url}/admin`);
  await page.locator('[data-need=dashboard_refunds]').waitFor();
  await page.locator(`[aria-labelledby=disputes] a[href$="${order.id}"]`).click();
  await page.getByText('Refund the same tickets or items here').waitFor();
  await good(page, 'dashboard-refund');
  await page.getByRole('button', { name: 'Cancel order' }).click();
  await page.getByText('isn’t refunded again').waitFor();
  await good(page, 'dashboard-refund-dialog');
  await page.getByRole('dialog').getByRole('button', { name: /^Cancel/ }).click();
  await page.locator('[data-balance=none]').waitFor();
}

export const stripeAccounts = () => ({
  'stripe: an owner connects an account, tries it, goes live and sees a dispute': () => withNode(async (cluster, stripe) => {
    const { house, owner } = await newOperator(cluster, 'Neuhof');
    const showtime = await houseOf(house, 200);
    await api(house, 'PATCH', `/api/v1/showtimes/${showtime}`, { hold_ttl_seconds: 600 });
    const page = await visitor(onAnotherDay(DESK));
    await signIn(house, page, owner);
    const button = (name) => page.getByRole('button', { name });
    const save = async (mode, { key, secret }) => {
      await page.locator(`[data-keys=${mode}]`).getByLabel('Secret key').fill(key);
      await page.locator(`[data-keys=${mode}]`).getByLabel('Webhook secret').fill(secret);
      await button(`Save ${mode} keys`).click();
      await confirmPassword(page, owner.password);
    };
    const switchTo = async (name, mode) => {
      await button(name).click();
      if (mode === 'live') await page.getByText('1 test order will be voided').waitFor();
      await page.getByRole('dialog').getByRole('button', { name }).click();
      await confirmPassword(page, owner.password);
      await page.locator(`[data-stripe=${mode}]`).waitFor();
    };

    await page.goto(`${house.url}/admin/payments`);
    stripe.hook = await page.locator('[data-webhook=url]').innerText();
    await good(page, 'empty');
    await save('test', KEYS.live);
    await page.getByText('this is a live key').waitFor();
    await save('test', { ...KEYS.test, key: 'sk_test_mistyped' });
    await page.getByText('Stripe does not accept the secret key').waitFor();
    await save('test', KEYS.test);
    await page.getByText('acct_scenario').waitFor();
    stripe.refusing = 'No page today';
    await button('Make a test payment').click();
    await page.locator('[data-trial=failed]').getByText('There was a problem with the payment provider').waitFor();
    assert.equal(await page.getByText('No page today').isVisible(), false);
    await page.getByText('Technical details').click();
    await page.getByText('No page today').waitFor();
    stripe.refusing = '';
    await button('Make a test payment').click();
    await page.locator('[data-trial=passed]').waitFor();
    await page.locator('[data-keys=test] [data-heard=true]').waitFor();
    await switchTo('Switch to test mode', 'test');
    await page.locator('[data-test-mode]').waitFor();
    await good(page, 'test');
    const tried = await buy(house, showtime, true);

    await save('live', KEYS.live);
    await switchTo('Go live', 'live');
    await page.locator('[data-test-mode]').waitFor({ state: 'detached' });
    await openSetting(page, 'Mail server');
    await button('Test the account').click();
    await page.getByText('the account can take payments').waitFor();
    await good(page, 'services');
    const real = await buy(house, showtime, false);
    await until('the test order is voided', async () => (await api(house, 'GET', `/api/v1/orders/${tried.id}`)).tickets.every(({ state }) => state !== 'valid'));
    await page.goto(`${house.url}/admin/order/${tried.id}`);
    await page.locator('[data-test-order]').waitFor();

    const paid = stripe.objects.get(real.payments[0].reference).payment_intent;
    const dispute = { id: 'du_1', mode: 'live', payment_intent: paid.id, status: 'needs_response', reason: 'fraudulent', amount: paid.amount, currency: 'eur', created: paid.created, evidence_details: { due_by: paid.created + 7 * 86_400 } };
    assert.equal(await stripe.send('charge.dispute.created', dispute), 200);
    await page.goto(`${house.url}/admin`);
    await page.locator('[data-dispute=needs_response]').waitFor();
    await good(page, 'today');
    await page.locator(`[aria-labelledby=disputes] a[href$="${real.id}"]`).click();
    await page.getByRole('heading', { name: 'The cardholder disputed this payment' }).waitFor();
    await good(page, 'order');
    assert.equal(await stripe.send('charge.dispute.closed', { ...dispute, status: 'lost' }), 200);
    await page.goto(`${house.url}/admin`);
    await page.locator('[data-dispute=lost]').waitFor();
    await page.locator(`[aria-labelledby=disputes] a[href$="${real.id}"]`).click();
    await button('Void the tickets…').click();
    await page.getByText('Nothing is refunded').waitFor();
    await button('Void tickets').click();
    await page.getByText('was not refunded again').waitFor();

    const repaid = await buy(house, showtime, false);
    await api(house, 'POST', `/api/v1/orders/${repaid.id}/refunds`, { to_gift_voucher: true });
    const [credit] = (await api(house, 'GET', `/api/v1/orders/${repaid.id}`)).credit;
    const spare = await api(house, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 1 } });
    await api(house, 'POST', '/api/v1/orders', { holds: [spare.id], payment: { method: 'box_office', tenders: [{ method: 'gift', amount: 400, reference: credit.code }, { method: 'card' }] } });
    const second = { ...dispute, id: 'du_2', payment_intent: stripe.objects.get(repaid.payments[0].reference).payment_intent.id };
    assert.equal(await stripe.send('charge.dispute.created', second), 200);
    await page.goto(`${house.url}/admin/order/${repaid.id}`);
    await page.getByText('Credit withheld').waitFor();
    await good(page, 'withheld');
    assert.equal(await stripe.send('charge.dispute.closed', { ...second, status: 'lost' }), 200);
    await page.goto(`${house.url}/admin`);
    await page.locator('[data-need=repaid_twice]').waitFor();
    await good(page, 'today-twice');
    await page.locator(`[aria-labelledby=disputes] a[href$="${repaid.id}"]`).click();
    await page.locator('[data-repaid-twice]').getByText('€4.00').waitFor();
    await good(page, 'twice');
    await button('Write off').click();
    await page.locator('[data-balance=none]').waitFor();
    await page.locator('[data-breakdown] div', { hasText: /Written off\s*€4.00/ }).waitFor();
    await button('Undo write-off').click();
    await page.locator('[data-balance=due]').waitFor();
    await checkNetReceipts(page, house);
    await page.goto(`${house.url}/admin/order/${repaid.id}`);
    await payChargeback(page, '1.50');
    await page.locator('[data-balance=due]').getByText('€2.50').waitFor();
    await payChargeback(page, '2.50');
    await page.locator('[data-balance=none]').waitFor();
    await good(page, 'repaid');
    assert.equal(await stripe.send('charge.dispute.closed', { ...second, status: 'won' }), 200);
    await page.reload();
    await page.locator('[data-overpaid]').getByText('€4.00').waitFor();
    await good(page, 'appeal');
    await button('Correct…').last().click();
    await button('Never received').click();
    await page.getByRole('dialog').getByLabel('Reason').fill('Given back');
    await button('Reverse entry').click();
    await page.locator('[data-balance=owed]').getByText('€1.50').waitFor();

    await cancelDisputedGift(page, { house, organization: real.organization, showtime, stripe, dispute });

    await followDashboardRefund(page, house, stripe, await buy(house, showtime, false));

    const unfunded = await buy(house, showtime, false);
    [stripe.isEmpty, stripe.refusing] = [true, 'No valid payment method types for this Checkout Session.'];
    await api(house, 'POST', `/api/v1/orders/${unfunded.id}/refunds`, {});
    const hold = await api(house, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 1 } });
    await api(house, 'POST', '/api/v1/orders', { holds: [hold.id], buyer: { name: 'Ada', email: 'ada@example.org' }, payment: { method: 'stripe' } });
    await until('both alerts are raised', async () => Object.keys(await api(house, 'GET', '/api/v1/payment-alerts')).length === 3);
    await page.goto(`${house.url}/admin`);
    await page.locator('[data-alert=refused]').getByText(stripe.refusing).waitFor();
    await page.locator(`[data-alert=balance] a[href$="${unfunded.id}"]`).waitFor();
    await good(page, 'alerts');
    stripe.refusing = '';
    await page.goto(`${house.url}/admin/payments`);
    await button('Check the account again').click();
    await page.locator('[data-alert=refused]').waitFor({ state: 'detached' });

    const phone = await visitor(onAnotherDay({ ...PHONE, locale: 'de-DE' }));
    await signIn(house, phone, owner);
    await phone.goto(`${house.url}/admin/payments`);
    await phone.locator('[data-stripe=live]').waitFor();
    await good(phone, 'phone');
  }),
});
