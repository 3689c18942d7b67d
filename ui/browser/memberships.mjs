// Customers join a scheme, book in a presale, open a member's link, and give a membership.
import assert from 'node:assert/strict';
import { letters, signIn, until } from './demo.mjs';
import { theatre } from './more-than-seats.mjs';
import { newOwner } from './season.mjs';
import { askForLink, followLink, signInByLink } from './sign-in-link.mjs';
import { checkAllViews } from './views.mjs';
import {
  addToBasket,
  DESK,
  fillIn,
  findBest,
  openOffers,
  pay,
  PHONE,
  reachPaymentPage,
  setParty,
  showPlan,
  state,
  takeBest,
  visitor,
} from './visitor.mjs';
import { originOf, pageWith } from './website.mjs';
import { onAnotherDay } from './zones.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const payButton = (page, amount) => page.getByRole('button', { name: `Pay ${amount}`, disabled: false });
const startNow = (page) => page.getByLabel('Start my benefits now').check();
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const address = (name) => `${name}${Date.now()}@example.org`;

/** Friends pay €30 and get 25 % off two tickets. They and the code EARLY can book `showtime`, and everybody `later`. */
async function withFriends(demo) {
  const house = await theatre(demo);
  const { call, showtime, addDate } = house;
  const price = { amount: 3_000, currency: 'EUR' };
  const scheme = await call('POST', '/membership-schemes', {
    name: 'Friends',
    price,
    vat_rate: 0,
    discount: { basis_points: 2_500 },
  });
  const voucher = await call('POST', '/vouchers', { code: 'EARLY', discount: { basis_points: 1_000 } });
  const presales = [
    { scheme: scheme.id, from: inDays(-2) },
    { voucher: voucher.id, from: inDays(-1) },
  ];
  const presale = { on_sale_from: inDays(7), presales };
  await call('PATCH', `/showtimes/${showtime}`, presale);
  return { ...house, presale, later: await addDate('02-10') };
}

