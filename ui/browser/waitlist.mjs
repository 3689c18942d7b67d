//! The waitlist of a sold-out date: joined, confirmed, changed, left; seats that come back are bought or turned down.
import assert from 'node:assert/strict';
import { api, houseOf, letters, signIn, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { barriers, DESK, openLarge, pay, PHONE, state, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const eur = (amount) => ({ amount, currency: 'EUR' });
/** Price tiers for a date from `houseOf`: adults pay €15 and children €8. */
export const FAMILY_PRICES = [{ id: 'all', name: 'All', categories: ['All'], ticket_types: [{ id: 'adult', name: 'Adult', price: eur(1_500) }, { id: 'child', name: 'Child', price: eur(800) }] }];

/** A house that is sold out on two evenings, and who took all of the first. */
export async function soldOut(demo) {
  const first = await api(demo, 'GET', `/api/v1/showtimes/${await houseOf(demo, 200)}`);
  const { plan, price_tiers, zone, event } = first;
  const second = await api(demo, 'POST', `/api/v1/events/${event}/showtimes`, { plan, price_tiers, zone, hold_ttl_seconds: 600, max_places_per_order: 100, starts_at: '2099-01-08T19:00:00Z', state: 'on_sale' });
  const third = await api(demo, 'POST', `/api/v1/events/${event}/showtimes`, { plan, price_tiers, zone, hold_ttl_seconds: 600, max_places_per_order: 100, starts_at: '2099-01-15T19:00:00Z', state: 'on_sale' });
  const hold = (of, quantity) => api(demo, 'POST', `/api/v1/showtimes/${of.id}/holds`, { best_available: { quantity } });
  await hold(second, 100);
  await hold(second, 96);
  const last = await hold(second, 4);
  for (const quantity of [100, 100]) await hold(third, quantity);
  return { showtimes: [second, third], event, last };
}
const release = (demo, hold) => api(demo, 'DELETE', `/api/v1/holds/${hold.id}`);
const who = async (page, email = 'ada@example.org') => {
  await page.getByRole('textbox', { name: 'E-mail' }).fill(email);
  await page.getByLabel('Name', { exact: true }).fill('Ada Lovelace');
};
const join = (page) => page.getByRole('button', { name: 'Join the waitlist' }).click();
const idOf = (page) => /wle_\w+/.exec(page.url())[0];
/** Where the e-mail about a place on a waitlist leads. */
async function mailed(demo, id) {
  const link = new RegExp(`/w/${id}#uwt_\\S+`);
  return link.exec((await letters(demo)).findLast((mail) => link.test(mail.text)).text)[0];
}
const entryOf = (demo, id) => api(demo, 'GET', `/api/v1/waitlist/${id}`);
const entriesOf = async (demo, showtime) => (await api(demo, 'GET', `/api/v1/showtimes/${showtime.id}/waitlist/entries`)).items;

export const waitlist = (demo) => ({
  'who finds a date sold out joins its waitlist, and buys the seats that come back': async () => {
    const { showtimes: [showtime], event, last } = await soldOut(demo);
    const page = await visitor(PHONE);
    // Links to it have a preview, and nobody takes the addresses for wrong ones.
    const shell = await fetch(`${demo.url}/w/${showtime.id}`, { headers: { accept: 'text/html' } });
    assert.deepEqual([shell.status, /<title>([^·<]+)/.exec(await shell.text())[1].trim()], [200, 'House of 200']);
    assert.equal((await fetch(`${demo.url}/w/wle_01`, { headers: { accept: 'text/html' } })).status, 200);
    await page.goto(`${demo.url}/s/${showtime.id}`);
    await page.locator('[data-sold-out]').getByRole('link', { name: 'Join waitlist' }).waitFor();
    // Of the two other dates, only one has tickets.
    await page.locator('[data-other-dates]').waitFor();
    assert.match(await page.locator('[data-other-dates] a').textContent(), / 1 Jan/);
    await page.goto(`${demo.url}/e/${event}`);
    await page.getByRole('link', { name: /^Join waitlist.* 8 January/ }).tap();
    await page.getByRole('heading', { name: 'Join the waitlist' }).waitFor();
    await who(page);
    await page.getByRole('group', { name: 'Tickets' }).getByRole('button', { name: 'More' }).tap();
    await join(page);
    await page.locator('h1[data-state=unconfirmed]').waitFor();
    const id = idOf(page);
    assert.equal((await entryOf(demo, id)).quantity, 3);
    // As a mail filter may have written it.
    await page.goto(demo.url + (await mailed(demo, id)).replace('#', '%23'));
    await page.locator('h1[data-state=waiting]').waitFor();
    assert.equal(await page.locator('[data-position]').textContent(), '1');
    await page.getByText('Change your options').tap();
    await page.getByRole('group', { name: 'Tickets' }).getByRole('button', { name: 'Fewer' }).tap();
    await page.getByRole('button', { name: 'Save changes' }).tap();
    await page.getByText('Your changes have been saved.').waitFor();
    assert.equal((await entryOf(demo, id)).quantity, 2);
    await release(demo, last);
    // Nobody has to load the page anew.
    await page.getByRole('heading', { name: '2 seats have come up' }).waitFor();
    assert.match(await page.getByRole('timer').textContent(), /\d:\d\d/);
    await page.getByRole('link', { name: 'Book for €90' }).tap();
    await until('the buyer’s details are filled in', async () => (await page.getByRole('textbox', { name: 'E-mail' }).inputValue()) === 'ada@example.org');
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), 'Ada Lovelace');
    await page.getByRole('button', { name: /^Pay/ }).tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal((await entryOf(demo, id)).state, 'claimed');
    await page.goto(`${demo.url}/w/${id}`);
    await page.getByRole('link', { name: 'View your order' }).tap();
    await state(page, 'paid');
    assert.deepEqual(page.complaints, []);
  },

  'a waitlist offer gets child prices and loses a seat, and the rest never goes to the person behind': async () => {
    const { showtimes: [showtime], last } = await soldOut(demo);
    await api(demo, 'PATCH', `/api/v1/showtimes/${showtime.id}`, { price_tiers: FAMILY_PRICES });
    const wait = (name, quantity) => api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/waitlist`, { quantity, buyer: { name, email: `${name}@example.org` } });
    const [wanda, nora] = [await wait('wanda', 4), await wait('nora', 2)];
    await release(demo, last);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/w/${wanda.id}#${wanda.token}`);
    await page.getByRole('link', { name: 'Book for €60' }).waitFor();
    for (const nth of [1, 2]) await page.getByLabel(/^Ticket type/).nth(nth).selectOption('child');
    await page.getByRole('link', { name: 'Book for €46' }).waitFor();
    await page.getByRole('button', { name: /^Remove/ }).last().tap();
    await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).tap();
    await page.getByRole('link', { name: 'Book for €31' }).waitFor();
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/waitlist-family.png`, fullPage: true });
    assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);
    await page.getByRole('link', { name: 'Book for €31' }).tap();
    await page.getByRole('button', { name: 'Pay €31.00' }).waitFor();
    const { offer } = await entryOf(demo, wanda.id);
    const { places } = await api(demo, 'GET', `/api/v1/holds/${offer.hold}`);
    assert.deepEqual([places.map((place) => place.ticket_type), (await entryOf(demo, nora.id)).state, page.complaints], [['adult', 'child', 'child'], 'waiting', []]);
  },

  'several dates are joined at once, and each says what came of it': async () => {
    const { showtimes } = await soldOut(demo);
    const page = await visitor(DESK);
    const both = async () => {
      await page.goto(`${demo.url}/w/${showtimes[0].id}`);
      await page.getByRole('checkbox', { name: /15 January 2099/ }).check();
      await who(page);
      await join(page);
    };
    await both();
    await page.getByRole('heading', { name: 'Your dates' }).waitFor();
    assert.equal(await page.locator('[data-joined=unconfirmed]').count(), 2);
    for (const showtime of showtimes) assert.equal((await entriesOf(demo, showtime)).length, 1);
    // Whoever waits already is told so, and can go on with another address.
    await both();
    await page.locator('[data-joined=already-waiting]').nth(1).waitFor();
    await who(page, 'grace@example.org');
    await join(page);
    await page.getByRole('heading', { name: 'Your dates' }).waitFor();
    await page.getByRole('link', { name: /^View/ }).first().click();
    await page.locator('h1[data-state=unconfirmed]').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'an offer is turned down or runs out, and the waitlist is left, only once that is confirmed': async () => {
    const { showtimes: [showtime], last } = await soldOut(demo);
    const page = await visitor(DESK);
    const wait = async (email) => {
      await page.goto(`${demo.url}/w/${showtime.id}`);
      await who(page, email);
      await join(page);
      await page.locator('h1[data-state=unconfirmed]').waitFor();
      await page.goto(demo.url + (await mailed(demo, idOf(page))));
      await page.locator('h1[data-state=waiting]').waitFor();
      return idOf(page);
    };
    await wait('ada@example.org');
    await page.getByRole('button', { name: 'Leave the waitlist' }).click();
    await page.getByRole('button', { name: 'Stay on the waitlist' }).click();
    await page.getByRole('button', { name: 'Leave the waitlist' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Leave the waitlist' }).click();
    await page.locator('h1[data-state=left]').waitFor();
    const id = await wait('grace@example.org');
    await release(demo, last);
    await page.locator('h1[data-state=offered]').waitFor();
    const { hold } = (await entryOf(demo, id)).offer;
    await page.getByRole('button', { name: 'No, thank you' }).click();
    await page.getByRole('button', { name: 'Turn down the offer' }).click();
    await page.locator('h1[data-state=left]').waitFor();
    assert.equal((await api(demo, 'GET', `/api/v1/holds/${hold}`)).state, 'released');
    // One that nobody answers ends by itself, at the latest when sales do.
    const taken = await api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/holds`, { best_available: { quantity: 4 } });
    await wait('alan@example.org');
    await api(demo, 'PATCH', `/api/v1/showtimes/${showtime.id}`, { on_sale_until: new Date(Date.now() + 20_000).toISOString() });
    await release(demo, taken);
    await page.reload();
    await page.locator('h1[data-state=offered]').waitFor();
    await page.locator('h1[data-state=over]').waitFor();
    // A link that opens nothing says what to do.
    await page.goto(`${demo.url}/w/wle_00000000000000000000000000`);
    await page.getByRole('heading', { name: 'We can’t open this page' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'staff: the waitlist says who wants what, and somebody is offered seats out of turn': async () => {
    const { showtimes: [showtime], last } = await soldOut(demo);
    const wait = (name, quantity) => api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/waitlist`, { quantity, buyer: { name, email: `${name}@example.org` } });
    const [grace, alan] = [await wait('grace', 3), await wait('alan', 1)];
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/house/${showtime.id}`);
    await page.getByRole('link', { name: 'Waitlist (2)' }).click();
    await page.locator('[data-figure=tickets]').filter({ hasText: '4' }).waitFor();
    await page.getByRole('checkbox', { name: 'Offer returned seats' }).click();
    await until('offers are paused', async () => (await api(demo, 'GET', `/api/v1/showtimes/${showtime.id}/waitlist`)).paused);
    await release(demo, last);
    const row = (entry) => page.locator(`[data-entry=${entry.id}]`);
    await row(alan).getByRole('button', { name: 'Offer seats' }).click();
    await row(alan).getByText('Has an offer').waitFor();
    await row(grace).getByText('Waiting').waitFor();
    await row(grace).getByRole('button', { name: 'Remove' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click();
    await row(grace).getByText('Left').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'the waitlist is without barriers in every state': () => everyState(demo, SMALL_PHONE),
  'the waitlist is without barriers with text twice as large': async () => {
    const large = await openLarge();
    try {
      await everyState(demo, PHONE, large);
    } finally {
      await large.close();
    }
  },
});

async function everyState(demo, options, browser) {
  const { showtimes: [showtime], last } = await soldOut(demo);
  const page = await visitor(options, browser);
  const look = async (what) => {
    if (!browser) return checkAllViews(page, `waitlist-${what}`);
    assert.deepEqual(await barriers(page), [], what);
    assert.equal(await tooWide(page), '', what);
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/waitlist-${what}-large.png`, fullPage: true });
  };
  /** Somebody whom staff put on the list: their page. */
  const another = async (email) => {
    const { id, token } = await api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/waitlist`, { quantity: 1, buyer: { name: 'Grace', email } });
    await page.goto(`${demo.url}/w/${id}#${token}`);
    await page.locator('h1[data-state=waiting]').waitFor();
    return id;
  };
  await page.goto(`${demo.url}/w/${showtime.id}`);
  await page.getByText('More options').click();
  await page.getByText('Wheelchair spaces').waitFor();
  await look('join');
  await who(page);
  await join(page);
  await page.locator('h1[data-state=unconfirmed]').waitFor();
  await look('unconfirmed');
  await page.goto(demo.url + (await mailed(demo, idOf(page))));
  await page.locator('h1[data-state=waiting]').waitFor();
  await look('waiting');
  await page.getByRole('button', { name: 'Leave the waitlist' }).click();
  await look('leave');
  await page.getByRole('button', { name: 'Stay on the waitlist' }).click();
  const id = idOf(page);
  await release(demo, last);
  await page.locator('h1[data-state=offered]').waitFor();
  await look('offered');
  const { hold } = (await entryOf(demo, id)).offer;
  await api(demo, 'POST', '/api/v1/orders', { holds: [hold], buyer: { name: 'Ada' }, payment: { method: 'box_office', kind: 'cash' } });
  await page.reload();
  await page.locator('h1[data-state=claimed]').waitFor();
  await look('claimed');
  // The other two seats are on sale: somebody takes them.
  await api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/holds`, { best_available: { quantity: 2 } });
  await api(demo, 'DELETE', `/api/v1/waitlist/${await another('grace@example.org')}`);
  await page.reload();
  await page.locator('h1[data-state=left]').waitFor();
  await look('left');
  const late = await another('edith@example.org');
  await api(demo, 'PATCH', `/api/v1/showtimes/${showtime.id}`, { state: 'cancelled' });
  await until('nobody waits any more', async () => (await entryOf(demo, late)).state === 'over');
  await page.reload();
  await page.locator('h1[data-state=over]').waitFor();
  await look('over');
  assert.deepEqual(page.complaints, []);
}
