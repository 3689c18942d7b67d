//! A house moves in from another ticket system: its list of sold tickets, as a spreadsheet saves it, becomes orders, and the old tickets
//! are let in.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { look } from './clerk.mjs';
import { api, showtimeLike, signIn } from './demo.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, tooWide, visitor } from './visitor.mjs';

export const moving = (demo) => ({
  'moving in: sold tickets come from a spreadsheet, once, and their old codes are good at the door': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const code = (nth) => `OLD-${id.slice(-8)}-${nth}`;
    const line = (nth, seat) => `AB${nth};${code(nth)};Stalls centre;A;${seat};"1.045,50 €";Zoë Öz;zoe@example.org`;
    // With a title above the names, semicolons, decimal commas, and the letters of an old Windows.
    const lines = ['Verkaufte Karten;;;;;;;', 'Bestellnummer;Ticketcode;Bereich;Reihe;Platz;Preis;Name;E-Mail', line(1, 101), line(2, 102), line(3, 999)];
    const file = { name: 'karten.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\r\n').replaceAll('€', 'EUR'), 'latin1') };
    const page = await visitor(DESK);
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/move-in/tickets`);
    const take = async (wrong) => {
      await page.locator('input[type=file]').first().setInputFiles(file);
      await page.getByRole('radio', { name: 'Zoë Öz (Western European)' }).check();
      await page.locator('[data-sample]').getByText('Zoë Öz', { exact: true }).first().waitFor();
      await page.locator('[data-show]').selectOption(id);
      await page.locator(`[data-told][data-wrong="${wrong}"]`).waitFor();
    };
    await take(1);
    await page.getByText('No such seat').waitFor();
    await look(page, 'tickets-check');
    assert.deepEqual(page.complaints, []);
    await page.getByLabel(/Leave out the lines/).check();
    await page.getByRole('button', { name: 'Import 2 tickets' }).click();
    await page.locator('[data-done="2"]').waitFor();

    const { items } = await api(demo, 'GET', `/api/v1/orders?showtime=${id}`);
    assert.deepEqual(items.map((order) => [order.total.amount, order.buyer.name]), [[104_550, 'Zoë Öz'], [104_550, 'Zoë Öz']]);
    const scan = () => api(demo, 'POST', `/api/v1/showtimes/${id}/scans`, { code: code(1), gate: 'North' });
    assert.deepEqual([(await scan()).verdict, (await scan()).verdict], ['admitted', 'already_inside']);

    await take(1);
    await page.getByText('Already imported').waitFor();
    assert.equal(await page.locator('[data-told]').getAttribute('data-told'), '0');
  },

  'moving in: a workbook that counts days from 1904 has the right dates, and an error in a price is reported': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/move-in/tickets`);
    await page.locator('input[type=file]').setInputFiles(fileURLToPath(new URL('samples/tickets-1904.xlsx', import.meta.url)));
    await page.getByText('2099-01-05 19:30').first().waitFor();
    await page.locator('[data-show]').selectOption(id);
    await page.locator('[data-told="1"] li', { hasText: 'Price cannot be read' }).getByText('#N/A').waitFor();
  },

  'moving in: hidden lines, unknown statuses and missing prices are asked about, and what is left out is named': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/move-in/tickets`);
    await page.locator('input[type=file]').setInputFiles(fileURLToPath(new URL('samples/tickets-hidden.xlsx', import.meta.url)));
    await page.locator('[data-show]').selectOption(id);
    await page.locator('[data-told="4"]').waitFor();
    for (const [part, text] of [['unused', 'Notes'], ['hidden-columns', 'Total Paid'], ['sheets', 'Desk']]) await page.locator(`[data-${part}]`).getByText(text).waitFor();
    assert.deepEqual([await page.getByText('Every line fits').count(), await barriers(page), await tooWide(page)], [0, [], '']);
    await page.getByLabel('The file has no names').check();
    for (const [question, answer] of [['hidden', 'Import'], ['struck', 'Leave out'], ['status', 'Leave these out'], ['unpriced', 'Nothing']]) {
      await page.locator('[data-told]').waitFor();
      assert.ok(await page.getByRole('button', { name: /^Import \d/ }).isDisabled());
      if (question === 'status') await page.locator('[data-values="Attendee Status"] select', { hasText: 'Please choose' }).selectOption({ label: answer });
      else await page.locator(`[data-question=${question}]`).getByLabel(answer).click();
    }
    await page.getByText('These tickets can be imported').waitFor();
    await page.locator('[data-told="5"] [data-question=unpriced] input:checked:focus').waitFor();
    await page.getByRole('button', { name: 'Import 5 tickets' }).click();
    await page.getByRole('button', { name: 'Continue with “Desk”' }).click();
    await page.locator('[data-show]').selectOption(id);
    await page.getByText('1 ticket in 1 order').waitFor();
    await page.locator('[data-unused]').getByText('Notes', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Import 1 ticket' }).click();
    await page.locator('[data-done="1"]').waitFor();
    await look(page, 'tickets-done');
    const { items } = await api(demo, 'GET', `/api/v1/orders?showtime=${id}`);
    assert.deepEqual([items.map((order) => order.total.amount), page.complaints], [[5_000, 2_000, 0, 900], []]);
  },

  'moving in: venue, event and dates come from the file, once, and are removed if the import is not finished': async () => {
    const { house, owner } = await newHouse(demo, `Barn ${Date.now()}`);
    const { items: [{ id }] } = await api(house, 'GET', '/api/v1/organizations');
    const all = async (what) => (await api(house, 'GET', `/api/v1/${what}?organization=${id}&consistency=linearizable`)).items;
    const counts = () => Promise.all(['venues', 'events', 'showtimes'].map(async (what) => (await all(what)).length));
    // A seat, a standing ticket, and a date without tickets.
    const lines = ['Event,Venue,Date,Code,Row,Seat,Price', 'Lear,Barn,2099-01-05 19:30,L1,A,1,£40', 'Lear,Barn,2099-01-05 19:30,L2,,,£15', 'Lear,Barn,2099-01-06 19:30,,,,'];
    const page = await visitor(DESK);
    await signIn(demo, page, owner);
    await page.goto(`${demo.url}/admin/move-in/tickets`);
    const take = () => page.locator('input[type=file]').setInputFiles({ name: 'season.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });
    const press = (name) => page.getByRole('button', { name }).click();

    await take();
    await page.getByLabel('Time zone').selectOption('America/New_York');
    await page.getByLabel('Capacity').fill('50');
    for (const [band, price] of [['Auditorium', '40'], ['General admission', '15']]) await page.locator(`[data-band="${band}"] input`).fill(price);
    await page.getByText('1 venue, 1 seating plan, 1 event').waitFor();
    assert.deepEqual([await counts(), await barriers(page), await tooWide(page)], [[0, 0, 0], [], '']);

    await press('Create 2 performances');
    await page.locator('[data-told="2"]').waitFor();
    // Leaving the page abandons the import, but the file is still there afterwards.
    await page.locator('a[href="/admin/orders"]').first().click();
    await page.locator('[data-told]').waitFor({ state: 'detached' });
    await page.goBack();
    await page.locator('[data-removed]').waitFor();
    assert.deepEqual(await counts(), [0, 0, 0]);

    await press('Create 2 performances');
    await press('Import 2 tickets');
    await page.locator('[data-done="2"]').waitFor();
    const dates = (await all('showtimes')).map((date) => [date.local_starts_at.slice(0, 16), date.zone, date.state, date.places.sold, date.price_tiers.map((tier) => tier.ticket_types[0].price)]);
    const prices = [4_000, 1_500].map((amount) => ({ amount, currency: 'GBP' }));
    assert.deepEqual(dates, [['2099-01-05T19:30', 'America/New_York', 'draft', 2, prices], ['2099-01-06T19:30', 'America/New_York', 'draft', 0, prices]]);

    await take();
    await page.locator('[data-told="0"][data-wrong="0"]').waitFor();
    assert.deepEqual([await counts(), page.complaints], [[1, 1, 2], []]);
    await page.goto(`${demo.url}/admin/move-in`);
    await page.locator('[data-step=tickets] .tag', { hasText: '2 tickets' }).waitFor();
  },
});
