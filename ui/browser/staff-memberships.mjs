// Memberships and presales for staff: setting them up, selling to members at the desk, and importing a list of them.
import assert from 'node:assert/strict';
import { button, clerk, hold, look, printed, shows } from './clerk.mjs';
import { api } from './demo.mjs';
import { venueDate } from './month.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';

const dialog = (page) => page.getByRole('dialog');
const closed = (page) => dialog(page).waitFor({ state: 'detached' });
const total = (page) => page.locator('[data-total]');
const GENERAL_SALE = '2099-03-01T09:00:00Z';
const PRICE = { amount: 4_000, currency: 'EUR' };
const FRIENDS = { name: 'Friends', price: PRICE, vat_rate: 0, discount: { basis_points: 2_000 } };

/** A house with one customer and a run of two performances, whose tickets cost €10. */
async function openHouse(demo, title) {
  const { house, owner } = await newHouse(demo, `${title} ${Date.now()}`);
  const [event, ...run] = await eventWithDates(house, title, ['2099-05-01T18:00:00Z', '2099-05-02T18:00:00Z']);
  const call = (method, path, body) =>
    api(house, method, `/api/v1${path}${method === 'GET' ? '?consistency=linearizable' : ''}`, body);
  const { id: ada } = await call('POST', '/customers', { name: 'Ada Byron', emails: ['ada@example.org'] });
  const page = await clerk(demo, '/admin/desk', owner);
  return { page, call, open: (address) => page.goto(`${demo.url}/admin/${address}`), event, run, ada };
}

async function pick(page, search) {
  await button(page, /^Name, contact/).click();
  await page.getByRole('combobox', { name: /^Name/ }).fill(search);
  await page.getByRole('option', { name: /Ada Byron/ }).click();
}

async function sell(page) {
  await button(page, /^Card/).click();
  await button(page, /^Sell/).click();
  return page.locator('[data-sold]').getAttribute('data-sold');
}

