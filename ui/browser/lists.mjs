// Lists of customers, subscribers and members, with the questions that their import asks.
import assert from 'node:assert/strict';
import { button, clerk, downloaded, look, nav, openSetting, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';

const choose = (page, lines) =>
  page
    .getByLabel('CSV or Excel file')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\r\n')) });
const menu = (page, name) => page.getByRole('combobox', { name });
const answerPaid = (page, label) => menu(page, 'Have these subscribers paid').selectOption({ label });

async function subscription(house, name) {
  const showtimes = [];
  for (const days of [20, 27]) {
    showtimes.push(await house.addPerformance({ starts_at: new Date(Date.now() + days * 86_400_000).toISOString() }));
  }
  const prices = [{ tier: 'all', ticket_type: 'adult', price: { amount: 7_200, currency: 'EUR' } }];
  return (await house.call('POST', '/packages', { pass: false, name, showtimes, prices })).id;
}

export const lists = (demo) => ({
  'lists: nothing is imported until the doubts about columns, statuses and dates are answered': async () => {
    const { owner, call } = await smallHouse(demo, 'Ash Hall');
    const { id } = await call('POST', '/membership-schemes', { name: 'Friends' });
    const page = await clerk(demo, `/admin/memberships/${id}?view=import`, owner);
    const lines = (day) => [
      'No.,Name,Email,Expires,Membership status',
      `11,Ann Birch,ann@example.org,${day},Current`,
      '12,Bo Carr,bo@example.org,05/06/2071,Cancelled',
      '13,Di Eden,di@example.org,Never,Pending',
    ];
    await choose(page, lines('05/06/2071'));
    await page.getByText('This may be “Membership number”.').waitFor();
    await look(page, 'list-questions');
    for (const [name, label] of [
      [/^No\./, 'Membership number'],
      [/^Pending/, 'Import'],
      [/05\/06 means/, '6 May'],
    ]) {
      assert.ok(await button(page, 'Check 3 lines').isDisabled());
      await menu(page, name).selectOption({ label });
    }
    assert.match(await page.locator('[data-sample]').first().textContent(), /11 \| Ann.*number 11.*May/s);
    await button(page, 'Check 3 lines').click();
    await shows(page.locator('[data-count]'), 2, 0, 0, 1);
    await page.getByText('Line 3: One of its values is set to “Leave these out”.').waitFor();
    await button(page, 'Import 2 members').click();
    await page.getByText('Import finished').waitFor();

    await choose(page, lines('31/12/2072'));
    await menu(page, /^No\./).selectOption({ label: 'Membership number' });
    await menu(page, /^Pending/).selectOption({ label: 'Import' });
    await button(page, 'Check 3 lines').click();
    await shows(page.locator('[data-count]'), 0, 1, 1, 1);
    await page.getByText('Line 2: Is a member already, and gets a later last day').waitFor();
    await look(page, 'list-changes');

    await choose(page, ['Called,Kin,Membership number,Expires', 'Life members', 'Nora,Field,21,Never']);
    const names = page.getByRole('group', { name: 'Which columns have the names?' });
    await names.waitFor();
    assert.ok(await button(page, 'Check 2 lines').isDisabled());
    await look(page, 'list-names');
    for (const name of ['Called: Nora', 'Kin: Field']) await names.getByLabel(name).check();
    await page.locator('[data-sample]').getByText('Nora Field', { exact: true }).waitFor();
    await button(page, 'Check 2 lines').click();
    await page.getByText('Line 2: This looks like a heading').waitFor();
    await shows(page.locator('[data-count]'), 1, 0, 0, 1);
  },

  'lists: Move in leads through the lists, whose templates import, and shows what is done': async () => {
    const house = await smallHouse(demo, 'Yew Hall');
    const page = await clerk(demo, '/admin', house.owner);
    const step = (name) => page.locator(`[data-step=${name}]`);
    const template = async (name) => (await downloaded(page, button(step(name), 'Download a template'))).split('\r\n');
    await openSetting(page, 'Move in');
    await step('subscribers').getByText('First create a subscription').waitFor();
    await look(page, 'move-in-empty');

    const customers = await template('customers');
    await nav(page, 'Import customers');
    await choose(page, customers);
    await button(page, 'Check 1 line').click();
    await button(page, 'Import 1 customer').click();
    await page.getByText('Import finished').waitFor();
    for (const name of ['Friends', 'Patrons']) await house.call('POST', '/membership-schemes', { name });
    for (const name of ['Thursdays', 'Fridays']) await subscription(house, name);
    await nav(page, 'Move in');

    const members = await template('members');
    await nav(page, 'Import subscribers');
    await choose(page, [
      'Abo;Name;E-Mail;Reihe;Platz von;Platz bis;Preisart',
      'Thursdays;Ann Birch;ann@example.org;1;3;5;Vollpreis',
      'Fr;Bo Carr;bo@example.org;1;3;3;',
    ]);
    await menu(page, /^Fr 1 line/).selectOption({ label: 'Fridays' });
    await menu(page, /^Vollpreis/).selectOption({ label: 'Adult' });
    await button(page, 'Check 2 lines').click();
    await button(page, 'Import 4 seats').click();
    await page.getByText('Import finished').waitFor();

    await choose(page, ['Abo;Name;E-Mail;Reihe;Platz', 'Thursdays;Ann Birch;ann@example.org;1;6']);
    await button(page, 'Check 1 line').click();
    const added = page.getByText('Line 2: Has a seat already and gets another.');
    await added.waitFor();
    await button(page, 'Import 1 seat').click();
    await page.getByText('Import finished').waitFor();
    await added.waitFor();

    await nav(page, 'Move in', 'Import members');
    await choose(page, ['Scheme,Membership number,Name', 'Friends,7,Ann Birch']);
    await page.getByText('If no column has the last day, enter one above.').waitFor();
    await choose(page, members);
    await button(page, 'Check 1 line').click();
    await button(page, 'Import 1 member').click();
    await page.getByText('Import finished').waitFor();
    await nav(page, 'Move in');
    await shows(page.locator('[data-step] .tag'), '3 customers', '5 seats', '1 member');
    await look(page, 'move-in');
    await nav(page, 'Import sold tickets');
    await page.getByRole('heading', { name: 'Import sold tickets' }).waitFor();
  },

  'lists: sold tickets ask about their columns and dates as the other lists do': async () => {
    const { owner } = await smallHouse(demo, 'Elm Hall');
    const page = await clerk(demo, '/admin/move-in/tickets', owner);
    await button(page, 'Download a template').waitFor();
    await look(page, 'tickets-empty');
    const lines = [
      'Order,Event,Date,Buyer name,Attendee name,Guests,Total paid,Status,Notes',
      'A1,Lear,05/06/2071 19:30,Ann Birch,Bo Carr,2,£30,Paid,Aisle',
      'A2,Lear,05/06/2071 19:30,Di Eden,Di Eden,1,£15,Moved,',
    ];
    await choose(page, lines);
    await page.getByText('Answer 5 questions about the file').waitFor();
    await look(page, 'tickets-questions');
    for (const [name, label] of [
      [/^Buyer name/, 'Name'],
      [/^Guests/, 'Number of tickets'],
      [/05\/06 means/, '6 May'],
      [/^Moved/, 'Leave these out'],
    ]) {
      await page.getByText(/^Answer \d questions? about the file/).waitFor();
      await menu(page, name).selectOption({ label });
    }
    await page.getByText(/^Answer \d questions? about the file/).waitFor({ state: 'detached' });
    assert.match(await page.locator('[data-sample]').textContent(), /Bo Carr.*Ann Birch.*2071-05-06 19:30.*£30 for 2/s);
    await look(page, 'tickets-answered');

    await choose(page, ['{"a": 1}']);
    await page.getByText('This JSON file is damaged').waitFor();
    // The columns are remembered, so only the date and the status are asked about again.
    await choose(page, lines);
    await page.getByText('Answer 2 questions about the file').waitFor();
  },

  'lists: subscribers who have paid and members are exported, and another house imports them without a question':
    async () => {
      async function moveIn(name, lists) {
        const house = await smallHouse(demo, name);
        const id = await subscription(house, 'Thursdays');
        await house.call('PATCH', `/packages/${id}`, { state: 'on_sale' });
        await house.call('POST', '/membership-schemes', { name: 'Friends' });
        const page = await clerk(demo, '/admin/move-in/subscribers', house.owner);
        await choose(page, lists.subscribers);
        if (lists.havePaid) await answerPaid(page, 'Yes, they get season tickets');
        await button(page, /^Check \d line/).click();
        await page.getByText('€144.00 is booked as paid in another system, for 2 remaining performances.').waitFor();
        await page.getByText('Cards from your old system don’t work here').waitFor();
        await button(page, 'Import 2 seats').click();
        await page.getByRole('link', { name: 'Send the new cards' }).waitFor();
        await button(page, /^Check \d line/).click();
        await button(page, 'Issue any missing season tickets').click();
        await page.getByText('Import finished').waitFor();
        await nav(page, 'Move in', 'Import members');
        await choose(page, lists.members);
        await button(page, 'Check 2 lines').click();
        await button(page, 'Import 2 members').click();
        await page.getByText('Import finished').waitFor();

        const exported = async (address, label) => {
          await page.goto(`${demo.url}/admin/${address}`);
          const file = await downloaded(page, button(page, label), house.owner.password);
          await look(page, `export-${address.split('/')[0]}`);
          return file.trim().split(/\r?\n/);
        };
        return {
          subscribers: await exported(`subscription/${id}`, 'Export subscribers'),
          members: await exported('memberships', /^Export members/),
        };
      }
      const first = await moveIn('Old Hall', {
        havePaid: true,
        subscribers: ['Name,Email,Phone,Row,Seats,Since', 'Ann Birch,ann@example.org,+44 1632 960001,1,7-8,2009'],
        members: [
          'Name,Email,Member no.,Expires',
          'Meg Tarn,tarns@example.org,F-0457,31/03/2071',
          'Tom Tarn,tarns@example.org,F-0458,Never',
        ],
      });
      assert.match(first.subscribers[1], /^Thursdays,Ann Birch,.*2009-01-01,yes,/);
      const second = await moveIn('New Hall', first);
      for (const list of ['subscribers', 'members']) assert.deepEqual(second[list].toSorted(), first[list].toSorted());
    },

  'lists: evenings that are sold already are named, and a paid season leaves nobody to invite': async () => {
    const house = await smallHouse(demo, 'Fir Hall');
    const id = await subscription(house, 'Thursdays');
    const { showtimes } = await house.call('PATCH', `/packages/${id}`, { state: 'on_sale' });
    for (const [seat, name] of ['Tina Vale', 'Bo Carr'].entries()) {
      const places = [{ id: `r0s${seat}`, ticket_type: 'adult' }];
      const hold = await house.call('POST', `/showtimes/${showtimes[0]}/holds`, { places });
      const payment = { method: 'box_office', tenders: [{ method: 'card' }] };
      await house.call('POST', '/orders', { holds: [hold.id], buyer: { name }, payment });
    }
    const page = await clerk(demo, '/admin/move-in/subscribers', house.owner);
    await choose(page, [
      'Name,Email,Row,Seat,Since,Notes',
      'Ann Birch,ann@example.org,1,1,1.9.1998,',
      'Bo Carr,bo@example.org,1,2,,',
      'Di Eden,di@example.org,1,3,,Deceased',
    ]);
    await answerPaid(page, 'Yes, they get season tickets');
    await button(page, 'Check 3 lines').click();
    await page.getByText(/Line 2: This seat is already sold for .*\(Tina Vale\)/).waitFor();
    await page.getByText(/Line 3: This subscriber already has a single ticket/).waitFor();
    await look(page, 'list-taken');
    await button(page, 'Import 1 seat').click();
    await page.getByText('Import finished').waitFor();

    await page.goto(`${demo.url}/admin/subscription/${id}?view=renewal`);
    await page.getByText('Nobody is left to invite for this season.').waitFor();
    assert.equal(await button(page, 'Open the renewal…').count(), 0);
    await look(page, 'renewal-settled');
    await button(page, 'Discard renewal…').click();
    await page.getByText('Those who have paid keep their season tickets and seats.').waitFor();
    const imported = /€72(\.00)? of it sold in another system/;
    await page.goto(`${demo.url}/admin`);
    await page.getByText(imported).waitFor();
    await look(page, 'paid-elsewhere');
    await page.goto(`${demo.url}/admin/sales`);
    for (const hasText of ['Takings today', 'Takings this week'])
      await page.locator('.figures > div', { hasText }).getByText(imported).waitFor();
    await look(page, 'paid-elsewhere-sales');
  },

  'lists: season tickets that are late or could not be issued are named': async () => {
    const house = await smallHouse(demo, 'Oak Hall');
    const id = await subscription(house, 'Thursdays');
    await house.call('PATCH', `/packages/${id}`, { state: 'on_sale' });
    const page = await clerk(demo, '/admin/move-in/subscribers', house.owner);
    await choose(page, ['Name,Email,Row,Seat', 'Ann Birch,ann@example.org,1,7']);
    assert.ok(await button(page, 'Check 1 line').isDisabled());
    await answerPaid(page, 'No, they get no tickets until they renew');
    await button(page, 'Check 1 line').click();
    await button(page, 'Import 1 seat').click();
    await page.getByText('Import finished').waitFor();

    await page.route('**/subscriber-imports', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), issuing: 2, not_issued: 1 } });
    });
    await answerPaid(page, 'Yes, they get season tickets');
    await button(page, 'Check 1 line').click();
    await page.getByText('Line 2: Has this seat already, and now counts as paid.').waitFor();
    await button(page, 'Import 1 seat').click();
    await page.getByText('The season tickets for 2 seats follow in a moment.').waitFor();
    await page.getByText('1 paid seat couldn’t be given a season ticket.').waitFor();
    await look(page, 'list-issuing');
  },

  'lists: 20,000 lines are imported with a progress bar': async () => {
    const { owner, call } = await smallHouse(demo, 'Long Hall');
    const page = await clerk(demo, '/admin/customers/import', owner);
    await choose(page, ['Name,Email', ...Array.from({ length: 20_000 }, (_, n) => `Guest ${n},g${n}@example.org`)]);
    await button(page, /^Check 20.?000 lines/).click();
    await button(page, /^Import 20.?000 customers/).click({ timeout: 120_000 });
    await page.waitForFunction(() => document.querySelector('progress')?.position > 0);
    await page.getByText('Import finished').waitFor({ timeout: 240_000 });
    assert.equal((await call('GET', '/customer-counts')).customers, 20_000);
  },
});
