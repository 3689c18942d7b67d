// People who share an address: at the desk, in their records and in imported lists. Also replacing their links.
import assert from 'node:assert/strict';
import { button, clerk, hold, look, nav, shows } from './clerk.mjs';
import { letters, until } from './demo.mjs';
import { signInByLink } from './sign-in-link.mjs';
import { smallHouse } from './small-house.mjs';
import { PHONE, visitor } from './visitor.mjs';

const FRIENDS = { name: 'Friends', price: { amount: 6_000, currency: 'EUR' }, vat_rate: 0 };
const HOME = 'Lindenweg 4\n10115 Berlin';

const textbox = (within, name) => within.getByRole('textbox', { name });
const members = (page) => page.locator('[data-household] a');
const closed = (page) => page.getByRole('dialog').waitFor({ state: 'detached' });

/** A house whose only customer is Käthe. No other scenario has her e-mail address. */
async function houseWithKaethe(demo, name) {
  const house = await smallHouse(demo, name);
  const email = `schaefer.${house.showtime.toLowerCase()}@example.org`;
  const details = { name: 'Käthe Schäfer', emails: [email], postal_address: HOME, number: '0417' };
  const { id: kaethe } = await house.call('POST', '/customers', details);
  const read = (customer) => house.call('GET', `/customers/${customer}`);
  return { ...house, email, kaethe, read };
}

async function sell(page, control) {
  const isSold = (response) => response.url().endsWith('/api/v1/orders') && response.ok();
  const [response] = await Promise.all([page.waitForResponse(isSold), control.click()]);
  return response.json();
}