/** The newest member's link that was sent to an address, as a path. */
async function linkFor(demo, email) {
  const newest = async () =>
    (await letters(demo, email)).flatMap(({ text }) => /\/member\S*#umt_\S+/.exec(text) ?? []).at(-1);
  const link = await until('the link is sent', newest);
  return demo.url + link;
}

export const memberships = (demo) => ({
  'memberships: a phone joins, books in the presale with a drink and a donation, and pays once': async () => {
    const [house, page, email] = [await withFriends(demo), await visitor(PHONE), address('ada')];
    await page.goto(`${demo.url}/e/${house.event}`);
    await page.getByText('Members (Friends): booking now').waitFor();
    await checkAllViews(page, 'event with a presale');
    await page.getByRole('link', { name: /^Book in the presale/ }).tap();
    await button(page, 'Get priority booking').waitFor();
    await checkAllViews(page, 'seats in a presale');
    await button(page, 'Get priority booking').tap();
    await checkAllViews(page, 'ways into a presale');
    await button(page, 'Join and book now').tap();
    await page.getByRole('heading', { name: 'Who’s coming?' }).waitFor();
    await page.reload();
    await takeBest(page);
    await payButton(page, '€60.00').waitFor();

    await button(page, 'Remove membership').tap();
    await page.getByText('The Salt Wedding isn’t on general sale yet').waitFor();
    await checkAllViews(page, 'basket with a membership');
    await button(page, 'Keep both').tap();
    await openOffers(page, 'extras', 'donation');
    await page.getByRole('group', { name: 'Wine, red', exact: true }).getByRole('button').last().tap();
    await button(page, '€5').tap();
    // 2 × 15 for the seats, 30 for the membership, 6.50 for the wine and 5 for the fund.
    await payButton(page, '€71.50').waitFor();
    await page.reload();
    await fillIn(page, 'Ada Lovelace', email);
    await payButton(page, '€71.50').tap();
    await page.getByText('Please tick this box to join.').waitFor();
    await startNow(page);
    await payButton(page, '€71.50').click();
    await pay(page);
    await state(page, 'paid');
    await page.locator('[data-line=membership]', { hasText: 'Your card' }).waitFor();
    assert.equal(await page.locator('[data-total]').textContent(), '€71.50');
    assert.match(await page.locator('.receipt').textContent(), /Member’s price.*Member’s saving\s*−€10\.00/s);

    await page.goto(await linkFor(demo, email));
    await page.locator('[data-card=active]', { hasText: 'Ada Lovelace' }).locator('img').waitFor();
    assert.equal(new URL(page.url()).hash, '');
    await checkAllViews(page, 'member’s card');
    await page.goto(`${demo.url}/s/${house.showtime}`);
    await page
      .locator('[data-allowance]', { hasText: 'you’ve used your member’s tickets' })
      .waitFor({ state: 'attached' });

    await page.goto(`${demo.url}/member`);
    await page.getByRole('link', { name: 'Renew for €30' }).tap();
    await startNow(page);
    await payButton(page, '€30.00').tap();
    await pay(page);
    await state(page, 'paid');
    await page.goto(`${demo.url}/member`);
    await page.locator('[data-card=upcoming]').waitFor();
    await button(page, 'Not you? Forget me').tap();
    await button(page, 'E-mail me a link').waitFor();
    await page.goto(`${demo.url}/member`);
    await page.getByRole('heading', { level: 1, name: 'My tickets' }).waitFor();
    await button(page, 'E-mail me a link').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'memberships: a member sees the price that the basket charges, also after the widget': async () => {
    const [house, page, email] = [await withFriends(demo), await visitor(PHONE), address('emmy')];
    const { call, later, presale } = house;
    const { id: customer } = await call('POST', '/customers', { name: 'Emmy Noether', emails: [email] });
    await call('POST', '/memberships', { scheme: presale.presales[0].scheme, customer });
    await page.goto(await linkFor(demo, email));
    await page.locator('[data-card=active]').waitFor();
    await page.goto(`${demo.url}/e/${house.event}`);
    await page.locator('summary', { hasText: 'from €20' }).tap();
    await page.getByText('usually €20.00 €15.00').waitFor();

    const total = (amount) => page.locator('[data-total]', { hasText: amount }).waitFor();
    await page.goto(`${demo.url}/s/${later}`);
    await page.getByText('€15 usually €20').first().waitFor();
    await checkAllViews(page, 'a member’s ticket types');
    await setParty(page, 3);
    await findBest(page);
    // The third ticket is beyond the allowance.
    await total('€50.00');
    await checkAllViews(page, 'a member’s seats');
    await addToBasket(page);
    await payButton(page, '€50.00').waitFor();
    await page.goto(`${demo.url}/s/${later}`);
    await setParty(page, 2);
    await showPlan(page);
    await total('€30.00');

    await call('PUT', `/organizations/${house.id}/sites`, { origins: [originOf('theatre')] });
    await call('PATCH', `/showtimes/${house.showtime}`, { on_sale_from: null });
    const code = `<script src="${demo.url}/widget.js" async></script><usher-tickets event="${house.event}"></usher-tickets>`;
    await page.goto(await pageWith(demo, code));
    await page.getByRole('button', { name: /13 Jan/ }).tap();
    await button(page, 'Find best 2 seats').tap();
    await button(page, 'Add to basket').tap();
    await button(page, 'Checkout').tap();
    await payButton(page, '€80.00').waitFor();
  },

  'memberships: a basket that another tab has priced for a member offers no membership': async () => {
    const [{ call, later, presale }, page, email] = [await withFriends(demo), await visitor(PHONE), address('sofia')];
    const { id: customer } = await call('POST', '/customers', { name: 'Sofia Kovalevskaya', emails: [email] });
    await call('POST', '/memberships', { scheme: presale.presales[0].scheme, customer });
    await page.goto(`${demo.url}/s/${later}`);
    await takeBest(page);
    await page.getByText('Join, or book as a member').waitFor();

    const tab = await page.context().newPage();
    await tab.goto(await linkFor(demo, email));
    await tab.locator('[data-card=active]').waitFor();
    await tab.goto(`${demo.url}/basket`);
    await payButton(tab, '€30.00').waitFor();
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await page.getByText('Booking as a member: Sofia Kovalevskaya').waitFor();
    assert.equal(await page.getByText('Join, or book as a member').count(), 0);
  },

  'memberships: joining counts for the whole basket, and is not sold twice': async () => {
    const [house, page, email] = [await withFriends(demo), await visitor(PHONE), address('mary')];
    const joinAndBook = async () => {
      await page.goto(`${demo.url}/s/${house.showtime}`);
      await button(page, 'Get priority booking').tap();
      await button(page, 'Join and book now').tap();
      await page.getByRole('heading', { name: 'Who’s coming?' }).waitFor();
      await takeBest(page);
    };
    const told = page.locator('[data-joined]', { hasText: 'You have already joined' });
    await page.goto(`${demo.url}/s/${house.later}`);
    await takeBest(page);
    await payButton(page, '€40.00').waitFor();
    await joinAndBook();
    // 4 × 15 for the seats, and 30 for the membership.
    await payButton(page, '€90.00').waitFor();
    await page.getByText('this adds a further period').waitFor();
    await fillIn(page, 'Mary Somerville', email);
    await startNow(page);
    await payButton(page, '€90.00').tap();
    await reachPaymentPage(page);
    await page.goBack();
    await button(page, 'Change my order').tap();
    await startNow(page);
    await payButton(page, '€90.00').tap();
    await pay(page);
    await state(page, 'paid');
    await page.locator('[data-joined]', { hasText: 'Welcome!' }).waitFor();

    await page.goto(`${demo.url}/join?of=${house.id}`);
    await told.waitFor();
    assert.equal(await payButton(page, '€30.00').count(), 0);
    await page.goto(`${demo.url}/s/${house.later}`);
    await takeBest(page);
    await told.waitFor();
    await payButton(page, '€40.00').waitFor();
    assert.equal(await button(page, 'Add Friends membership').count(), 0);
    await page.goto(`${demo.url}/s/${house.showtime}`);
    await page.locator('[data-presale]').getByRole('button', { name: 'E-mail me a link' }).tap();
    await told.waitFor();
    assert.equal(await button(page, 'Join and book now').count(), 0);

    await button(page, 'Not you? Forget me').tap();
    await joinAndBook();
    await fillIn(page, 'Mary Somerville', email);
    await startNow(page);
    await payButton(page, '€90.00').tap();
    await page.locator('[data-join-refused]', { hasText: 'already has this membership' }).waitFor();
    await signInByLink(demo, page, email);
    await payButton(page, '€80.00').waitFor();
  },

  'leaving: a granted member cancels, and staff undo and record it': async () => {
    const [house, page, email] = [await withFriends(demo), await visitor(PHONE), address('grace')];
    const { id: customer } = await house.call('POST', '/customers', { name: 'Grace Hopper', emails: [email] });
    await house.call('POST', '/memberships', { customer, scheme: house.presale.presales[0].scheme });
    await page.goto(`${demo.url}/withdraw?cancel&of=${house.id}`);
    await page.getByLabel('Membership', { exact: true }).check();
    await fillIn(page, 'Grace Hopper', email);
    await button(page, 'Cancel now').tap();
    const link = async () =>
      (await letters(demo, email)).flatMap(({ text }) => /\/withdraw\?notice\S+/.exec(text) ?? [])[0];
    await page.goto(demo.url + (await until('the acknowledgement is written', link)));
    await page.locator('[data-notice=open]', { hasText: 'The membership ends on' }).waitFor();
    await button(page, 'Cancel now').tap();
    await page.locator('[data-notice=carried_out]').waitFor();

    const staff = await visitor(onAnotherDay(DESK));
    await signIn(demo, staff, await newOwner(demo, house));
    await staff.goto(`${demo.url}/admin/customer/${customer}`);
    await button(staff, 'Undo the cancellation').click();
    await button(staff, 'Record a cancellation').click();
    await staff.getByText('Cancelled, ends on').waitFor();
    assert.deepEqual([...page.complaints, ...staff.complaints], []);
  },

  'memberships: a member withdraws by the e-mailed link, and a stranger’s cancellation reaches To do': async () => {
    const [house, member, email] = [await withFriends(demo), await visitor(PHONE), address('rosalind')];
    await member.goto(`${demo.url}/s/${house.later}`);
    await takeBest(member);
    await openOffers(member, 'member');
    await button(member, 'Add Friends membership').tap();
    await fillIn(member, 'Rosalind Franklin', email);
    await startNow(member);
    await payButton(member, '€60.00').tap();
    await pay(member);
    await state(member, 'paid');
    const orderUrl = member.url();

    const page = await visitor(PHONE);
    const footer = (name) => page.getByRole('contentinfo').getByRole('link', { name });
    await page.goto(`${demo.url}/help?of=${house.id}`);
    await footer('Withdraw from contract').tap();
    await fillIn(page, 'Rosalind Franklin', email);
    await button(page, 'Confirm withdrawal').tap();
    await page.locator('[data-notice=open]').waitFor();
    const link = async () =>
      (await letters(demo, email)).flatMap(({ text }) => /\/withdraw\?notice\S+/.exec(text) ?? [])[0];
    await page.goto(demo.url + (await until('the acknowledgement is written', link)));
    await page.getByText(/The refund is €20.00.*€10.00 that the membership saved/s).waitFor();
    await checkAllViews(page, 'withdrawal to confirm');
    await button(page, 'Confirm withdrawal').tap();
    await page.locator('[data-notice=carried_out]').waitFor();
    await member.goto(page.url());
    await member.locator('[data-notice=carried_out]').waitFor();
    await member.goto(`${demo.url}/join?of=${house.id}`);
    await member.getByLabel('Start my benefits now').waitFor();

    await footer('Cancel a contract').tap();
    await fillIn(page, 'Sam <b>Stranger</b>', address('sam'));
    await page.getByLabel('Exceptional reason').fill('Moving abroad');
    await checkAllViews(page, 'cancellation form');
    await button(page, 'Cancel now').tap();
    await page.getByText('I hereby cancel this contract for the end of its current term').waitFor();
    await checkAllViews(page, 'cancellation sent');

    const staff = await visitor(onAnotherDay(DESK));
    await signIn(demo, staff, await newOwner(demo, house));
    await staff.goto(`${demo.url}/admin`);
    await staff.locator('[data-need=notices]', { hasText: '1 withdrawal or cancellation' }).getByRole('link').click();
    await staff
      .locator('[data-notice=open]', { hasText: /Sam <b>Stranger.*Moving abroad.*No single order/s })
      .waitFor();
    await button(staff, 'Mark as done').click();
    await button(staff, 'Undo').click();
    await button(staff, 'Discard unmatched notices…').click();
    await button(staff, 'Discard 1 notice').click();
    await staff.getByText('No notices are waiting.').waitFor();
    await staff.getByRole('link', { name: 'Done', exact: true }).click();
    await button(staff, 'Undo').click();
    await staff.locator('[data-notice=open]').waitFor();
    await staff.getByRole('link', { name: 'Waiting', exact: true }).click();

    const order = await house.call('GET', `/orders/${/ord_\w+/.exec(orderUrl)[0]}`);
    await button(staff, 'Match to an order').click();
    await staff.getByRole('dialog').getByLabel('Booking reference').fill(order.booking_reference);
    await staff.getByRole('dialog').getByText('Rosalind Franklin').waitFor();
    await button(staff, 'Use this order').click();
    await staff.locator('[data-notice=open]').getByRole('link', { name: 'Open the order' }).waitFor();

    await house.call('POST', `/orders/${order.id}/refunds`, { tickets: [order.tickets[0].id] });
    await staff.reload();
    await staff.getByText('You now owe the customer €5.00').waitFor();
    await button(staff, 'Refund what’s owed').click();
    await button(staff, 'Refund €5.00').click();
    await staff.locator('[data-notice=carried_out]', { hasText: 'The refund is €25.00' }).waitFor();
    await button(staff, 'Refund the deduction').click();
    await button(staff, 'Refund €5.00').click();
    await staff.locator('[data-notice=carried_out]', { hasText: 'The refund is €30.00' }).waitFor();
    assert.deepEqual([...page.complaints, ...staff.complaints], []);
  },

  'memberships: a gift is activated, and only the e-mailed link lets its member in': async () => {
    const [house, giver, page] = [await withFriends(demo), await visitor(PHONE), await visitor(PHONE)];
    const email = address('grace');
    await giver.goto(`${demo.url}/join?of=${house.id}`);
    await giver.getByLabel('It’s a gift').check();
    await giver.getByLabel(/^Message/).fill('Happy <b>birthday</b>');
    await fillIn(giver);
    await checkAllViews(giver, 'joining');
    await payButton(giver, '€30.00').tap();
    await pay(giver);
    await giver.getByRole('link', { name: 'Print voucher' }).tap();
    const gift = new URL(await giver.locator('[data-gift-link]').textContent());
    await giver.locator('[data-voucher]', { hasText: 'Happy <b>birthday</b>' }).locator('img').waitFor();
    await checkAllViews(giver, 'gift membership to print');
    await page.goto(demo.url + gift.pathname + gift.hash);
    await page.getByText('Happy <b>birthday</b>').waitFor();
    await fillIn(page, 'Grace Hopper', email);
    await checkAllViews(page, 'gift membership');
    await button(page, 'Activate my membership').tap();
    await page.getByText('Your membership is active').waitFor();

    await page.goto(`${demo.url}/s/${house.later}`);
    await takeBest(page);
    await fillIn(page, 'Grace Hopper', email);
    await payButton(page, '€40.00').waitFor();
    await page.goto(`${demo.url}/s/${house.showtime}`);
    await button(page, 'Get priority booking').tap();
    const link = await askForLink(demo, page, email);
    await page.reload();
    await button(page, 'Get priority booking').waitFor();

    await followLink(page, link);
    await takeBest(page);
    // The tickets that were in the basket already get the member's price too.
    await payButton(page, '€60.00').waitFor();
    await page.getByText('Booking as a member: Grace Hopper').waitFor();

    await house.call('PUT', `/showtimes/${house.showtime}/queue/settings`, { enabled: true, per_address: 1_000 });
    await giver.goto(`${demo.url}/s/${house.showtime}`);
    await signInByLink(demo, giver, email);
    await takeBest(giver);
    await payButton(giver, '€40.00').waitFor();
    assert.deepEqual([...giver.complaints, ...page.complaints], []);
  },

  'memberships: the basket adds and removes one, and a code opens a presale and its queue': async () => {
    const [house, page] = [await withFriends(demo), await visitor(PHONE)];
    await page.goto(`${demo.url}/s/${house.later}`);
    await takeBest(page);
    await openOffers(page, 'member');
    await page.getByText('Members pay at least €10.00 less').waitFor();
    await payButton(page, '€40.00').waitFor();
    await checkAllViews(page, 'basket with an offer');
    await button(page, 'Add Friends membership').tap();
    await payButton(page, '€60.00').waitFor();
    await page.goto(`${demo.url}/s/${house.showtime}`);
    await takeBest(page);
    await payButton(page, '€90.00').waitFor();
    await button(page, 'Remove membership').tap();
    await button(page, 'Remove membership and tickets').tap();
    await payButton(page, '€40.00').waitFor();

    await house.call('PUT', `/showtimes/${house.showtime}/queue/settings`, { enabled: true, per_address: 1_000 });
    await page.goto(`${demo.url}/s/${house.showtime}`);
    await page.locator('[data-stage=early]').waitFor();
    await checkAllViews(page, 'queue with a presale');
    await page.getByLabel('Presale code').fill('EARLY');
    await button(page, 'Apply').tap();
    await takeBest(page);
    await payButton(page, '€76.00').waitFor();

    const staff = await visitor(onAnotherDay(DESK));
    await signIn(demo, staff, await newOwner(demo, house));
    await staff.goto(`${demo.url}/admin/queue/${house.showtime}`);
    await staff.locator('[data-presale]', { hasText: /presale opened on.*being let in/s }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'memberships: a subscription’s presale takes a code, or somebody who joins': async () => {
    const { call, later, addDate, presale } = await withFriends(demo);
    const prices = [{ tier: 'stalls', price: { amount: 3_500, currency: 'EUR' } }];
    const showtimes = [later, await addDate('03-17')];
    const season = await call('POST', '/packages', {
      pass: false,
      name: 'Spring',
      showtimes,
      prices,
      state: 'on_sale',
      ...presale,
    });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/subscriptions/${season.id}`);
    await page.getByRole('link', { name: 'Book in the presale' }).tap();
    await button(page, 'Get priority booking').tap();
    await button(page, 'Join and book now').tap();
    await page.getByRole('heading', { name: 'Who’s coming?' }).waitFor();
    await takeBest(page);
    await payButton(page, '€100.00').waitFor();
    await button(page, 'Remove membership').tap();
    await button(page, 'Remove membership and tickets').tap();
    await page.getByRole('link', { name: 'See what’s on' }).waitFor();

    await page.goto(`${demo.url}/subscriptions/${season.id}/seats`);
    await button(page, 'Get priority booking').tap();
    await page.getByLabel('Presale code').fill('EARLY');
    await button(page, 'Apply').tap();
    await takeBest(page);
    await payButton(page, '€70.00').waitFor();
    assert.deepEqual(page.complaints, []);
  },
});
