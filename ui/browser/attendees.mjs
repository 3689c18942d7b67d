// The people who come: their names from the basket to the door, the guest list, passes at the desk, and the crew's list.
import assert from 'node:assert/strict';
import { button, clerk, downloaded, look, shows } from './clerk.mjs';
import { api, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews } from './views.mjs';
import { addToBasket, DESK, fillIn, pay, PHONE, setParty, state, visitor } from './visitor.mjs';

const euros = (amount) => ({ amount: amount * 100, currency: 'EUR' });

/** A standing room for 30 that asks each ticket's name and diet. The first of its nights starts in an hour. */
async function club(demo, ticket_types, nights = 1) {
  const { house, owner } = await newHouse(demo, `Club ${Date.now()}`);
  const call = (method, path, body) => api(house, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Cellar', ...address });
  const questions = [
    { id: 'name', text: 'Name on the ticket', kind: 'name', required: true },
    { id: 'diet', text: 'Diet', per: 'ticket' },
  ];
  const { id: event } = await call('POST', '/events', { title: 'Low End', questions });
  const price_tiers = [{ id: 'floor', name: 'Floor', categories: ['Floor'], ticket_types }];
  const start = (night) => new Date(Date.now() + (1 + 48 * night) * 3_600_000);
  const local = (at) => at.toLocaleString('sv-SE', { timeZone: address.zone }).replace(' ', 'T').slice(0, 16);
  const { showtimes } = await call('POST', `/events/${event}/showtimes/series`, {
    showtime: { venue: venue.id, areas: [{ name: 'Floor', capacity: 30 }], price_tiers, state: 'on_sale' },
    extra: Array.from({ length: nights }, (_, night) => local(start(night))),
  });
  await call('PATCH', `/events/${event}`, { state: 'published' });
  const dates = showtimes.map(({ id }) => id);
  async function sell(name, more = {}) {
    const { areas } = await call('GET', `/showtimes/${dates[0]}/availability`);
    const hold = await call('POST', `/showtimes/${dates[0]}/holds`, { areas: [{ area: areas[0].id, quantity: 1 }] });
    const payment = { method: 'box_office', kind: 'cash' };
    const order = await call('POST', '/orders', { holds: [hold.id], buyer: { name }, payment, ...more });
    return call('GET', `/tickets/${order.tickets[0].id}`);
  }
  return { owner, call, event, dates, sell };
}
const ADULT = { id: 'adult', name: 'Adult', price: euros(15) };
const said = (page, text) => page.locator('.verdict', { hasText: text }).waitFor();
async function scan(page, code, verdict) {
  await page.getByLabel('Code or ticket number').fill(code);
  await page.keyboard.press('Enter');
  await said(page, verdict);
}
async function undo(page, control) {
  await control.click();
  await button(page.getByRole('dialog'), 'Undo admission').click();
}
const hasNoWord = async (page, words) => assert.doesNotMatch(await page.locator('main').innerText(), words);

export const attendees = (demo) => ({
  'attendees: a club night, from a phone’s basket to the crew’s list': async () => {
    const { owner, event, dates } = await club(demo, [ADULT]);
    const phone = await visitor(PHONE);
    await phone.goto(`${demo.url}/s/${dates[0]}`);
    await setParty(phone, 2);
    await addToBasket(phone);
    await fillIn(phone, 'Ada Buyer');
    await phone.getByLabel('Name on the ticket').first().fill('Émile Özer');
    await phone.getByLabel('Name on the ticket').last().fill('Zoe Abot');
    await phone.getByLabel('Diet').first().fill('Vegan');
    await button(phone, /^Pay/).click();
    await pay(phone);
    await state(phone, 'paid');

    const office = await clerk(demo, `/admin/house/${dates[0]}`, owner);
    await button(office, 'Add guests').click();
    await office.getByLabel('Guests, one on each line').fill('Cy Young +1\nDee Marsh\ncy young\nBig Band, 40\n17');
    const preview = office.locator('[data-preview] td:last-child');
    await shows(preview, 'Floor', 'Floor', 'Already on the list', 'Not enough room', 'Check the name and number');
    await look(office, 'guests-preview');
    await button(office, 'Add 2 guests').click();
    await office.getByText('These lines weren’t added.').waitFor();
    assert.equal(await office.getByLabel('Guests, one on each line').inputValue(), 'Big Band, 40\n17');
    await office.keyboard.press('Escape');
    await shows(office.locator('aside li a'), 'Dee Marsh', 'Cy Young');
    await hasNoWord(office, /seat/i);

    await office.keyboard.press('Control+k');
    await office.getByRole('combobox').fill('abot');
    await office.getByRole('option', { name: /Ada Buyer.*Zoe Abot/ }).click();
    await office.getByText('Names and answers').click();
    await office.getByLabel('Name on the ticket').last().fill('Zoe Abbott');
    await button(office.locator('details', { hasText: 'Names and answers' }), 'Save').click();
    await shows(office.locator('[data-holder]'), 'Émile Özer', 'Zoe Abbott');
    await hasNoWord(office, /seat/i);

    const door = await clerk(demo, `/admin/door/${dates[0]}`, owner, PHONE);
    const find = door.getByLabel('Find by name or booking reference');
    await find.fill('ada buyer');
    await shows(door.locator('[data-found] strong'), 'Zoe Abbott · Adult', 'Émile Özer · Adult');
    await button(door, 'Let in').last().click();
    await said(door, /Come in.*Émile Özer/s);
    await find.fill('marsh');
    await button(door, 'Let in').click();
    await said(door, /Come in.*Dee Marsh/s);
    await checkAllViews(door, 'door-names');
    await door.getByRole('link', { name: 'Sell and let in' }).click();
    await door.locator('[data-cell]').fill('1');
    await button(door, /^Continue/).click();
    await door.getByText('Names and answers').click();
    await door.getByLabel('Name on the ticket').fill('Walt Kin');
    await hasNoWord(door, /seat/i);
    await checkAllViews(door, 'desk-let-in');
    await button(door, /^Sell and let in/).click();
    await door.getByText('1 let in').waitFor();
    await checkAllViews(door, 'desk-let-in-done');
    await door.getByRole('link', { name: 'Back to the door' }).click();
    await door.getByText('3 of 6 arrived').waitFor();

    await undo(office, await office.reload().then(() => button(office, /^Undo admission: /)));
    await office.getByText('Admission undone').waitFor();
    await office.goto(`${demo.url}/admin/event/${event}`);
    await office.getByRole('link', { name: 'Attendees' }).click();
    await office.getByText('2 of 6 arrived').waitFor();
    const names = office.locator('[data-attendees] tbody a');
    await shows(names, 'Zoe Abbott', 'Walt Kin', 'Dee Marsh', 'Émile Özer', 'Cy Young', 'Cy Young');
    await checkAllViews(office, 'attendees');
    await office.getByLabel('Find a name').fill('ozer');
    await shows(office.locator('[data-attendees] tbody td:last-child'), 'Vegan');
    assert.match(await downloaded(office, button(office, 'Export (CSV)')), /Diet\r?\nÉmile Özer,.*,Vegan\s*$/);
    assert.match(await downloaded(office, button(office, 'Export (Excel)')), /^PK/);
    await office.goto(`${demo.url}/admin/orders?buyer=walt`);
    await office.getByText('Ticket for Walt Kin').waitFor();
    assert.deepEqual([office.complaints, door.complaints], [[], []]);
  },

  'door: admissions are undone, a code that is newer than the list gets in, and unnamed doors differ': async () => {
    const { owner, call, dates, sell } = await club(demo, [ADULT]);
    const [ida, bo] = [await sell('Ida Marsh'), await sell('Bo Reed')];
    const page = await clerk(demo, `/admin/door/${dates[0]}`, owner, PHONE);
    const other = await clerk(demo, `/admin/door/${dates[0]}`, owner, PHONE);
    await page.locator('[data-list=true]').waitFor();
    await scan(page, ida.code, /Come in.*Ida Marsh/s);
    await undo(page, button(page, 'Undo admission'));
    await said(page, /Admission undone.*Ida Marsh/s);
    await page.getByText('0 of 2 arrived').waitFor();
    await scan(page, ida.code, 'Come in');

    await page.context().setOffline(true);
    await undo(page, button(page, 'Undo admission'));
    await page.getByText('Undo it when the connection is back.').waitFor();
    await page.keyboard.press('Escape');
    const late = await sell('Lou Late');
    await scan(page, late.code, 'Genuine, but newer than the list');
    await look(page, 'door-newer');
    await button(page, 'Let in anyway').click();
    await said(page, 'Come in');
    await scan(page, late.code, 'Already used');
    await scan(page, bo.code, /Come in.*Bo Reed/s);
    await page.getByLabel('Find by name').fill('reed');
    await undo(page, button(page.locator('[data-found]'), 'Undo'));
    await page.locator('[data-waiting="1"]').waitFor();
    await look(page, 'door-undone');
    await scan(other, bo.code, 'Come in');
    await scan(page, bo.code, 'Come in');

    await page.context().setOffline(false);
    const name = await other.getByLabel('Name of this door').getAttribute('placeholder');
    await page.locator('[data-conflicts="1"]', { hasText: name }).waitFor();
    await page.getByText('3 of 3 arrived').waitFor();
    const { tickets } = await call('POST', `/orders/${ida.order}/reissue`, { tickets: [ida.id] });
    await scan(other, ida.number, 'Replaced');
    assert.notEqual(tickets[0].number, ida.number);
  },

  'door: sound and camera come back after the screen was locked': async () => {
    const { owner, dates, sell } = await club(demo, [ADULT]);
    const { code } = await sell('Ida Marsh');
    const page = await clerk(demo, `/admin/door/${dates[0]}`, owner, PHONE);
    await page.addInitScript(() => {
      Object.assign(navigator, { audioSession: { type: 'auto' } });
      window.AudioContext = class extends AudioContext {
        constructor() {
          window.audio = super();
        }
      };
      window.BarcodeDetector = class {
        static getSupportedFormats = async () => ['qr_code'];
        detect = async () => (window.code ? [{ rawValue: window.code }] : []);
      };
      window.streams = [];
      navigator.mediaDevices.getUserMedia = async () => {
        const canvas = document.createElement('canvas');
        setInterval(() => canvas.getContext('2d').fillRect(0, 0, 9, 9), 100);
        return window.streams[window.streams.push(canvas.captureStream()) - 1];
      };
    });
    await page.reload();
    await button(page, 'Scan with the camera').click();
    const plays = () => page.waitForFunction(() => document.querySelector('video')?.paused === false);
    await plays();
    await page.evaluate(() => document.querySelector('video').pause());
    await plays();
    await page.evaluate(() => Object.defineProperty(window.streams[0].getTracks()[0], 'muted', { value: true }));
    await page.waitForFunction(() => window.streams.length === 2 && !window.streams[0].active);
    await page.evaluate((text) => window.audio.suspend().then(() => (window.code = text)), code);
    await said(page, 'Come in');
    await page.waitForFunction(() => window.audio.state === 'running' && navigator.audioSession.type === 'playback');
  },

  'desk: a festival’s price steps, pass, camping and visit card': async () => {
    const early_prices = [{ tickets: 2, price: euros(10) }];
    const types = [
      { ...ADULT, early_prices },
      { id: 'gate', name: 'On the gate', price: euros(20), desk_only: true },
    ];
    const { owner, call, event, dates } = await club(demo, types, 2);
    const prices = ['adult', 'gate'].map((ticket_type, n) => ({ tier: 'floor', ticket_type, price: euros(25 + n) }));
    await call('POST', '/packages', { name: 'Weekend', showtimes: dates, prices, state: 'on_sale' });
    await call('POST', '/extras', {
      name: 'Camping',
      price: euros(7),
      vat_rate: 700,
      events: [event],
      whole_event: true,
    });
    const page = await clerk(demo, `/admin/desk/${dates[0]}`, owner, DESK);
    const total = (amount) => shows(page.locator('[data-total]'), amount);
    await page.getByText('2 at this price').waitFor();
    await page.getByLabel('Floor, Adult, €10').fill('3');
    await page.getByLabel('Floor, On the gate, €20').fill('1');
    await total('€55.00');
    await page.keyboard.press('Enter');
    await page.getByLabel('Name on the ticket').nth(2).fill('Third Adult');
    await page.getByLabel('Name on the ticket').nth(3).fill('Gate Crasher');
    await page.locator('.bill', { hasText: /2 × Floor, Adult\s*€20.00/ }).waitFor();
    await total('€55.00');
    await look(page, 'desk-steps');
    await button(page, /^Sell (and print )?4 tickets/).click();
    await page.getByLabel('Floor, Adult, €15').waitFor();

    await page.getByRole('link', { name: 'Weekend' }).click();
    await page.getByLabel('Floor, On the gate, €26').fill('1');
    await page.getByLabel('Floor, Adult, €25').fill('1');
    await page.keyboard.press('Enter');
    await button(page, /^Extras/).click();
    await page
      .getByRole('dialog')
      .getByRole('textbox', { name: /Camping/ })
      .fill('1');
    await page.keyboard.press('Enter');
    await total('€58.00');
    await shows(page.locator('[data-answers] h3'), 'Weekend · Floor · Adult', 'Weekend · Floor · On the gate');
    await page.getByLabel('Name on the ticket').first().fill('Pia Pass');
    await page.getByLabel('Name on the ticket').last().fill('Quinn Quay');
    await page.getByRole('combobox', { name: 'Name', exact: true }).fill('Pia Pass');
    await button(page, /^Sell 2 passes/).waitFor();
    await hasNoWord(page, /season|subscri|seat/i);
    await look(page, 'desk-pass');
    await button(page, 'Sell and let in').click();
    await page.locator('[data-sold]', { hasText: /2 passes.*2 let in/s }).waitFor();
    const [passes] = (await call('GET', '/orders?sort=newest')).items;

    await page.goto(`${demo.url}/admin/door/${dates[1]}`);
    await page.locator('[data-list=true]').waitFor();
    const [pia, quinn] = passes.tickets.filter(({ showtime }) => showtime === dates[1]);
    await scan(page, pia.number, /Come in\s*Weekend\s*Adult.*Pia Pass/s);
    await page.context().setOffline(true);
    await scan(page, quinn.number, /Come in\s*Weekend\s*On the gate.*Quinn Quay/s);
    await page.context().setOffline(false);

    const card = {
      name: 'Five nights',
      price: euros(50),
      vat_rate: 700,
      tickets_in_all: 5,
      discount: { basis_points: 10_000 },
    };
    const scheme = await call('POST', '/membership-schemes', card);
    const customer = await call('POST', '/customers', { name: 'Vi Sitor' });
    await call('POST', '/memberships', { scheme: scheme.id, customer: customer.id });
    await page.goto(`${demo.url}/admin/desk/${dates[1]}?customer=${customer.id}`);
    await page.getByText('Five nights: 5 visits left').waitFor();
    await page.getByLabel(/^Floor, Adult/).fill('1');
    await total('€0.00');
    await page.keyboard.press('Enter');
    await button(page, /^Sell (and print )?1 ticket/).click();
    await until('it is sold', async () => (await call('GET', `/attendees?showtime=${dates[1]}`)).total === 3);
    await page.goto(`${demo.url}/admin/customer/${customer.id}`);
    await page.getByText('Five nights: 4 visits left').waitFor();
    await page.goto(`${demo.url}/admin/attendees/${dates[0]}`);
    for (const row of [
      /Third Adult Floor, Adult/,
      /Gate Crasher Floor, On the gate/,
      /Pia Pass Weekend.*1 × Camping/,
    ]) {
      await page.getByRole('row', { name: row }).waitFor();
    }
  },
});
