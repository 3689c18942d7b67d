// Sold tickets keep their debts and guess no prices, and a file can be imported again after things have changed.
import assert from 'node:assert/strict';
import { inflateRawSync } from 'node:zlib';
import { button, clerk, look } from './clerk.mjs';
import { api } from './demo.mjs';
import { newHouse } from './season.mjs';
import { SMALL_PHONE } from './views.mjs';

const PAGE = '/admin/move-in/tickets';
const LEAR = 'Lear,Barn,2099-01-05 19:30';

/** An empty house, with its owner on the import page. */
async function moveIn(demo, name) {
  const { id, house, owner } = await newHouse(demo, `${name} ${Date.now()}`);
  const call = (method, path, body) => api(house, method, `/api/v1${path}`, body);
  const all = async (what) => {
    const filter = what === 'showtimes' ? `&organization=${id}` : '';
    return (await call('GET', `/${what}?consistency=linearizable${filter}`)).items;
  };
  return { id, house, owner, call, all, page: await clerk(demo, PAGE, owner) };
}

const upload = (page, text) =>
  page
    .getByLabel('CSV or Excel file')
    .setInputFiles({ name: 'sold.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
const choose = (page, headings, ...lines) =>
  upload(page, [`Event,Venue,Date,${headings}`, ...lines.map((line) => `${LEAR},${line}`)].join('\n'));
const fullPrice = (page, band) => page.locator(`[data-band="${band}"]`).getByLabel('Full price');

async function finish(page, tickets) {
  await button(page, new RegExp(`^Import ${tickets} ticket`)).click();
  await page.locator(`[data-done="${tickets}"]`).waitFor();
}
async function create(page) {
  await button(page, 'Use the suggested prices').click();
  await button(page, /^Create 1 performance/).click();
}

/** The export is streamed, so its headers have no sizes, and a file is found by its name. */
async function exported({ id, house }, name) {
  const headers = { authorization: `Bearer ${house.key}` };
  const response = await fetch(`${house.url}/api/v1/organizations/${id}/export`, { headers });
  const zip = Buffer.from(await response.arrayBuffer());
  const at = zip.indexOf(name);
  return inflateRawSync(zip.subarray(at + name.length + zip.readUInt16LE(at - 2)));
}

export const movingAgain = (demo) => ({
  'moving in: names are asked for, and the public gets only the prices that staff have confirmed': async () => {
    const { page, call, all } = await moveIn(demo, 'Oak Barn');
    const fees = [{ name: 'Booking fee', amount: { amount: 150, currency: 'EUR' } }];
    await call('PUT', '/price-defaults', { fees, taxes: [] });
    await choose(
      page,
      'Guest L,Guest F,Section,Row,First seat,Last seat,Ticket type,Unit price',
      'Birch,Ann,Front,A,1,2,Adult,40',
      'Birch,Ann,Front,A,3,3,Child,20',
      'Carr,Bo,Back,B,1,1,Child,10',
    );
    await page.getByText('Answer 1 question about the file').waitFor();
    await page.getByLabel('Full name or last name').selectOption({ label: 'Guest L (Birch)' });
    await page.getByLabel('First name, if it is separate').selectOption({ label: 'Guest F (Ann)' });
    await button(page, 'Use the suggested prices').click();
    await page.getByText('one ticket costs €41.50').waitFor();
    await page.getByText('Enter the full price of each price band').waitFor();
    await page.getByLabel('Also sell “Child” online for €20').check();
    await look(page, 'tickets-prices');
    await page.setViewportSize(SMALL_PHONE.viewport);
    const overflow = (table) => table.scrollWidth - table.clientWidth;
    assert.equal(await page.locator('[data-new] .table-scroll').evaluate(overflow), 0);
    await fullPrice(page, 'Back').fill('25');
    await button(page, /^Create 1 performance/).click();
    await finish(page, 4);
    await page.getByText('4 tickets have no old code').waitFor();

    const [{ id, event }] = await all('showtimes');
    await call('PATCH', `/showtimes/${id}`, { state: 'on_sale' });
    await call('PATCH', `/events/${event}`, { state: 'published' });
    const { price_tiers } = await (await fetch(`${demo.url}/api/v1/showtimes/${id}?consistency=linearizable`)).json();
    const offered = price_tiers.map((tier) => tier.ticket_types.map(({ name, price }) => `${name} ${price.amount}`));
    assert.deepEqual(offered, [['Adult 4000', 'Child 2000'], ['Adult 2500']]);
    const names = (await all('orders')).map(({ buyer }) => buyer.name);
    assert.deepEqual([names.sort(), page.complaints], [['Ann Birch', 'Bo Carr'], []]);
  },

  'moving in: a corrected line adds no ticket, and a doubtful one has to be answered': async () => {
    const { page, all } = await moveIn(demo, 'Elm Barn');
    const take = (...lines) => choose(page, 'Name,Email,Quantity,Unit price', ...lines);
    await take('Ann Birch,,2,15', 'Bo Carr,,1,15');
    await page.getByLabel('Capacity').fill('50');
    await create(page);
    await finish(page, 3);

    await take('Ann Birch,ann@example.org,2,15', 'Bo Carr,,1,15');
    await button(page, 'Update 2 tickets').click();
    await page.getByRole('heading', { name: '2 earlier tickets updated' }).waitFor();

    await take('Ann Birch,ann@example.org,2,15', 'Bob Karr,,1,15', 'Cy Dale,,1,much');
    await page.getByLabel(/Leave out the lines/).check();
    await page.getByText('Say whether 1 line is already imported').waitFor();
    const question = page.locator('[data-question=earlier]');
    assert.match(await question.textContent(), /Bob Karr.*Bo Carr/s);
    await look(page, 'tickets-doubt');
    await question.getByLabel('Same ticket').check();
    await page.getByText('Nothing new to import').waitFor();
    const unchanged = question.getByText('The earlier ticket keeps its seat, name and price.');
    await unchanged.waitFor();
    await question.getByLabel('Another ticket').check();
    await unchanged.waitFor({ state: 'detached' });
    await finish(page, 1);
    const [{ places }] = await all('showtimes');
    assert.deepEqual([places.sold, page.complaints], [4, []]);
  },

  'moving in: tickets without codes are recognised after their plan has grown and their date has moved': async () => {
    const { page, owner, house, call, all } = await moveIn(demo, 'Ash Barn');
    const lines = ['Ann Birch,B,1,20', 'Ann Birch,B,2,20', 'Bo Carr,C,1,20'];
    await choose(page, 'Name,Row,Seat,Price', ...lines);
    await create(page);
    await finish(page, 3);

    const [{ id, venue }] = await all('showtimes');
    const seats = ['B,1', 'B,2', 'B,3', 'C,1'].map((seat) => `Auditorium,Auditorium,${seat}`);
    const response = await fetch(`${demo.url}/api/v1/venues/${venue}/plans?name=Whole`, {
      method: 'POST',
      headers: { authorization: `Bearer ${house.key}`, 'content-type': 'text/csv' },
      body: ['section,category,row,seat', ...seats].join('\n'),
    });
    await call('PATCH', `/showtimes/${id}`, { plan: (await response.json()).id, starts_at: '2099-01-12T19:00:00Z' });

    // This browser does not remember the match.
    const other = await clerk(demo, PAGE, owner);
    await choose(other, 'Name,Row,Seat,Price', ...lines, 'Bo Carr,B,3,20');
    await other.locator('[data-told="1"][data-wrong="0"]').waitFor();
    assert.match(await other.locator('[data-show] option:checked').textContent(), /moved from/);
    await finish(other, 1);
    const sold = (await all('showtimes')).map(({ places }) => places.sold);
    assert.deepEqual([sold, other.complaints], [[4], []]);
  },

  'moving in: unpaid orders stay owed, also when another Usher imports the export': async () => {
    const debts = async ({ all }) =>
      (await all('unpaid-orders')).map(({ buyer, unpaid }) => `${buyer.name} ${unpaid.amount}`).sort();
    const first = await moveIn(demo, 'Fir Barn');
    const { page } = first;
    await choose(
      page,
      'Order,Name,Row,Seat,Price,Status,Balance due',
      '1,Ann Birch,A,1,20,paid,',
      '2,Bo Carr,A,2,20,pending,',
      '3,Cy Dale,A,3,20,confirmed,15',
      '3,Cy Dale,A,4,20,confirmed,15',
    );
    await page.locator('[data-question=owed]').getByLabel('The whole order').check();
    await create(page);
    await page
      .locator('[data-owed]')
      .getByText(/€35(\.00)? on 2 orders/)
      .waitFor();
    await look(page, 'tickets-owed');
    await finish(page, 4);
    await page.getByRole('link', { name: 'Show unpaid orders' }).click();
    await page.getByText('Cy Dale').waitFor();
    assert.deepEqual(await debts(first), ['Bo Carr 2000', 'Cy Dale 1500']);

    const second = await moveIn(demo, 'Yew Barn');
    await upload(second.page, await exported(first, 'single-tickets.csv'));
    await create(second.page);
    await finish(second.page, 4);
    assert.deepEqual([await debts(second), second.page.complaints], [await debts(first), []]);
  },
});
