//! An extra date for everybody on a waitlist, and notes about a venue: written by staff, read by visitors.
import assert from 'node:assert/strict';
import { api, houseOf, letters, signIn, until } from './demo.mjs';
import { barriers, buy, DESK, pay, PHONE, state, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const DAY_MS = 86_400_000;
const inDays = (days) => new Date(Date.now() + days * DAY_MS).toISOString();

/** A sold-out date that three people wait for, and another whose public sale begins in ten days. */
async function soldOut(demo) {
  const first = await api(demo, 'GET', `/api/v1/showtimes/${await houseOf(demo, 200)}`);
  const { plan, price_tiers, zone, event } = first;
  const add = (more) => api(demo, 'POST', `/api/v1/events/${event}/showtimes`, { plan, price_tiers, zone, hold_ttl_seconds: 600, max_places_per_order: 100, state: 'on_sale', ...more });
  const old = await add({ starts_at: '2099-02-05T19:00:00Z' });
  for (const quantity of [100, 100]) await api(demo, 'POST', `/api/v1/showtimes/${old.id}/holds`, { best_available: { quantity } });
  const wait = (name, quantity) => api(demo, 'POST', `/api/v1/showtimes/${old.id}/waitlist`, { quantity, buyer: { name, email: `${name}-${old.id}@example.org`, language: 'en' } });
  const waiting = [await wait('ada', 2), await wait('grace', 3), await wait('alan', 1)];
  return { old, waiting, event, add: () => add({ starts_at: '2099-02-12T19:00:00Z', on_sale_from: inDays(10) }) };
}
const look = async (page, what) => {
  assert.deepEqual(await barriers(page), [], what);
  assert.equal(await tooWide(page), '', what);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/extra-${what}.png`, fullPage: true });
};

export const extra = (demo) => ({
  'staff invite everybody on a waitlist to an extra date, and one of them books it': async () => {
    const { old, waiting, add } = await soldOut(demo);
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/waitlist/${old.id}`);
    await page.getByText('Add a performance to this event that goes on sale later').waitFor();
    const date = await add();
    await page.reload();
    await page.locator('[data-sum]').filter({ hasText: 'People waiting: 3. Tickets wanted: 6. Seats available: 200.' }).waitFor();
    await page.getByLabel('Offers end').fill(new Date(Date.now() + 5 * DAY_MS).toISOString().slice(0, 16));
    await look(page, 'staff');
    await page.getByRole('button', { name: 'Invite everyone' }).click();
    await page.getByRole('heading', { name: 'Invite 3 people to Thursday, 12 February 2099' }).waitFor();
    await look(page, 'confirm');
    await page.getByRole('button', { name: 'Send invitations' }).click();
    await page.locator('[data-invited=done]').filter({ hasText: 'People invited: 3. Tickets offered: 6.' }).waitFor();

    // Their place in line leads to the offer, and so does the e-mail.
    const [ada] = waiting;
    const theirs = await visitor(PHONE);
    await theirs.goto(`${demo.url}/w/${ada.id}#${ada.token}`);
    await theirs.getByRole('heading', { name: 'An extra date' }).waitFor();
    await look(theirs, 'waiting');
    const mail = await until('the invitation is written', async () => (await letters(demo, ada.buyer.email)).findLast((one) => one.to === ada.buyer.email && one.subject.startsWith('An extra date: ')));
    await theirs.goto(demo.url + /\/w\/wle_\w+#uwt_\S+/.exec(mail.text)[0]);
    await theirs.locator('h1[data-state=offered]').waitFor();
    await theirs.getByText('After that they’ll go on general sale.').waitFor();
    await theirs.getByText('If you say no, you’ll still be on the waitlist').waitFor();
    await look(theirs, 'offered');
    await theirs.getByRole('link', { name: 'Book for €90' }).tap();
    await theirs.getByRole('heading', { name: 'Checkout' }).waitFor();
    await theirs.getByLabel('Name', { exact: true }).fill('Ada Lovelace');
    await theirs.getByRole('textbox', { name: 'E-mail' }).fill(ada.buyer.email);
    await theirs.getByRole('button', { name: /^Pay/ }).tap();
    await pay(theirs);
    await state(theirs, 'paid');
    // Whoever bought waits no longer, the others do.
    const states = async () => (await api(demo, 'GET', `/api/v1/showtimes/${old.id}/waitlist/entries`)).items.map((entry) => entry.state).join();
    await until('only one left the line', async () => (await states()) === 'left,waiting,waiting');
    const { places } = await api(demo, 'GET', `/api/v1/showtimes/${date.id}/availability`);
    assert.deepEqual([places.free, places.held, places.sold], [194, 4, 2]);
    assert.deepEqual([...page.complaints, ...theirs.complaints], []);
  },

  'staff write notes about a venue, and visitors read them': async () => {
    const showtime = await api(demo, 'PATCH', `/api/v1/showtimes/${await houseOf(demo, 200)}`, { hold_ttl_seconds: 600 });
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/house/${showtime.id}`);
    await page.getByRole('link', { name: 'Notes for visitors' }).click();
    await page.getByLabel('Entrance').fill('Side door, <b>from 18:30</b>');
    await page.getByLabel('Travel and parking').fill('Tram 5 to the opera.\nNo car park.');
    await look(page, 'venue');
    await page.getByRole('button', { name: 'Save notes' }).click();
    await page.getByText('Your notes have been saved.').waitFor();
    const theirs = await visitor(PHONE);
    const told = theirs.locator('[data-visit]');
    await theirs.goto(`${demo.url}/e/${showtime.event}`);
    await told.getByRole('heading', { name: 'Getting there' }).waitFor();
    // Text stays text.
    assert.deepEqual(await told.locator('dd').allTextContents(), ['Side door, <b>from 18:30</b>', 'Tram 5 to the opera.\nNo car park.']);
    await look(theirs, 'event');
    await buy(theirs, demo.url, showtime.id, 2);
    await told.getByText('Tram 5 to the opera.').waitFor();
    await look(theirs, 'order');
    assert.deepEqual([...page.complaints, ...theirs.complaints], []);
  },
});