export const staffMemberships = (demo) => ({
  'staff memberships: a member buys in the presale at their price, and the door shows their badge': async () => {
    const { page, call, open, event, run, ada } = await openHouse(demo, 'Gala');
    for (const id of run) await call('PATCH', `/showtimes/${id}`, { on_sale_from: GENERAL_SALE });
    await open('memberships');
    await page.getByRole('link', { name: 'New scheme' }).click();
    await page.getByLabel('Name', { exact: true }).fill('Friends');
    await button(page, 'Save').click();
    await page.getByText('Enter a price').waitFor();
    await page.getByText('Enter a rate').waitFor();
    await page.getByLabel(/^Price/).fill('40');
    await page.getByLabel('VAT rate').fill('0');
    await page.getByLabel('Discount on tickets').selectOption('percent');
    await page.getByLabel('Per cent off').fill('20');
    await shows(page.locator('[data-benefits]'), 'Members get 20% off for up to 2 tickets per performance.');
    await look(page, 'scheme-new');
    await button(page, 'Save').click();
    await page.locator('[data-scheme=Friends]').getByRole('link', { name: '0 members' }).waitFor();
    await look(page, 'schemes');

    await open(`dates/${event}`);
    for (const id of run) await page.locator(`[data-date=${id}]`).getByRole('checkbox').check();
    await button(page, 'Presales…').click();
    await button(page, 'Add a presale').click();
    await page.getByLabel('Who can buy early').selectOption({ label: 'Members: Friends' });
    await page.locator('[data-presales]').getByLabel('From').fill('2099-03-02T10:00');
    await dialog(page).getByText('A presale must open before the start of sales').first().waitFor();
    await page.locator('[data-presales]').getByLabel('From').fill('2020-01-06T10:00');
    await shows(page.locator('[data-status=ready] .tag'), 'Ready', 'Ready');
    await dialog(page)
      .getByText(/^Presales: .*6 Jan.*2020/)
      .nth(1)
      .waitFor();
    await look(page, 'presales');
    await button(dialog(page), 'Change 2 performances').click();
    await page.locator('[data-presale]').nth(1).waitFor();
    await look(page, 'dates-presales');
    const [{ from }] = (await call('GET', `/showtimes/${run[1]}`)).presales;
    assert.equal(Date.parse(from), Date.parse('2020-01-06T09:00:00Z'));

    await open(`customer/${ada}`);
    await button(page, 'Grant a membership').click();
    await look(page, 'membership-grant');
    await button(page, 'Grant free of charge').click();
    await page.locator('[data-membership=active]').waitFor();
    await button(page, 'End').click();
    await button(page, 'End the membership').click();
    await button(page, 'Undo ending it').click();
    await button(page, 'Change the last day').click();
    await page.getByLabel(/^Last day/).fill('2099-12-31');
    await button(page, 'Save the last day').click();
    await closed(page);
    await button(page, 'Print the card').click();
    const [{ number }] = (await call('GET', `/customers/${ada}`)).memberships;
    const card = await printed(page, 0);
    assert.match(card.text, new RegExp(`Friends.*Ada Byron.*${number}.*2099`, 's'));
    assert.equal(card.codes.length, 1);

    await open(`desk/${run[0]}`);
    await page.locator('.override').waitFor();
    await look(page, 'desk-before-presale');
    // A scanner types the card's number and Enter without a pause.
    await button(page, /^Name, contact/).click();
    await page.getByRole('combobox', { name: /^Name/ }).pressSequentially(`${number}\n`);
    await page.locator('[data-benefits]').getByText('2 of 2 left').waitFor();
    assert.equal(await page.locator('.override').count(), 0);
    await page.getByRole('textbox', { name: /€8$/ }).fill('3');
    // Two tickets at 10 less 20%, and the third at 10.
    await shows(total(page), '€26.00');
    await look(page, 'desk-member-estimate');
    await page.keyboard.press('Enter');
    await shows(total(page), '€26.00');
    await page.locator('[data-benefits]').getByText('0 of 2 left').waitFor();
    await look(page, 'desk-member');
    const order = await call('GET', `/orders/${await sell(page)}`);
    assert.equal(order.total.amount, 2_600);

    await open(`door/${run[0]}`);
    await page.getByLabel('Code or ticket number').fill(order.tickets[0].number);
    await page.keyboard.press('Enter');
    await shows(page.locator('[data-verdict=ok] [data-member]'), 'Friends');
    await look(page, 'door-member');
    await open(`customer/${ada}`);
    await page.getByText('2 tickets with benefits').click();
    await look(page, 'customer-member');
  },

  'staff memberships: prices follow the customer on the desk, who joins, renews and is refunded': async () => {
    const { page, call, open, run, ada } = await openHouse(demo, 'Revue');
    await call('POST', '/membership-schemes', FRIENDS);

    await open(`desk/${run[0]}`);
    await hold(page, 2);
    await page.locator('[data-add-lines]').click();
    await page.getByLabel('Join', { exact: true }).check();
    await look(page, 'desk-join');
    await button(page, 'Add for €40.00').click();
    // Two tickets at 10 less 20%, and the membership at 40.
    await shows(total(page), '€56.00');
    await page.locator('[data-obstacle]').getByText('Who is the member?').waitFor();
    await pick(page, 'Ada');
    await page.locator('[data-benefits]').getByText('0 of 2 left').waitFor();
    await look(page, 'desk-joining');
    const id = await sell(page);
    // The tickets print by themselves, and the receipt could overtake them.
    await printed(page, 0);
    await button(page, 'Print receipt').click();
    const { text } = await printed(page, 1);
    assert.match(text, /1 × Membership: Friends.*40\.00.*56\.00/s);

    await open(`desk/${run[1]}`);
    await hold(page, 1);
    await pick(page, 'Ada');
    await shows(total(page), '€8.00');
    await page.locator('[data-benefits]').getByText('1 of 2 left').waitFor();
    await button(page, 'Remove: Customer').click();
    await shows(total(page), '€10.00');
    await button(page, /^Reserve/).click();
    await dialog(page).getByRole('combobox', { name: 'Name' }).fill('Ada');
    await page.getByRole('option', { name: /Ada Byron/ }).click();
    await button(dialog(page), /^Reserve/).click();
    await closed(page);
    await page
      .locator('.collect')
      .getByRole('button', { name: /Ada Byron/ })
      .click();
    await shows(total(page), '€8.00');

    await open(`customer/${ada}`);
    await button(page, 'Sell a membership').click();
    await page.getByLabel('Renew').check();
    await page.getByLabel('As a gift').check();
    await page.getByLabel(/^Message/).fill('For Will');
    await button(dialog(page), /^Card/).click();
    await look(page, 'membership-sell');
    await button(page, 'Sell for €80.00').click();
    await page.locator('[data-membership=upcoming]').waitFor();
    await page.locator('[data-membership=gift]').waitFor();
    await look(page, 'order-memberships');

    await open(`order/${id}`);
    await shows(page.locator('[data-benefit]'), 'Member’s price', 'Member’s price');
    await button(page, 'Refund items').click();
    await dialog(page).getByText('Their later period moves too').waitFor();
    await dialog(page).locator('[data-uses]').getByText('2 tickets').waitFor();
    await look(page, 'membership-refund');
    await button(page, 'Refund €40.00').click();
    await dialog(page).getByRole('button', { name: 'Pay out €40.00' }).waitFor();
    await open(`customer/${ada}`);
    await page.locator('[data-membership=refunded]').waitFor();
    await page.locator('[data-membership=active]').waitFor();
    await open(`month/${venueDate().slice(0, 7)}`);
    await page.getByRole('row', { name: /Memberships.*€80\.00/ }).waitFor();
    await page.getByText('Memberships paid for later months').waitFor();
    await look(page, 'month-memberships');
  },

  'staff memberships: presales are copied and set for a subscription, and somebody joins to get in': async () => {
    const { page, call, open, event, run } = await openHouse(demo, 'Opera');
    const { id: scheme } = await call('POST', '/membership-schemes', FRIENDS);
    const { id: voucher } = await call('POST', '/vouchers', { code: 'EARLY', unlocks_hidden: true });
    const presales = [{ scheme }, { voucher }].map((who) => ({ ...who, from: '2020-01-06T09:00:00Z' }));
    for (const id of run) await call('PATCH', `/showtimes/${id}`, { on_sale_from: GENERAL_SALE, presales });
    await call('DELETE', `/vouchers/${voucher}`);
    await open(`dates/${event}`);
    await button(page, 'Copy performances').click();
    await page.getByLabel('Days later').fill('7');
    await button(page, /^Add 2/).click();
    await page.locator('[data-presale]').getByText('13 Jan').nth(1).waitFor();
    assert.equal(await page.locator('[data-presale]').count(), 6, 'the copies have none for the deleted code');

    await open(`memberships/${scheme}`);
    await page.getByLabel('Discount on tickets').selectOption('amount');
    await page.getByLabel('Off each ticket').fill('3');
    await page.getByLabel(/^VAT rate/).fill('0');
    await button(page, 'Save').click();
    await page.locator('[data-scheme]').getByText('€3 off').waitFor();

    await open(`desk/${run[0]}`);
    await page.locator('[data-add-lines]').click();
    await page.getByLabel('Join', { exact: true }).check();
    await button(page, 'Add for €40.00').click();
    await page.locator('[data-in-presale]').waitFor();
    await page.locator('[data-cell]').first().focus();
    await hold(page, 1);
    await pick(page, 'Ada');
    // One ticket at 10 less 3, and the membership at 40.
    await shows(total(page), '€47.00');
    await sell(page);

    await pick(page, 'Ada');
    await page.locator('[data-cell]').first().focus();
    await hold(page, 1);
    await button(page, 'Remove: Customer').click();
    await page.locator('[data-refused]').getByText('Sell before sales open').waitFor();
    await look(page, 'desk-presale-lost');
    await page.locator('.override input').check();
    await shows(total(page), '€10.00');
    await button(page, /^Start/).click();

    const prices = [{ tier: 'all', price: { amount: 1_800, currency: 'EUR' } }];
    const { id } = await call('POST', '/packages', {
      pass: false,
      name: 'Pair',
      showtimes: run,
      prices,
      on_sale_from: GENERAL_SALE,
    });
    await call('PATCH', `/packages/${id}`, { state: 'on_sale' });
    await open(`subscriptions/${id}`);
    await button(page, 'Add a presale').click();
    await page.getByLabel('Who can buy early').selectOption({ label: 'Members: Friends' });
    await page.locator('[data-presales]').getByLabel('From').fill('2020-02-03T10:00');
    await look(page, 'subscription-presales');
    await button(page, /^Save/).click();
    await page.locator('[data-presale]').getByText('3 Feb').waitFor();
    await open(`desk/${id}`);
    await pick(page, 'Ada');
    await page.locator('[data-in-presale]').waitFor();
    await page.locator('[data-cell]').first().focus();
    await hold(page, 1);
    await shows(total(page), '€18.00');
  },

  'staff memberships: a list of members is previewed and imported': async () => {
    const { page, call, open } = await openHouse(demo, 'Recital');
    const { id } = await call('POST', '/membership-schemes', FRIENDS);
    const soon = new Date(Date.now() + 10 * 86_400_000).toISOString().slice(0, 10);
    const lines = [
      'Name;E-Mail;Mitgliedsnummer;Gültig bis',
      'Ada Byron;ada@example.org;101;31.12.2098',
      `Bo Li;bo@example.org;102;${soon}`,
      'Cy Dahl;cy@example.org;101;31/12/2098',
      'Di Eck;di@example.org;104;soon',
      'Will King;ada@example.org;105;31.12.2098',
    ];
    await open(`memberships/${id}?view=import`);
    const file = { name: 'friends.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
    await page.locator('[type=file]').setInputFiles(file);
    await button(page, 'Check 5 lines').click();
    await shows(page.locator('[data-count]'), '3', '0', '0', '2');
    await page.getByText('Line 6: Shares an e-mail address with somebody else').waitFor();
    await page.getByText('Another member has this number.').waitFor();
    await look(page, 'members-import');
    await button(page, 'Import 3 members').click();
    await page.getByRole('link', { name: 'Show the members' }).click();
    await shows(page.locator('[data-customer] [data-member]'), 'Friends', 'Friends', 'Friends');
    await page
      .locator('[data-last-day]', { hasText: /Last day: .*\d{4}/ })
      .first()
      .waitFor();
    await page.getByRole('link', { name: 'Members lapsing within 30 days' }).click();
    await shows(page.locator('[data-customer] a'), 'Bo Li');
    await button(page, /^Filter/).click();
    await page.getByLabel('Member of').waitFor();
    await look(page, 'customers-members');
  },
});