export const households = (demo) => ({
  'households: a husband joins with the couple’s address, and erasing him leaves his wife': async () => {
    const { owner, showtime, call, email, kaethe, read } = await houseWithKaethe(demo, 'Linden Hall');
    const { id: scheme } = await call('POST', '/membership-schemes', FRIENDS);
    await call('POST', '/memberships', { scheme, customer: kaethe });
    const { memberships: hers } = await read(kaethe);
    const page = await clerk(demo, '/admin/desk', owner);
    const dialog = page.getByRole('dialog');

    await button(page, 'Sell a membership').click();
    await dialog.getByLabel('Join', { exact: true }).check();
    await dialog.getByRole('combobox', { name: 'Name' }).fill('Hans Schäfer');
    await textbox(dialog, 'E-mail').fill(email);
    await button(dialog, /^Card/).click();
    await button(dialog, 'Sell for €60.00').click();
    await dialog.getByText(`${email} belongs to Käthe Schäfer.`).waitFor();
    await look(page, 'household-who');
    const { customer: hans } = await sell(page, button(dialog, 'Add Hans Schäfer to the household and sell'));
    const his = await read(hans);
    assert.deepEqual([his.name, his.emails, his.memberships.length], ['Hans Schäfer', [email], 1]);
    assert.deepEqual((await read(kaethe)).memberships, hers);

    await page.goto(`${demo.url}/admin/desk/${showtime}`);
    await hold(page, 1);
    await page.locator('[data-add-lines]').click();
    await page.getByLabel('Join', { exact: true }).check();
    await button(page, 'Add for €60.00').click();
    await closed(page);
    await page.getByRole('combobox', { name: 'Name' }).fill(email);
    await page.getByRole('option', { name: /Käthe Schäfer.*No\. 0417/ }).waitFor();
    await page.getByRole('option', { name: /Hans Schäfer/ }).waitFor();
    await look(page, 'household-suggestions');
    await page.getByRole('combobox', { name: 'Name' }).fill('Herr S.');
    await textbox(page, 'E-mail').fill(email);
    await button(page, /^Card/).click();
    await button(page, /^Sell/).click();
    await page.locator('[data-who]').waitFor();
    await look(page, 'household-who-desk');
    await button(page, 'Choose Hans Schäfer').click();
    await shows(page.locator('[data-chosen] a'), 'Hans Schäfer');
    await button(page, /^Start/).click();
    await button(dialog, 'Start again').click();

    await page.goto(`${demo.url}/admin/privacy`);
    await page.getByLabel('E-mail address').fill(email);
    await button(page, 'Look up').click();
    await page.locator('[data-person]').nth(1).waitFor();
    await look(page, 'household-erase');
    await button(page.locator('[data-person]', { hasText: 'Hans' }), 'Delete data…').click();
    await dialog.getByText('The rest of the household (Käthe Schäfer) keep their data').waitFor();
    await button(dialog, 'Delete data').click();
    await page.getByText('The data for Hans Schäfer has been deleted.').waitFor();
    const left = await read(kaethe);
    assert.deepEqual([left.emails, left.memberships, left.household_members], [[email], hers, undefined]);
  },

  'households: a husband subscribes at the desk, and is told that his wife’s refusal counts': async () => {
    const { owner, showtime, call, addPerformance, email, kaethe, read } = await houseWithKaethe(demo, 'Maple Hall');
    await call('POST', `/customers/${kaethe}/consents`, { channel: 'email', granted: false });
    const { id } = await call('POST', '/packages', {
      pass: false,
      name: 'Thursdays',
      showtimes: [showtime, await addPerformance({ starts_at: '2099-02-01T19:00:00Z' })],
      prices: [{ tier: 'all', ticket_type: 'adult', price: { amount: 7_200, currency: 'EUR' } }],
    });
    await call('PATCH', `/packages/${id}`, { state: 'on_sale' });
    const page = await clerk(demo, `/admin/desk/${id}`, owner);
    await hold(page, 1);
    await page.getByRole('combobox', { name: 'Name' }).fill('Hans Schäfer');
    await textbox(page, 'E-mail').fill(email);
    await page.locator('[data-consent=email]').getByRole('radio', { name: 'Yes' }).check();
    await button(page, /^Sell/).click();
    const { customer } = await sell(page, button(page, 'Add Hans Schäfer to the household and sell'));
    await page.getByText('The yes from Hans Schäfer is saved (E-mail), but doesn’t count yet').waitFor();
    assert.deepEqual((await read(kaethe)).household_members, [{ id: customer, name: 'Hans Schäfer' }]);
  },

  'households: people are added, share a refusal, move together and leave': async () => {
    const { owner, call, email, kaethe, read } = await houseWithKaethe(demo, 'Alder Hall');
    await call('POST', `/customers/${kaethe}/consents`, { channel: 'email', granted: false });
    const { id: lena } = await call('POST', '/customers', { name: 'Lena Schäfer', phone: '030 5550188' });
    const page = await clerk(demo, `/admin/customer/${kaethe}`, owner);
    const dialog = page.getByRole('dialog');

    await button(page, 'Add a person…').click();
    await textbox(dialog, 'Name').fill('Hans Schäfer');
    await textbox(dialog, 'Salutation').fill('Herr');
    await textbox(dialog, 'Title').fill('Dr');
    await textbox(dialog, 'Customer number').fill('418');
    await look(page, 'household-add');
    await button(dialog, 'Save').click();
    await nav(page, 'Hans Schäfer');
    await shows(page.locator('main h1'), 'Dr Hans Schäfer');
    await button(page, 'Change: E-mail').click();
    await dialog.getByText('A yes is saved, but only counts once they change their mind.').waitFor();
    await dialog.getByLabel('They said yes').check();
    await button(dialog, 'Save').click();
    await closed(page);
    await page.locator('[data-consent=email]').getByText('Somebody who shares this address has said no.').waitFor();
    await look(page, 'household-customer');

    await button(page, 'Edit details').click();
    await textbox(dialog, /^E-mail/).fill(`new.${email}`);
    await dialog.getByText(`Links that were sent to ${email} will stop working.`).waitFor();
    await textbox(dialog, /^Address/).fill('Erlenweg 9');
    for (const nth of [0, 1]) await dialog.getByLabel('Change it for Käthe Schäfer too').nth(nth).check();
    await look(page, 'household-move');
    await button(dialog, 'Save').click();
    await closed(page);
    const moved = await read(kaethe);
    assert.deepEqual([moved.emails, moved.postal_address], [[`new.${email}`], 'Erlenweg 9']);
    await button(page, 'Leave the household…').click();
    await dialog.getByText('They still share an e-mail address.').waitFor();

    await page.goto(`${demo.url}/admin/customer/${lena}`);
    await button(page, 'Join a household…').click();
    await dialog.getByRole('combobox').fill('417');
    await page.getByRole('option', { name: /Käthe/ }).click();
    await button(dialog, 'Join a household').click();
    await members(page).nth(1).waitFor();
    await button(page, 'Leave the household…').click();
    await button(dialog, 'Leave the household').click();
    await shows(members(page));
    await button(page, 'Edit details').click();
    await textbox(dialog, /^E-mail/).fill(`new.${email}`);
    await dialog.getByLabel('Schäfer, as a household').check();
    await look(page, 'household-share');
    await button(dialog, 'Save').click();
    await members(page).nth(1).waitFor();
  },

  'households: another name typed over a picked customer’s is not sold to them, and invoices get addresses':
    async () => {
      const { owner, showtime, call, kaethe, read } = await houseWithKaethe(demo, 'Birch Hall');
      await call('PATCH', `/customers/${kaethe}`, { title: 'Dr' });
      const seller = { name: 'Birch Hall', address: 'Marktplatz 1\n10115 Berlin\nDeutschland', tax_id: 'DE123456789' };
      const settings = await call('GET', '/invoice-settings');
      await call('PUT', '/invoice-settings', { ...settings, seller, exemption_reason: 'Exempt from VAT' });
      const page = await clerk(demo, `/admin/desk/${showtime}`, owner);
      const [dialog, name] = [page.getByRole('dialog'), page.getByRole('combobox', { name: 'Name' })];
      async function pickKaethe() {
        await hold(page, 1);
        await button(page, 'Invoice').click();
        await name.fill('417');
        await page.getByRole('option', { name: /Käthe/ }).click();
        await page.locator('[data-chosen] a').waitFor();
      }

      await pickKaethe();
      await page.locator('[data-consent=post]').getByRole('radio', { name: 'Yes' }).check();
      await name.fill('Otto Brandt');
      await page.locator('[data-chosen]').waitFor({ state: 'detached' });
      await textbox(page, 'Phone').fill('030 5550199');
      await button(page, 'Invoice').click();
      const { customer: otto, buyer } = await sell(page, button(page, /^Sell/));
      assert.notEqual(otto, kaethe);
      assert.ok(!buyer.email);
      await textbox(dialog, 'Address').fill('Am Markt 2\n10117 Berlin');
      await dialog.getByLabel('Also save it for Otto Brandt').waitFor();
      await look(page, 'invoice-address');
      await button(dialog, 'Issue invoice').click();
      await closed(page);
      assert.equal((await read(otto)).postal_address, 'Am Markt 2\n10117 Berlin');
      assert.deepEqual((await read(kaethe)).consents, []);

      await pickKaethe();
      await button(page, 'Invoice').click();
      await sell(page, button(page, /^Sell/));
      await dialog.getByText('To: Dr Käthe Schäfer, Lindenweg 4').waitFor();
    },

  'households: an imported couple keeps two records, with their numbers and titles': async () => {
    const { owner } = await smallHouse(demo, 'Rowan Hall');
    const lines = [
      'Kd.-Nr.;Anrede;Titel;Vorname;Name;E-Mail',
      '0417;Frau;;Käthe;Schäfer;schaefer@example.org',
      '0418;Herr;Dr.;Hans;Schäfer;schaefer@example.org',
      '0419;Frau;;Helga;Stein;',
    ];
    const page = await clerk(demo, '/admin/customers/import', owner);
    const file = { name: 'kunden.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
    await page.getByLabel('CSV or Excel file').setInputFiles(file);
    await button(page, 'Check 3 lines').click();
    await page.getByText('Line 3: Shares an e-mail address with somebody else').waitFor();
    await look(page, 'household-import');
    await button(page, 'Import 3 customers').click();
    await nav(page, 'All customers');
    await page.getByRole('searchbox').fill('418');
    await shows(page.locator('[data-customer] a'), 'Dr. Hans Schäfer');
    await page.getByText('No. 0418 · schaefer@example.org').waitFor();
    await look(page, 'household-list');
  },

  'households: a suggested duplicate is a couple, and an order goes from one to the other': async () => {
    const { owner, call, sell: sellTo, kaethe, email, read } = await houseWithKaethe(demo, 'Elm Hall');
    const home = { postal_address: HOME, phone: '030 5550177' };
    await call('PATCH', `/customers/${kaethe}`, home);
    const { id: hans } = await call('POST', '/customers', { name: 'Hans Schäfer', ...home });
    const { id } = await sellTo(['adult'], 'cash', { name: 'Käthe Schäfer', email });
    const page = await clerk(demo, `/admin/customer/${kaethe}`, owner);
    await button(page, 'Same household').waitFor();
    await look(page, 'household-duplicate');
    await button(page, 'Same household').click();
    await shows(members(page), 'Hans Schäfer');
    assert.equal(await button(page, 'Same household').count(), 0);
    await button(page, /^Merge/).click();
    await page.keyboard.type('Hans');
    await page.getByRole('option', { name: /Hans/ }).click();
    await button(page, /^Review merge/).click();
    await page.getByText('recorded as different people in one household').waitFor();

    await page.goto(`${demo.url}/admin/order/${id}`);
    await button(page, 'Link to another customer…').click();
    await page.keyboard.type('Hans');
    await page.getByRole('option', { name: /Hans/ }).click();
    await page.getByLabel('Put their name and contact details').check();
    await look(page, 'order-customer');
    await button(page, 'Link order').click();
    await closed(page);
    await page.getByText('Change customer or note').click();
    assert.equal(await textbox(page, 'Name').inputValue(), 'Hans Schäfer');
    const { buyer, customer } = await call('GET', `/orders/${id}`);
    assert.deepEqual([buyer.name, customer], ['Hans Schäfer', hans]);
    assert.equal((await call('GET', '/customers')).items.length, 2);
    assert.equal((await read(kaethe)).name, 'Käthe Schäfer');
  },

  'links: an address that was somebody else’s loses the codes of tickets and credit': async () => {
    const { owner, call, sell: sellTo, email, kaethe, read } = await houseWithKaethe(demo, 'Aspen Hall');
    const buy = (...types) => sellTo(types, 'cash', { name: 'Käthe Schäfer', email });
    const [coming, refunded] = [await buy('adult', 'adult'), await buy('adult')];
    const toCredit = ({ id, tickets }) =>
      call('POST', `/orders/${id}/refunds`, { tickets: [tickets[0].id], to_gift_voucher: true });
    await toCredit(refunded);
    const generation = async () => (await call('GET', `/orders/${coming.id}`)).tickets[1].generation;
    const [page, stranger] = [await clerk(demo, `/admin/customer/${kaethe}`, owner), await visitor(PHONE)];
    const stateOf = async ({ id }) => (await call('GET', `/gift-vouchers/${id}`)).state;

    const [first] = (await read(kaethe)).credit;
    await button(page, 'Edit details').click();
    await textbox(page.getByRole('dialog'), /^E-mail/).fill(`second.${email}`);
    await page.getByLabel('The old address was somebody else’s').check();
    await look(page, 'link-codes-customer');
    await button(page.getByRole('dialog'), 'Save').click();
    await closed(page);
    assert.deepEqual([await stateOf(first), await generation()], ['replaced', 1]);
    assert.deepEqual((await read(kaethe)).credit[0].balance, first.balance);
    await stranger.goto(`${demo.url}/find`);
    await signInByLink(demo, stranger, email);
    await stranger.getByText(refunded.booking_reference).waitFor();
    assert.equal(await stranger.locator('[data-credit], [data-group=upcoming]').count(), 0);

    await toCredit(coming);
    const [second] = (await call('GET', `/orders/${coming.id}`)).credit;
    await page.goto(`${demo.url}/admin/order/${coming.id}`);
    await page.getByText('Change customer or note').click();
    await textbox(page, 'E-mail').fill(`third.${email}`);
    await page.getByLabel('The old address was somebody else’s').check();
    await look(page, 'link-codes-order');
    await button(page, 'Save').click();
    await page.getByLabel('The old address was somebody else’s').waitFor({ state: 'detached' });
    assert.deepEqual([await stateOf(second), await generation()], ['replaced', 2]);
    const { credit } = await read((await call('GET', `/orders/${coming.id}`)).customer);
    assert.deepEqual(credit[0].balance, second.balance);

    await button(page, 'Replace link…').click();
    await page.getByLabel('Somebody else had access').check();
    await button(page.getByRole('dialog'), 'Replace link').click();
    await closed(page);
    assert.equal(await generation(), 3);
    assert.deepEqual(page.complaints, []);
  },

  'links: staff replace the link of an order, and all of a customer’s': async () => {
    const house = await houseWithKaethe(demo, 'Hazel Hall');
    const { email, kaethe } = house;
    const { id } = await house.sell(['adult'], 'cash', { name: 'Käthe Schäfer', email });
    const links = [];
    // The demo has no mail server, so the first e-mail is still waiting, and gets each new link.
    async function awaitNewLink() {
      const find = async () => {
        const mails = await letters(demo, email);
        const found = mails.flatMap(({ text }) => new RegExp(`${id}\\S*#\\S+`).exec(text) ?? []);
        return found.find((link) => !links.includes(link));
      };
      links.push(await until(`link ${links.length + 1} is in an e-mail`, find));
    }
    await awaitNewLink();
    const page = await clerk(demo, `/admin/order/${id}`, await house.member('box_office'));
    const dialog = page.getByRole('dialog');
    await button(page, 'Replace link…').click();
    await dialog.getByText('The old link stops working for everyone who has it.').waitFor();
    await look(page, 'link-order');
    await button(dialog, 'Replace link').click();
    await page.getByText('The old link no longer works.').waitFor();
    await awaitNewLink();
    await page.getByText('Change customer or note').click();
    await textbox(page, 'E-mail').fill(`new.${email}`);
    await page.getByText(`Links that were sent to ${email} will stop working.`).waitFor();
    await look(page, 'link-order-address');

    await page.goto(`${demo.url}/admin/customer/${kaethe}`);
    await button(page, 'Replace links…').click();
    await dialog.getByText('Devices that use their e-mail address are signed out.').waitFor();
    await look(page, 'link-customer');
    await button(dialog, 'Replace links').click();
    await page.getByText('The old links no longer work.').waitFor();
    await awaitNewLink();
    assert.deepEqual(page.complaints, []);
  },
});
