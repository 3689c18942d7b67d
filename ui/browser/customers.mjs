// Customers: serving a regular, looking after their records, and what they decide for themselves.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { button, clerk, downloaded, focused, hold, look, nav, shows } from './clerk.mjs';
import { letters, until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { state, takeBest } from './visitor.mjs';

const MARGARET = { name: 'Margaret Holloway', email: 'm.holloway@example.org', phone: '07700 900317' };
const LIST = [
  'Stammgäste',
  'Name;Vorname;E-Mail;Telefon;Newsletter;Keine Post;Geburtstag;Fax;Einwilligung',
  'Müller;Jörg;joerg@example.org;030 5550123;ja;x;3.5.1961;;ja',
  'Müller;J.;jm@example.net;030/555 01 23;ja',
  'Falsch;Fritz;fritz@;;',
  'Ohne;Olga;;;',
  'Müller;Ute;joerg@example.org;;',
  'Müller;J.;jm@example.net, jm@;;nein',
].join('\r\n');

/** The buyer is left with two seats and €20 of credit. */
async function regular({ sell, call }, buyer) {
  const order = await sell(['adult', 'adult', 'child'], 'cash', buyer);
  await call('POST', `/orders/${order.id}/refunds`, { tickets: [order.tickets[2].id], to_gift_voucher: true });
  return order;
}

export const customers = (demo) => ({
  'customers: a regular on the phone gets her usual seats in under 10 inputs': async () => {
    const house = await smallHouse(demo, 'Tallow Lane');
    const { customer, tickets } = await regular(house, MARGARET);
    await house.call('PATCH', `/customers/${customer}`, { access_needs: 'Hearing loop' });
    await house.addPerformance({ starts_at: '2099-02-01T19:00:00Z' });
    const page = await clerk(demo, '/admin', await house.member('box_office'));
    await page.locator('main h1').waitFor();
    // Every click and every key counts, each letter of her name too.
    await page.evaluate(() => {
      window.inputs = 0;
      for (const type of ['keydown', 'pointerdown'])
        addEventListener(type, ({ key }) => key === 'Control' || window.inputs++, true);
    });
    await page.keyboard.press('Control+k');
    await focused(page, '.palette input');
    await page.keyboard.type('hol');
    await page.getByRole('group', { name: 'Customers' }).getByRole('option').click();
    await page.getByText('Hearing loop').waitFor();
    await look(page, 'customer');
    await nav(page, 'Book these again');
    await button(page, 'Use €20.00 of credit').click();
    await page.getByText('Hearing loop').waitFor();
    await shows(page.locator('[data-rest]'), '€70.00');
    await look(page, 'customer-desk');
    await page.keyboard.press('k');
    await focused(page, '.tenders [data-first]');
    const [response] = await Promise.all([page.waitForResponse('**/api/v1/orders'), page.keyboard.press('Enter')]);
    const order = await response.json();
    const seats = (all) => all.map(({ label }) => label);
    assert.deepEqual([order.customer, seats(order.tickets)], [customer, seats(tickets.slice(0, 2))]);
    assert.equal(await page.evaluate(() => window.inputs), 9);

    await hold(page, 1);
    assert.equal(await page.locator('[data-chosen]').count(), 0, 'the next sale is anonymous again');
    await page.keyboard.press('r');
    await page.getByRole('combobox', { name: 'Name' }).fill('900317');
    await page.getByRole('option', { name: MARGARET.name }).click();
    await page.getByText('Hearing loop').waitFor();
    await button(page.getByRole('dialog'), /^Reserve/).click();
    await page.locator('[data-reserved]').waitFor();

    const anonymous = await house.sell(['adult'], 'cash');
    await page.goto(`${demo.url}/admin/order/${anonymous.id}`);
    await button(page, 'Link to a customer…').click();
    await page.keyboard.type('marg');
    await page.getByRole('option', { name: MARGARET.name }).click();
    await button(page, 'Link order').click();
    await nav(page, MARGARET.name);
    await page.locator('[data-history]').getByText(anonymous.booking_reference).waitFor();
    await page.getByText('Reserved until').waitFor();
    await shows(page.locator('[data-credit]'), '–');
    assert.deepEqual(page.complaints, []);
  },

  'customers: an unfinished sale is continued, and erasing warns of the reservation': async () => {
    const house = await smallHouse(demo, 'Taper Court');
    const { customer } = await regular(house, MARGARET);
    await house.addPerformance({ starts_at: '2099-02-01T19:00:00Z' });
    const page = await clerk(demo, `/admin/customer/${customer}`, house.owner);
    const dialog = page.getByRole('dialog');
    await nav(page, 'Book these again');
    await button(page, 'Use €20.00 of credit').waitFor();
    await page.goBack();
    await nav(page, 'Continue the sale');
    await button(page, /^Reserve/).click();
    await button(dialog, 'Reserve 2 tickets').click();
    await page.locator('[data-reserved]').waitFor();

    await page.goBack();
    await button(page, 'Delete data…').click();
    await dialog.getByText('Any reservations they have are cancelled').waitFor();
    await dialog.getByRole('listitem').getByText('1 Feb 2099').waitFor();
    await look(page, 'customer-erase');
  },

  'customers: the usual seats keep their ticket types': async () => {
    const house = await smallHouse(demo, 'Snuffer Yard');
    const { customer } = await house.sell(['child', 'adult'], 'cash', MARGARET);
    await house.addPerformance({ starts_at: '2099-02-01T19:00:00Z' });
    const page = await clerk(demo, `/admin/customer/${customer}`, house.owner);
    const [response] = await Promise.all([page.waitForResponse('**/holds'), nav(page, 'Book these again')]);
    const { places } = await response.json();
    assert.deepEqual(places.map((place) => place.ticket_type).toSorted(), ['adult', 'child']);
  },

  'customers: a spreadsheet keeps its leading zeros, and the refusal on a hidden line': async () => {
    const { owner } = await smallHouse(demo, 'Elm Hall');
    const page = await clerk(demo, '/admin/customers/import', owner);
    const file = fileURLToPath(new URL('samples/customers-zeros.xlsx', import.meta.url));
    await page.getByLabel('CSV or Excel file').setInputFiles(file);
    await page.getByLabel('Merkmal 7').selectOption('Refuses marketing by phone');
    await page.getByText('Eva Lenz 030 23125001 · 01067 Dresden').waitFor();
    await button(page, 'Check 2 lines').click();
    await page.getByText('Phone: 0 customers allow it. 1 customer refuses it.').waitFor();
    await page.getByText(/Line 3:.*hidden.*Its refusal of marketing still counts/s).waitFor();
  },

  'customers: a list is imported, filtered, merged, separated, edited and erased': async () => {
    const { owner, call } = await smallHouse(demo, 'Wick Hall');
    const page = await clerk(demo, '/admin/customers/import', owner);
    const dialog = page.getByRole('dialog');
    const file = { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(LIST, 'latin1') };
    await page.getByLabel('CSV or Excel file').setInputFiles(file);
    const question = page.getByRole('group', { name: 'Which of these is spelt correctly?' });
    await question.waitFor();
    assert.equal(await button(page, 'Check 6 lines').count(), 0);
    await look(page, 'customer-import-charset');
    await question.getByRole('radio', { name: '(Mac)' }).check();
    await page.locator('[data-sample]').getByText('Jˆrg M¸ller', { exact: true }).waitFor();
    // The next file with the same headings may have another character set, so the page asks again.
    await page.reload();
    await page.getByLabel('CSV or Excel file').setInputFiles(file);
    await question.waitFor();
    assert.equal(await question.getByRole('radio', { checked: true }).count(), 0);
    await question.getByRole('radio', { name: 'Müller, Jörg (Western European)' }).check();
    await page.locator('[data-sample]').getByText('Jörg Müller', { exact: true }).waitFor();
    await button(page, 'Check 6 lines').click();
    await page.getByText('Einwilligung is filled in, and you haven’t chosen what it means. 1 line: 3').waitFor();
    await look(page, 'customer-import-withheld');
    await page.getByRole('combobox', { name: /^Einwilligung/ }).selectOption('');
    await page.getByLabel('Keep people who share an e-mail address as a household').uncheck();
    await page.getByLabel('The wording').fill('Send me the newsletter');
    assert.equal(await page.getByLabel('Keine Post').inputValue(), 'refusal_post');
    await button(page, 'Check 6 lines').click();
    await page
      .getByText('E-mail: 1 customer allows it. 1 customer refuses it. For 1 customer the list says yes')
      .waitFor();
    await page.getByText('Post: 0 customers allow it. 1 customer refuses it.').waitFor();
    await page.getByText('Geburtstag · Einwilligung', { exact: true }).waitFor();
    await page.getByText('Line 8: An e-mail address isn’t valid. Its refusal of marketing still counts.').waitFor();
    await page.getByText('Line 5: An e-mail address isn’t valid.').waitFor();
    await page.getByText('Line 6: There is no e-mail address').waitFor();
    await page.getByText('Line 7: Jörg Müller (line 3) has the same e-mail address').waitFor();
    await look(page, 'customer-import');
    await button(page, 'Import 2 customers').click();
    await nav(page, 'All customers');

    await button(page, 'Filters').click();
    await page.getByLabel('Allows marketing by').selectOption('email');
    await shows(page.locator('[data-customer] a'), 'Jörg Müller');
    await button(page, 'Save as segment').click();
    await dialog.getByLabel('Name').fill('Spring mailing');
    await button(dialog, 'Save').click();
    await nav(page, 'Spring mailing');
    assert.deepEqual((await downloaded(page, button(page, 'Export CSV'), owner.password)).match(/\w+@/g), ['joerg@']);
    await look(page, 'customers');

    await page.getByRole('link', { name: 'Possible duplicates' }).click();
    await button(page, 'Review merge…').click();
    await dialog.getByLabel('Jörg Müller').check();
    await dialog.getByText('The refusal takes priority').waitFor();
    await look(page, 'customer-merge');
    await button(dialog, 'Merge into Jörg Müller').click();
    await page.getByText('No duplicates found').waitFor();
    await nav(page, 'Jörg Müller');
    await shows(page.locator('[data-consent=email] .tag'), 'No');
    await page.locator('[data-history]').getByText('jm@example.net').waitFor();
    await button(page, 'Undo merge').click();
    await button(dialog, 'Undo merge').click();
    await shows(page.locator('[data-consent=email] .tag'), 'Yes');
    await page.getByRole('link', { name: 'jm@example.net' }).click();
    await page.getByRole('link', { name: 'joerg@example.org' }).click();
    await shows(page.locator('main h1'), 'Jörg Müller');
    await button(page, 'Change: Post').click();
    await dialog.getByLabel('They said yes').check();
    await button(dialog, 'Save').click();
    await shows(page.locator('[data-consent=post] .tag'), 'Yes');

    await button(page, 'Edit details').click();
    await dialog.getByLabel('Access needs').fill('Aisle seat');
    await call('PATCH', `/customers/${page.url().split('/').pop()}`, { notes: 'Rang on Monday' });
    await button(dialog, 'Save').click();
    await dialog.getByText('Notes: Rang on Monday').waitFor();
    await button(dialog, 'Save').click();
    const { customer } = JSON.parse(await downloaded(page, button(page, 'Download')));
    assert.deepEqual([customer.access_needs, customer.notes], ['Aisle seat', 'Rang on Monday']);
    await button(page, 'Delete data…').click();
    await button(dialog, 'Delete data').click();
    await page.getByText('data has been deleted').waitFor();

    await nav(page, 'Customers');
    await button(page, 'Add customer').click();
    await dialog.getByLabel('Name').fill('Eva Müller');
    await dialog.getByLabel('Phone').fill('0305550123');
    await button(dialog, 'Save').click();
    await button(page, 'Not the same').click();
    await button(page, 'Not the same').waitFor({ state: 'detached' });
    await nav(page, 'Customers');
    await page.getByRole('searchbox').fill('eva mull');
    await shows(page.locator('[data-customer] a'), 'Eva Müller');
  },

  'customers: credit pays at the checkout, and marketing is confirmed by link and stopped in the account': async () => {
    const { owner, showtime, call, sell } = await smallHouse(demo, 'Candle Yard');
    const { id, customer } = await sell(['adult', 'adult', 'adult'], 'cash', { name: 'Jo Ash', email: owner.email });
    await call('POST', `/orders/${id}/refunds`, { to_gift_voucher: true });
    const consent = async () => (await call('GET', `/customers/${customer}`)).consents[0];
    const page = await clerk(demo, '/admin/marketing', owner);
    await page.getByLabel('double opt-in').check();
    await page.getByText('No mail server is set up').waitFor();
    await button(page, 'Save').click();
    await page.getByText('Saved.').waitFor();

    await page.goto(`${demo.url}/s/${showtime}`);
    await takeBest(page);
    const box = page.getByLabel('E-mail me news and offers from Candle Yard');
    assert.equal(await box.isChecked(), false);
    await box.check();
    await page.getByRole('textbox', { name: 'Name' }).fill('Jo Ash');
    await page.getByRole('textbox', { name: 'E-mail' }).fill(owner.email);
    await look(page, 'customer-checkout');
    await button(page, 'Use my credit').click();
    await shows(page.locator('[data-due]'), '€0.00');
    await page.locator('button.pay').click();
    await state(page, 'paid');

    const link = async () => JSON.stringify(await letters(demo, owner.email)).match(/\/consent#[\w-]+/)?.[0];
    await until('the link has been written', link);
    await page.goto(demo.url + (await link()));
    await button(page, 'No, thank you').waitFor();
    assert.equal((await consent()).state, 'unconfirmed');
    await button(page, 'Yes, sign me up').click();
    await page.getByRole('heading', { name: 'You’re on the list' }).waitFor();
    assert.match((await consent()).wording, /^E-mail me news/);

    await page.goto(`${demo.url}/account`);
    await page.getByRole('heading', { name: 'News and offers' }).waitFor();
    await box.uncheck();
    await page.getByText('Your choice has been saved').waitFor();
    await look(page, 'customer-account');
    const [own] = JSON.parse(await downloaded(page, button(page, /^Download/))).organizations;
    assert.deepEqual([own.customers[0].consents[0].state, own.credit.length], ['refused', 1]);
  },
});
