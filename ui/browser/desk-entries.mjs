// What a clerk enters at the desk reaches the right record, is not lost, and stays in sight.
import assert from 'node:assert/strict';
import { button, clean, clerk, focused, hold, look, shows } from './clerk.mjs';
import { until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { DESK, PHONE } from './visitor.mjs';

const LAPTOP = { ...DESK, viewport: { width: 1366, height: 768 } };
const euros = (amount) => ({ amount: amount * 100, currency: 'EUR' });

const field = (within, name) => within.getByRole(name === 'Name' ? 'combobox' : 'textbox', { name });
const agree = (within, channel) => within.locator(`[data-consent=${channel}]`).getByLabel('Yes').check();
const held = async ({ call, showtime }) =>
  (await call('GET', `/showtimes/${showtime}/availability?consistency=linearizable`)).places.held;

async function created(page, path, act) {
  const [response] = await Promise.all([page.waitForResponse((one) => one.url().endsWith(path) && one.ok()), act()]);
  return response.json();
}

/** Waits until all of these are on the screen at once, with nothing in front of them. */
async function inSight(page, what, ...selectors) {
  const isHidden = (element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const isAt = (x, y) => element.contains(document.elementFromPoint(x, y));
    return !isAt(left + 4, top + 3) || !isAt(right - 4, bottom - 3);
  };
  try {
    for (const selector of selectors)
      await until(`${what}: ${selector} is in sight`, async () => !(await page.locator(selector).evaluate(isHidden)));
    for (const selector of selectors) assert.ok(!(await page.locator(selector).evaluate(isHidden)), selector);
  } finally {
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${what}.png` });
  }
}

export const deskEntries = (demo) => ({
  'desk: another name under a known address is asked about, and its owner’s record stays as it is': async () => {
    const house = await smallHouse(demo, 'Long Acre');
    const email = `lang.${house.showtime.toLowerCase()}@example.org`;
    const { customer: peter } = await house.sell(['adult'], 'cash', { name: 'Peter Lang', email });
    const record = async (id) => {
      const { name, phone, consents } = await house.call('GET', `/customers/${id}?consistency=linearizable`);
      return [name, phone, ...consents.map(({ channel, state }) => `${channel} ${state}`)].join();
    };
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, await house.member('box_office'));
    const dialog = page.getByRole('dialog');
    async function enter(key, within, name, phone) {
      await hold(page, 1);
      await page.keyboard.press(key);
      await field(within, 'Name').fill(name);
      await field(within, 'Phone').fill(phone);
      await field(within, 'E-mail').fill(email);
      await agree(within, 'sms');
      if (key === 'n') await inSight(page, 'details', '.got strong', '[data-held]');
      await page.keyboard.press('Enter');
      await focused(page, '[data-who]');
    }

    await enter('n', page, 'Rita Lang', '0172 4444444');
    const sell = button(page, 'Add Rita Lang to the household and sell');
    const { customer: rita } = await created(page, '/orders', () => sell.click());
    await until('Rita has her answer', async () => (await record(rita)) === 'Rita Lang,0172 4444444,sms granted');

    await enter('r', dialog, 'Jo Lang', '0172 5555555');
    await look(page, 'reserve-who');
    const reserve = button(dialog, 'Add Jo Lang to the household and reserve');
    const { customer: jo } = await created(page, '/reservations', () => reserve.click());
    await until('Jo has her answer', async () => (await record(jo)) === 'Jo Lang,0172 5555555,sms granted');

    // Whoever books for Peter does not give him their number.
    await enter('r', dialog, 'Ann Other', '0172 6666666');
    await button(dialog, 'Choose Peter Lang').click();
    await shows(dialog.locator('[data-chosen] a'), 'Peter Lang');
    const { customer, phone } = await created(page, '/reservations', () => page.keyboard.press('Enter'));
    assert.equal(phone, '0172 6666666');
    assert.deepEqual([customer, await record(peter), page.complaints], [peter, 'Peter Lang,', []]);

    // Without a name, nothing says that the number and the yes are Peter's.
    await enter('n', page, '', '0172 7777777');
    await page.getByText('enter that person’s name').waitFor();
    await field(page, 'Name').fill('Eva Lang');
    await page.keyboard.press('Tab');
    const add = button(page, 'Add Eva Lang to the household and sell');
    const { customer: eva } = await created(page, '/orders', () => add.click());
    await until('Eva has her answer', async () => (await record(eva)) === 'Eva Lang,0172 7777777,sms granted');
    assert.equal(await record(peter), 'Peter Lang,');

    // Peter's own number and answers outlast picking his name.
    await hold(page, 1);
    await page.keyboard.press('n');
    await field(page, 'Phone').fill('0172 8888888');
    await field(page, 'E-mail').fill(email);
    for (const channel of ['email', 'phone', 'sms']) await agree(page, channel);
    await field(page, 'Name').fill('Peter');
    await page.getByRole('option', { name: 'Peter Lang' }).click();
    await page.getByText('This number will be added to their record.').waitFor();
    await focused(page, '[role=combobox]');
    await created(page, '/orders', () => page.keyboard.press('Enter'));
    const complete = 'Peter Lang,0172 8888888,email granted,phone granted,sms granted';
    await until('Peter has his answers', async () => (await record(peter)) === complete);
    assert.deepEqual(page.complaints, []);
  },

  'desk: keys do what their labels say, and Escape asks before anything typed is lost': async () => {
    const house = await smallHouse(demo, 'Key Street');
    await house.call('POST', '/customers', { name: 'Helga Stein', emails: ['helga@example.org'] });
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, house.owner);
    const dialog = page.getByRole('dialog');
    const cashKey = button(page, 'Cash').locator('kbd');
    await hold(page, 1);
    await page.keyboard.press('k');
    await focused(page, '.tenders .field input');
    assert.ok(await cashKey.isVisible());
    await page.keyboard.press('c');
    await focused(page, '.given input');
    await page.keyboard.press('Enter');
    await shows(page.locator('[data-ways]'), 'Cash');

    await hold(page, 1);
    await page.keyboard.press('k');
    await focused(page, '.tenders .field input');
    await page.keyboard.type('47c');
    await cashKey.waitFor({ state: 'hidden' });
    assert.equal(await page.locator('input:focus').inputValue(), '47c');
    await page.keyboard.press('Enter');
    await shows(page.locator('[data-ways]'), 'Card');

    await hold(page, 2);
    await page.keyboard.press('n');
    await field(page, 'Phone').press('Escape');
    await button(dialog, 'Go back').click();
    await focused(page, '[type=tel]');
    await page.keyboard.type('0664 123456');
    await field(page, 'Name').fill('hel');
    await page.getByRole('option', { name: 'Helga Stein' }).click();
    await focused(page, '.given input');
    assert.equal(await field(page, 'Phone').inputValue(), '0664 123456');
    await page.keyboard.press('Escape');
    await dialog.getByRole('heading', { name: 'Start again?' }).waitFor();
    await clean(page);
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    assert.equal(await held(house), 2);
    await button(page, 'Start again').click();
    await button(dialog, 'Start again').click();

    await hold(page, 3);
    await page.keyboard.type('200');
    await page.keyboard.press('Escape');
    await until('a sale with only numbers goes at once', async () => (await held(house)) === 0);
  },

  'desk: seats are held while the clerk types, and what was typed outlasts them': async () => {
    const house = await smallHouse(demo, 'Slow Lane');
    await house.call('PATCH', `/showtimes/${house.showtime}`, { hold_ttl_seconds: 30, max_extensions: 0 });
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, await house.member('box_office'));
    const dialog = page.getByRole('dialog');
    await hold(page, 2);
    const seats = await page.locator('.got strong').textContent();
    await page.keyboard.press('r');
    await field(dialog, 'Name').fill('Hazel School');
    await field(dialog, 'Phone').fill('07700 900123');
    await dialog.getByLabel('Minutes').last().fill('45');
    await created(page, '/extend', () => field(dialog, 'Note').fill('Comes by coach'));
    await page.locator('[data-held]').getByText(/0:2\d/).waitFor();
    assert.equal(await page.locator('input:focus').inputValue(), 'Comes by coach');

    // Nobody is at the desk any more.
    await page.locator('[data-refused=hold-expired]').waitFor({ timeout: 45_000 });
    await until('the seats are free', async () => (await held(house)) === 0);
    await button(page, 'Reserve').click();
    const kept = await created(page, '/reservations', () => button(dialog, 'Reserve 2 tickets').click());
    assert.deepEqual(
      [kept.name, kept.phone, kept.note, kept.minutes_before],
      ['Hazel School', '07700 900123', 'Comes by coach', 45],
    );
    await button(page, /^Hazel School/).click();
    await shows(page.locator('.got strong'), seats);
    assert.deepEqual(page.complaints, []);
  },

  'desk: details typed for a membership outlast picking the name, and reach the record': async () => {
    const { call, member } = await smallHouse(demo, 'Friends Yard');
    await call('POST', '/membership-schemes', { name: 'Friends', price: euros(40), vat_rate: 0 });
    const { id } = await call('POST', '/customers', { name: 'Helga Stein' });
    const page = await clerk(demo, '/admin/desk', await member('box_office'));
    await button(page, 'Sell a membership').click();
    await page.getByLabel('Join', { exact: true }).check();
    await field(page, 'E-mail').fill('helga@example.org');
    await field(page, 'Phone').fill('0664 123456');
    await field(page, 'Name').fill('hel');
    await page.getByRole('option', { name: 'Helga Stein' }).click();
    await shows(page.locator('[data-chosen] a'), 'Helga Stein');
    assert.equal(await field(page, 'Phone').inputValue(), '0664 123456');
    const { buyer } = await created(page, '/orders', () => button(page, 'Sell for €40.00').click());
    const { emails, phone } = await call('GET', `/customers/${id}?consistency=linearizable`);
    assert.deepEqual([buyer.email, emails, phone], ['helga@example.org', ['helga@example.org'], '0664 123456']);
    assert.deepEqual(page.complaints, []);
  },

  'desk: seats are held while the clerk looks for another performance': async () => {
    const house = await smallHouse(demo, 'List Lane');
    await house.call('PATCH', `/showtimes/${house.showtime}`, { hold_ttl_seconds: 30, max_extensions: 0 });
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, await house.member('box_office'));
    await hold(page, 2);
    await button(page, 'Add a performance').click();
    await page.getByRole('searchbox').fill('House');
    await page.getByText(/0:1\d/).waitFor();
    await page.getByText(/0:2\d/).waitFor();
    assert.deepEqual([await held(house), page.complaints], [2, []]);
  },

  'desk: the estimate for changed tickets leaves out waived fees': async () => {
    const { call, showtime, owner, addPerformance } = await smallHouse(demo, 'Waiver Walk');
    const fees = [
      { name: 'System', amount: euros(1), per: 'ticket' },
      { name: 'Handling', amount: euros(2), per: 'order' },
    ];
    await call('PATCH', `/showtimes/${showtime}`, { fees });
    const later = await addPerformance({ starts_at: '2099-02-01T19:00:00Z', fees });
    const page = await clerk(demo, `/admin/desk/${showtime}`, owner);
    const total = page.locator('[data-total]');
    async function expectTotal(quantity, amount, estimate = amount) {
      await page.locator('[data-cell]').first().fill(quantity);
      await shows(total, estimate);
      await page.keyboard.press('Enter');
      await focused(page, '.given input');
      await shows(total, amount);
    }
    await hold(page, 1);
    await page.getByText('Free places and waived fees').click();
    await page.locator('.pay details').getByRole('checkbox').check();
    await expectTotal('2', '€90.00');
    await page.locator('.pay details').getByRole('spinbutton').fill('1');
    await expectTotal('4', '€135.00');
    await page.locator('.pay details').getByRole('spinbutton').fill('0');
    await button(page, 'Add a performance').click();
    await page.locator(`[data-date=${later}] a`).click();
    await expectTotal('1', '€225.00', '…');
  },

  'desk: added tickets are held while the clerk types, and go back the way that they were paid': async () => {
    const house = await smallHouse(demo, 'Late Row');
    const order = await house.sell(['adult', 'adult'], 'card');
    await house.call('PATCH', `/showtimes/${house.showtime}`, { hold_ttl_seconds: 30, max_extensions: 0 });
    const page = await clerk(demo, `/admin/order/${order.id}`, await house.member('box_office'));
    const dialog = page.getByRole('dialog', { name: 'Add tickets' });
    const question = page.getByRole('dialog', { name: 'Discard this change?' });
    const take = button(dialog, 'Take €45.00 and add');
    async function open() {
      await button(page, 'Add tickets…').click();
      await take.waitFor();
    }
    await open();
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await open();
    await dialog.locator('.given input').fill('50');
    await page.keyboard.press('Escape');
    await button(question, 'Discard').click();
    await until('the discarded seat is free', async () => (await held(house)) === 0);

    await page.setViewportSize({ width: 390, height: 844 });
    await open();
    await shows(dialog.locator('[data-way]'), 'Payment method: Cash');
    await inSight(page, 'add-phone', '[data-way]', 'dialog .main');
    await page.setViewportSize(DESK.viewport);
    const extended = page.waitForResponse((one) => one.url().endsWith('/extend') && one.ok(), { timeout: 30_000 });
    await dialog.locator('.given input').fill('50');
    for (let round = 0; round < 3; round++) {
      await page.keyboard.press('Escape');
      await question.waitFor();
      await page.keyboard.press('Escape');
      await question.waitFor({ state: 'detached' });
      await focused(page, '.given input');
    }
    await Promise.all([1, 2, 3].map(() => page.keyboard.press('Escape')));
    await button(question, 'Go back').click();
    await dialog.getByText(/0:1\d/).waitFor({ timeout: 20_000 });
    await extended;
    await dialog.getByText(/0:2\d/).waitFor();
    await take.click();
    await page.getByText('Give €5.00 in change').waitFor();

    const { exchanges } = await house.call('GET', `/orders/${order.id}?consistency=linearizable`);
    await house.call('POST', `/orders/${order.id}/refunds`, { tickets: exchanges[0].new_tickets });
    await page.reload();
    await button(page, /^Pay out/).click();
    await shows(page.locator('dialog .ways [aria-pressed=true]'), 'Cash');
    assert.deepEqual(page.complaints, []);
  },

  'desk: the fullest sale fits a laptop in German, and follows changes to its reservation': async () => {
    const house = await smallHouse(demo, 'Full House');
    const { call, showtime } = house;
    const fees = [
      { name: 'Systemgebühr', amount: euros(1), per: 'ticket' },
      { name: 'Bearbeitung', amount: euros(2), per: 'order' },
    ];
    // So close to the start, there is a second button, which also lets people in.
    const starts_at = new Date(Date.now() + 100 * 60_000).toISOString();
    await call('PATCH', `/showtimes/${showtime}`, { fees, starts_at, max_places_per_order: 6 });
    await call('POST', '/funds', { name: 'Neues Dach' });
    const name = 'Prof. Dr. Annemarie-Charlotte von Hohenlohe-Waldenburg-Schillingsfürst';
    const contact = { name, phone: '0172 4444444' };
    const email = 'annemarie@example.org';
    const customer = await call('POST', '/customers', { ...contact, emails: [email], access_needs: 'Hörschleife' });
    const places = ['adult', 'adult', 'adult', 'child'].map((ticket_type, n) => ({ id: `r0s${n}`, ticket_type }));
    const { id } = await call('POST', `/showtimes/${showtime}/holds`, { places });
    const note = 'Kommt mit dem späten Zug und holt die Tickets erst kurz vor Beginn ab. Bitte einen Platz am Gang.';
    const waiver = { free_places: 1, fees: false, reason: 'Begleitung' };
    await call('POST', '/reservations', { hold: id, ...contact, email, customer: customer.id, note, waiver });
    const page = await clerk(demo, `/admin/desk/${showtime}`, house.owner, LAPTOP);
    await page.evaluate(() => localStorage.setItem('usher.language', 'de'));
    await page.reload();
    const total = page.locator('[data-total]');
    const payment = ['[data-total]', '.ways', '.change', '.next .main'];

    // The bar with the last sale takes some of the room.
    await hold(page, 1);
    await page.keyboard.press('Enter');
    await page.locator('[data-sold]').waitFor();
    await button(page, /^Prof/).click();
    await page.getByText('Hörschleife').waitFor();
    await total.getByText('115,00').waitFor();
    await page.locator('.given input').fill('200');
    await inSight(page, 'fullest', ...payment, '[data-access]');

    await page.locator('[type=email]').fill('anna@web');
    await inSight(page, 'fullest-address', ...payment, '[type=email]', '.got strong');
    await page.keyboard.press('Enter');
    await page.getByText('Das sieht nicht nach einer E-Mail-Adresse aus').waitFor();
    await inSight(page, 'fullest-refused', ...payment, '[data-refused]');

    await button(page, 'Angaben ändern').click();
    await inSight(page, 'fullest-reserve', 'dialog .main');
    await page.locator('dialog .main').click();
    await inSight(page, 'fullest-reserve-refused', 'dialog .main', 'dialog [data-refused]');
    await page.locator('dialog [type=email]').fill(email);
    await page.keyboard.press('Escape');

    await call('PATCH', `/holds/${id}`, { places: places.slice(0, 3) });
    await page.locator('.next .main').click();
    await total.getByText('94,00').waitFor();
    await inSight(page, 'fullest-changed', ...payment, '[data-refused]');

    await page.locator('[data-cell]').first().fill('8');
    await total.getByText('324,00').waitFor();
    await page.keyboard.press('Enter');
    await page.locator('[data-refused]').getByText('Als Gruppenbuchung verkaufen').waitFor();
    await inSight(page, 'fullest-tick', '[data-override=group]', '[data-refused]', '.next .main');
    await page.getByLabel('Als Gruppenbuchung verkaufen').check();
    await page.locator('.next .main').click();
    await focused(page, '.given input');
    await total.getByText('324,00').waitFor();
    await inSight(page, 'fullest-saved', ...payment);
    await clean(page);
    await page.setViewportSize(PHONE.viewport);
    assert.equal(await page.locator('.desk .number:visible').count(), 0, 'a phone has the steps in another order');
  },

  'desk: once a house uses tills, cash waits for the clerk’s own, and the sale waits too': async () => {
    const house = await smallHouse(demo, 'Drawer Court');
    const openTill = async (page, desk) => {
      const data = { desk, currency: 'EUR', float: 0 };
      const opened = await page.request.post(`${demo.url}/api/v1/tills`, { headers: { origin: demo.url }, data });
      assert.ok(opened.ok(), await opened.text());
    };
    const owner = await clerk(demo, '/admin/desk', house.owner);
    await openTill(owner, 'Foyer');
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, await house.member('box_office'));
    const notice = page.locator('[data-till-required]');
    const { id } = await house.sell(['adult'], 'card');
    await page.goto(`${demo.url}/admin/order/${id}`);
    await button(page, 'Add tickets…').click();
    await notice.waitFor();
    assert.equal(await page.locator('dialog [data-till]').count(), 0, 'one notice is enough');
    await button(page, 'Go back').click();

    await page.goto(`${demo.url}/admin/desk/${house.showtime}`);
    await hold(page, 2);
    await notice.waitFor();
    assert.equal(await page.locator('[data-no-till]').count(), 0);
    await look(page, 'desk-till-required');
    await button(page, 'Card').click();
    await notice.waitFor({ state: 'detached' });
    await button(page, 'Cash').click();

    const [tab] = await Promise.all([page.context().waitForEvent('page'), notice.getByRole('link').click()]);
    await tab.waitForURL('**/admin/till');
    await openTill(tab, 'Side door');
    await tab.close();
    await notice.waitFor({ state: 'detached' });
    await button(page, /^Sell/).click();
    await shows(page.locator('[data-ways]'), 'Cash');
    await page.getByText('2 tickets sold').waitFor();

    await owner.goto(`${demo.url}/admin/staff`);
    await button(owner, 'Remove Robin Ash').click();
    await shows(owner.getByRole('dialog').getByRole('link'), 'Side door');

    // A sale that no till has counted becomes cash the way that the refusal says.
    const dialog = page.getByRole('dialog');
    const mistaken = await house.sell(['adult'], 'card', { name: 'Juno Hazel' });
    await page.goto(`${demo.url}/admin/order/${mistaken.id}`);
    await button(page, 'Correct…').click();
    await dialog.getByLabel('Reason').fill('Wrong key');
    await button(dialog, 'Change payment method').click();
    await dialog.getByText('Change it to “Invoice”, then choose “Record a payment”').waitFor();
    await button(dialog, /^Invoice/).click();
    await button(dialog, 'Change payment method').click();
    await button(page, 'Record a payment').click();
    await button(dialog, /^Cash/).click();
    await created(page, '/payments', () => button(dialog, 'Record €45.00').click());
    await page.goto(`${demo.url}/admin/till`);
    await shows(page.locator('[data-figure]').last(), '€135.00');
  },
});
