// One e-mailed link opens everything of an address, and a couple who share one are two people.
import assert from 'node:assert/strict';
import { letters, until } from './demo.mjs';
import { theatre } from './more-than-seats.mjs';
import { askForLink, followLink, signInByLink } from './sign-in-link.mjs';
import { checkAllViews } from './views.mjs';
import { fillIn, openOffers, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';

const CASH = { method: 'box_office', kind: 'cash' };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const payButton = (page, amount) => page.getByRole('button', { name: `Pay ${amount}`, disabled: false });
const codes = (page) => page.getByRole('img', { name: /^Code for the door/ });
const address = (name) => `${name}${Date.now()}@example.org`;

/** Seats cost €20. Friends pay €30 and get 25 % off two tickets. */
async function withFriends(demo) {
  const house = await theatre(demo);
  const { call } = house;
  const price = { amount: 3_000, currency: 'EUR' };
  const scheme = await call('POST', '/membership-schemes', {
    name: 'Friends',
    price,
    vat_rate: 0,
    discount: { basis_points: 2_500 },
  });
  async function sell(showtime, quantity, buyer) {
    const hold = await call('POST', `/showtimes/${showtime}/holds`, { best_available: { quantity } });
    return { ...(await call('POST', '/orders', { holds: [hold.id], buyer, payment: CASH })), token: hold.token };
  }
  const enrol = (buyer, gift = false) =>
    call('POST', '/membership-orders', { memberships: [{ scheme: scheme.id, gift }], buyer, payment: CASH });
  return { ...house, sell, enrol };
}

/** The link to an order in the newest e-mail to an address. */
async function mailedLink(demo, email, order) {
  const read = async () =>
    (await letters(demo, email)).flatMap(({ text }) => text.match(`/o/${order.id}#[\\w.-]+`) ?? []).at(-1);
  return demo.url + (await until('the tickets are sent', read));
}

/** Everything that the pages have stored, with the addresses of the answers that are kept for use without a network. */
const leftOn = (page) =>
  page.evaluate(async () => {
    const requests = await (await caches.open('usher-orders-1')).keys();
    return JSON.stringify([localStorage, sessionStorage, requests.map(({ url }) => url)]);
  });

export const oneLink = (demo) => ({
  'one link: a member’s second phone gets everything, until it signs out': async () => {
    const { call, showtime, addDate, sell, enrol } = await withFriends(demo);
    const ada = { name: 'Ada Lovelace', email: address('ada') };
    const [second, third, fourth] = [await addDate('02-10'), await addDate('03-10'), await addDate('04-10')];
    const [tonight, later] = [await sell(showtime, 1, ada), await sell(second, 2, ada)];
    await call('POST', `/orders/${later.id}/refunds`, { tickets: [later.tickets[1].id], to_gift_voucher: true });
    const [passed] = (await sell(third, 1, { name: 'Kim Lee', email: address('kim') })).tickets;
    await call('POST', `/tickets/${passed.id}/transfer`, ada);
    await enrol(ada);

    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/s/${fourth}`);
    await takeBest(page);
    await payButton(page, '€40.00').waitFor();
    await openOffers(page, 'member');
    await page.getByText('Already a member?').tap();
    const link = await askForLink(demo, page, ada.email);
    await checkAllViews(page, 'basket with the form');
    // A mail scanner opens the link first, and must not use it up.
    const scanner = await visitor(PHONE);
    await scanner.goto(link);
    await button(scanner, 'Sign in on this device').waitFor();
    await checkAllViews(scanner, 'link');
    await followLink(page, link);
    await payButton(page, '€30.00').waitFor();
    await page.getByText('Booking as a member: Ada Lovelace').waitFor();
    await button(page, 'Use my credit').waitFor();
    assert.equal(await page.getByText('Join, or book as a member').count(), 0);
    await until('the name is filled in', async () => (await page.locator('#name').inputValue()) === ada.name);
    await button(scanner, 'Sign in on this device').click();
    await scanner.getByText('has expired or has already been used.').waitFor();

    await page.setViewportSize(PHONE.viewport);
    await page.goto(`${demo.url}/find`);
    await page.locator('[data-credit]', { hasText: '€20.00' }).waitFor();
    await page.locator('[data-card=active]', { hasText: ada.name }).waitFor();
    const tonightsCode = codes(page.locator(`[data-show=${showtime}]`));
    const { y, height } = await tonightsCode.boundingBox();
    assert.ok(y + height <= PHONE.viewport.height, `tonight’s code ends at ${y + height} px`);
    for (const n of [1, 2]) {
      await page.locator('[data-group=upcoming] > ol > li').nth(n).scrollIntoViewIfNeeded();
      await codes(page).nth(n).waitFor();
    }
    await page.getByRole('link', { name: later.booking_reference }).waitFor();
    await page.getByText('Your details, news and offers').click();
    await page.getByLabel('E-mail me news and offers').check();
    await page.getByText('Your choice has been saved').waitFor();
    await checkAllViews(page, 'My tickets by link');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button(page, 'Download everything we know about you').click(),
    ]);
    assert.match(String(Buffer.concat(await (await download.createReadStream()).toArray())), new RegExp(tonight.id));
    await page.getByRole('link', { name: 'Transferred to you' }).click();
    await page.waitForURL(`${demo.url}/t/${passed.id}`);
    await codes(page).waitFor();

    await page.waitForFunction(() => document.documentElement.dataset.kept && navigator.serviceWorker.controller);
    await page.context().setOffline(true);
    await page.goto(`${demo.url}/find`);
    await tonightsCode.waitFor();
    await page.context().setOffline(false);

    // An order with a token of its own, like one that was bought here, goes too.
    await page.goto(`${demo.url}/o/${later.id}#${later.token}`);
    await until('the token is kept', async () => (await leftOn(page)).includes(later.token));
    await page.goto(`${demo.url}/find`);
    await page
      .locator('[data-signed-in]', { hasText: ada.email })
      .getByRole('button', { name: 'Sign out', exact: true })
      .click();
    await page.getByText('Tickets you book on this device will appear here.').waitFor();
    await checkAllViews(page, 'My tickets signed out');
    assert.deepEqual((await leftOn(page)).match(/(ord|tkt|u[htm]t)_[^"]*|Lovelace|example\.org/g), null);

    // People forward the link of an order, so it opens that order and no more.
    await page.goto(await mailedLink(demo, ada.email, tonight));
    await state(page, 'paid');
    await page.goto(`${demo.url}/find`);
    await codes(page).waitFor();
    await button(page, 'E-mail me a link').waitFor();
    assert.equal(await page.locator('[data-group] > ol > li, [data-card]').count(), 1);
    await page.goto(`${demo.url}/o/${later.id}`);
    await page.getByRole('heading', { name: 'We can’t show this order' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'one link: a new address ends an order’s link, but not the buying device’s': async () => {
    const { call, showtime, sell } = await withFriends(demo);
    const [wrong, right] = [address('wrong'), address('right')];
    const order = await sell(showtime, 1, { name: 'Ada Lovelace', email: wrong });
    const [buyer, reader, old] = [await visitor(PHONE), await visitor(PHONE), await mailedLink(demo, wrong, order)];
    await buyer.goto(`${demo.url}/o/${order.id}#${order.token}`);
    await reader.goto(old);
    await Promise.all([state(buyer, 'paid'), state(reader, 'paid')]);
    await call('PATCH', `/orders/${order.id}`, { buyer: { name: 'Ada Lovelace', email: right } });

    await buyer.goto(demo.url);
    await buyer.goto(old);
    await state(buyer, 'paid');
    await reader.reload();
    await reader.getByText('it may have been replaced').waitFor();
    await button(reader, 'E-mail me a link').waitFor();
    await checkAllViews(reader, 'replaced link');
    await reader.goto(await mailedLink(demo, right, order));
    await state(reader, 'paid');
    const token = new URL(reader.url()).hash.slice(1);
    await until('the new token is kept', async () => (await leftOn(reader)).includes(token));
    assert.deepEqual([...buyer.complaints, ...reader.complaints], []);
  },

  'one link: a couple join with one address, and no name is shown until it is proved': async () => {
    const { id, showtime, enrol } = await withFriends(demo);
    const [email, page] = [address('schaefer'), await visitor(PHONE)];
    const question = page.locator('[data-who]');
    await enrol({ name: 'Käthe Schäfer', email });

    await page.goto(`${demo.url}/join?of=${id}`);
    await fillIn(page, 'Hans Schäfer', email);
    await page.getByLabel('Start my benefits now').check();
    // Hans has not signed in, so he is not asked about Käthe, and joins her household by paying.
    await payButton(page, '€30.00').tap();
    await pay(page);
    await state(page, 'paid');
    await page.locator('[data-joined]', { hasText: 'Welcome!' }).waitFor();
    assert.doesNotMatch(await page.content(), /Käthe/);
    await page.goto(`${demo.url}/find`);
    await page.locator('[data-group=other]', { hasText: 'Friends' }).waitFor();

    const daughter = await visitor(PHONE);
    await daughter.goto(`${demo.url}/s/${showtime}`);
    await takeBest(daughter);
    await openOffers(daughter, 'member');
    await button(daughter, 'Add Friends membership').tap();
    await fillIn(daughter, 'Lena Schäfer', email);
    await daughter.getByLabel('Start my benefits now').check();
    await payButton(daughter, '€60.00').tap();
    await pay(daughter);
    await state(daughter, 'paid');
    assert.doesNotMatch(await daughter.content(), /Käthe|Hans/);

    await page.goto(`${demo.url}/find`);
    await signInByLink(demo, page, email);
    for (const name of ['Käthe', 'Hans', 'Lena']) await page.locator('[data-card=active]', { hasText: name }).waitFor();
    await checkAllViews(page, 'cards of a household');

    const { lines } = await enrol({ name: 'Kim Lee', email: address('kim') }, true);
    const gift = new URL(lines[0].membership.gift_url);
    await page.goto(demo.url + gift.pathname + gift.hash);
    await fillIn(page, 'Johannes', email);
    await button(page, 'Activate my membership').click();
    await question.getByLabel('Johannes, who shares this address').waitFor();
    await question.getByLabel('Hans Schäfer').check();
    await checkAllViews(page, 'who has the gift');
    await button(page, 'Activate my membership').click();
    await page.getByText('Your membership is active').waitFor();
    await page.goto(`${demo.url}/member?of=${id}`);
    await page.locator('[data-card=upcoming]', { hasText: 'Hans Schäfer' }).waitFor();

    await page.goto(`${demo.url}/s/${showtime}`);
    await takeBest(page);
    const choice = page.locator('[data-booking-as]');
    // Lena has used her two member’s tickets for this performance.
    await choice.getByLabel('Lena Schäfer').check();
    await payButton(page, '€40.00').waitFor();
    await page.goto(`${demo.url}/s/${showtime}`);
    await page.locator('[data-allowance]', { hasText: 'Schäfer has some left' }).waitFor({ state: 'attached' });
    await checkAllViews(page, 'another member has tickets left');
    await page.goto(`${demo.url}/basket`);
    await choice.getByLabel('Hans Schäfer').check();
    await payButton(page, '€30.00').waitFor();
    await page.reload();
    await choice.getByRole('radio', { name: 'Hans Schäfer', checked: true }).waitFor();
    await checkAllViews(page, 'whose membership');
    await page.getByRole('link', { name: 'someone else in your household' }).click();
    await page.getByText('Who is it for?').waitFor();
    const typed = (field) => page.locator(field).inputValue();
    assert.deepEqual([await typed('#name'), await typed('#email')], ['', email]);

    await page.goto(`${demo.url}/find`);
    await button(page, 'Sign out').click();
    await page.getByText('Tickets you book on this device will appear here.').waitFor();
    assert.deepEqual((await leftOn(page)).match(/(ord|uht)_[^"]*/g), null);
    assert.deepEqual([...page.complaints, ...daughter.complaints], []);
  },
});
