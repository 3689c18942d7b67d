// Extras and donations for staff: setting them up, selling them at the desk, handing them out and refunding them.
import assert from 'node:assert/strict';
import { button, clerk, focused, hold, look, nav, openSetting, printed, shows } from './clerk.mjs';
import { api, until } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { DESK, PHONE } from './visitor.mjs';

const dialog = (page) => page.getByRole('dialog');
const closed = (page) => dialog(page).waitFor({ state: 'detached' });

/** A house with an open till of €50 and one performance, whose tickets cost €10. */
async function openHouse(demo, title) {
  const { house, owner } = await newHouse(demo, `${title} ${Date.now()}`);
  const [event, showtime] = await eventWithDates(house, title, ['2099-05-01T18:00:00Z']);
  const call = (method, path, body) =>
    api(house, method, `/api/v1${path}${method === 'GET' ? '?consistency=linearizable' : ''}`, body);
  const page = await clerk(demo, '/admin/desk', owner);
  const { id: till } = await page.evaluate(async () => {
    const body = JSON.stringify({ desk: 'Foyer', currency: 'EUR', float: 5_000 });
    const headers = { 'content-type': 'application/json' };
    return (await fetch('/api/v1/tills', { method: 'POST', headers, body })).json();
  });
  const open = (address) => page.goto(`${demo.url}/admin/${address}`);
  return { page, call, open, event, showtime, cash: async () => (await call('GET', `/tills/${till}`)).expected_cash };
}

async function setUp(page, title) {
  await openSetting(page, 'Extras');
  await page.getByRole('link', { name: 'New extra' }).click();
  await page.getByLabel('Name', { exact: true }).fill('Wine');
  await button(page, 'Save').click();
  await page.getByText('Enter a price').waitFor();
  await page.getByText('Enter a rate').waitFor();
  await page.getByLabel(/^Price/).fill('6,50');
  await page.getByLabel('VAT rate').fill('20');
  for (const name of ['red', 'sparkling']) {
    await button(page, 'Add a variant').click();
    await focused(page, '.variant input');
    await page.keyboard.type(name);
  }
  await page.getByLabel('Own price').last().fill('8');
  await page.getByLabel('Stock per performance').fill('5');
  await page.getByLabel(title).check();
  await look(page, 'extra-new');
  await button(page, 'Save').click();
  await page.locator('[data-extra=Wine]').getByText('€6.50 – €8.00').waitFor();
  await look(page, 'extras');

  await nav(page, 'Customers', 'Donations');
  await button(page, 'New fund').click();
  await page.getByLabel('Name', { exact: true }).fill('New roof');
  await page.getByLabel('Amount 1').fill('2,50');
  await look(page, 'fund-new');
  await button(dialog(page), 'Save').click();
  await page.locator('[data-donate-link]').waitFor();
  await look(page, 'funds');
}

async function payOut(page, amount) {
  await dialog(page)
    .getByRole('button', { name: `Pay out ${amount}` })
    .click();
  await closed(page);
}

export const staffExtras = (demo) => ({
  'staff extras: wine and a fund are set up, sold with tickets for cash, handed out once and refunded': async () => {
    const { page, call, open, event, showtime, cash } = await openHouse(demo, 'Open Mic');
    await setUp(page, 'Open Mic');
    await open(`event/${event}`);
    await page.locator('[data-event-extras]').getByRole('checkbox', { name: 'Wine', checked: true }).waitFor();

    await open('event/new');
    await page.getByLabel(/^Title/).fill('Matinee');
    await page.getByText('Your usual extras have been added.').waitFor();
    const eventsWithWine = async () => (await call('GET', '/extras')).items[0].events.length;
    assert.equal(await eventsWithWine(), 2);
    await look(page, 'usual-extras');
    await page.getByLabel('Wine').uncheck();
    await until('the new event has no wine', async () => (await eventsWithWine()) === 1);
    await open('event/new');
    await page.getByLabel(/^Title/).fill('Left at once');
    await page.getByRole('link', { name: 'Orders', exact: true }).click();
    await until('an event whose page was left has wine too', async () => (await eventsWithWine()) === 2);

    await open(`desk/${showtime}`);
    await hold(page, 2);
    await page.locator('[data-add-lines]').waitFor();
    await page.keyboard.press('x');
    await focused(page, 'dialog input');
    await page.keyboard.type('6');
    await dialog(page).getByText('at most 5 in all').first().waitFor();
    await page.getByLabel('Wine, red', { exact: true }).fill('2');
    await button(page, 'One more: Wine, sparkling').click();
    await button(dialog(page), '€2.50').click();
    await look(page, 'desk-choose-lines');
    await button(page, 'Add for €23.50').click();
    // Tickets 2 × 10, red wine 2 × 6.50, sparkling wine 8, donation 2.50.
    await shows(page.locator('[data-total]'), '€43.50');
    await focused(page, '.given input');
    await page.keyboard.press('i');
    await page.locator('[data-obstacle]').getByText('can’t be put on an invoice').waitFor();
    await button(page, /^Cash/).click();
    await page.locator('.given input').fill('50');
    await shows(page.locator('[data-change]'), '€6.50');
    await look(page, 'desk-lines');
    await page.locator('.given input').press('Enter');
    const id = await page.locator('[data-sold]').getAttribute('data-sold');
    // The tickets print by themselves, and the receipt could overtake them.
    await printed(page, 0);
    await button(page, 'Print receipt').click();
    assert.match((await printed(page, 1)).text, /13\.00.*New roof.*2\.50.*43\.50/s);
    assert.equal(await cash(), 5_000 + 4_350);
    await open('till');
    await page.getByText('€93.50').first().waitFor();
    await look(page, 'till-lines');

    const { tickets } = await call('GET', `/orders/${id}`);
    const verdict = (tone) => page.locator(`[data-verdict=${tone}]`);
    const scan = async ({ number }) => {
      await page.getByLabel('Code or ticket number').fill(number.toLowerCase());
      await page.keyboard.press('Enter');
    };
    const toCollect = page.locator('[data-totals] td:last-child');
    await open(`door/${showtime}`);
    await page.getByRole('link', { name: 'Front of house' }).click();
    await shows(toCollect, '2', '1');
    await open(`front-of-house/${showtime}`);
    await button(page, 'Scan for extras').click();
    await scan(tickets[0]);
    await verdict('ok').getByText('2 × Wine, red').waitFor();
    await shows(toCollect, '0', '0');
    await look(page, 'interval');
    await page.setViewportSize(PHONE.viewport);
    const lines = await page
      .locator('.verdict .type')
      .first()
      .evaluate((line) => {
        line.append(Object.assign(document.createElement('span'), { textContent: 'Programmheft' }));
        line.lastChild.before(document.createElement('br'));
        return line.lastChild.getClientRects().length;
      });
    assert.equal(lines, 1, 'a long word is not broken on a phone');
    await page.setViewportSize(DESK.viewport);
    await button(page, 'Undo').click();
    await shows(toCollect, '2', '1');
    // The heading has a time only if all lines share their minute, which is certain only after a single scan.
    await scan(tickets[0]);
    await shows(toCollect, '0', '0');
    await scan(tickets[1]);
    await verdict('no')
      .getByText(/Already handed out at \d/)
      .waitFor();
    await look(page, 'interval-again');
    await page.getByRole('searchbox').fill('wine');
    await page.getByRole('checkbox', { name: /2 × Wine, red.*Handed out at/ }).uncheck();
    await page.getByRole('searchbox').fill('');
    await shows(toCollect, '2', '0');
    await page.getByRole('checkbox', { name: '1 × Wine, sparkling' }).uncheck();
    await shows(toCollect, '2', '1');
    await page.getByRole('checkbox', { name: '1 × Wine, sparkling' }).check();
    await shows(toCollect, '2', '0');
    const { code } = await call('GET', `/tickets/${tickets[0].id}`);
    await page.evaluate((rawValue) => {
      window.BarcodeDetector = class {
        static getSupportedFormats = async () => ['qr_code'];
        detect = async () => [{ rawValue }];
      };
      navigator.mediaDevices.getUserMedia = async () => document.createElement('canvas').captureStream();
    }, code);
    await button(page, 'Scan with the camera').click();
    await verdict('ok').getByText('1 × Wine, sparkling: handed out at').waitFor();
    await button(page, 'Stop the camera').click();
    await shows(toCollect, '0', '0');
    await scan(tickets[1]);
    await verdict('no').getByText('Already handed out').waitFor();

    await open(`order/${id}`);
    await button(page, 'Refund items').click();
    await page.getByRole('checkbox', { name: '2 × Wine, red' }).check();
    await page.getByLabel('How many to refund').fill('1');
    await shows(page.locator('[data-preview]'), 'To be refunded: €6.50');
    await dialog(page).getByLabel('Reason').fill('Corked');
    await look(page, 'refund-lines');
    await button(page, 'Refund €6.50').click();
    await payOut(page, '€6.50');
    await page.getByText('1 of them refunded').waitFor();
    await look(page, 'order-lines');
    assert.equal(await cash(), 5_000 + 4_350 - 650);
    const after = await call('GET', `/orders/${id}`);
    assert.deepEqual(
      after.tickets.map(({ state }) => state),
      ['valid', 'valid'],
    );
    assert.deepEqual(page.complaints, []);
  },

  'staff extras: a whole sale is undone, extras and donations are sold alone, and a refund is donated': async () => {
    const { page, call, open, event, showtime, cash } = await openHouse(demo, 'Jazz Night');
    await open(`desk/${showtime}`);
    await hold(page, 1);
    assert.equal(await page.locator('[data-add-lines]').count(), 0);
    await page.keyboard.press('Enter');
    const id = await page.locator('[data-sold]').getAttribute('data-sold');
    const price = { amount: 400, currency: 'EUR' };
    await call('POST', '/extras', { name: 'Programme', price, vat_rate: 0, events: [event], one_per_ticket: true });
    await call('POST', '/funds', { name: 'New roof' });

    await open(`desk/${showtime}`);
    await hold(page, 1);
    await page.locator('[data-add-lines]').click();
    await page.getByLabel('Programme', { exact: true }).fill('1');
    await page.getByLabel('Donation: New roof').fill('1');
    await dialog(page).getByLabel('Gift voucher').fill('25');
    await dialog(page).getByLabel('Code on a pre-printed card').fill('JAZZ-4821-KD');
    await page.keyboard.press('Enter');
    await shows(page.locator('[data-total]'), '€40.00');
    await focused(page, '.given input');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: 'Gift voucher JAZZ-4821-KD' }).waitFor();
    await look(page, 'desk-sold-lines');
    assert.equal(await cash(), 5_000 + 1_000 + 4_000);
    await button(page, /^Undo/).click();
    await button(dialog(page), 'Cancel order').click();
    await payOut(page, '€40.00');
    assert.equal(await cash(), 6_000);

    await open(`order/${id}`);
    await button(page, 'Add extras').click();
    await page.getByLabel('Programme', { exact: true }).fill('1');
    await look(page, 'add-extras');
    await button(page, 'Sell for €4.00').click();
    await page.getByRole('link', { name: 'Open the order with the tickets' }).waitFor();
    await look(page, 'order-addition');

    await open('desk');
    await button(page, 'Take a donation').click();
    await page.getByLabel('Donation: New roof').fill('7,5');
    await dialog(page).getByLabel('Name').fill('Grace Hopper');
    await dialog(page)
      .getByLabel(/^E-mail/)
      .fill('grace@example.org');
    await look(page, 'take-donation');
    await button(page, 'Take €7.50').click();
    await page.getByRole('heading', { name: 'Grace Hopper' }).waitFor();
    await look(page, 'order-donation');
    assert.equal(await cash(), 6_000 + 400 + 750);

    await open(`order/${id}`);
    await page.locator('[data-ticket]').getByRole('checkbox').last().check();
    await button(page, 'Refund 1 ticket').click();
    await page.getByLabel('Donate instead').check();
    await shows(page.locator('[data-preview]'), 'To be donated: €10.00');
    await look(page, 'refund-donated');
    await button(page, 'Donate €10.00').click();
    await page.getByText('Instead of a refund').waitFor();
    await look(page, 'order-donated');
    assert.equal(await cash(), 7_150);
    await page.locator('[data-addition-due]').getByRole('link').click();
    await payOut(page, '€4.00');
    assert.equal(await cash(), 6_750);

    await open('funds');
    await page.locator('[data-donated]', { hasText: '€17.50 donated' }).waitFor();
    await look(page, 'fund-total');
    await page.getByRole('link', { name: /^\d donors?$/ }).click();
    await page.locator('[data-customer]', { hasText: 'Grace Hopper' }).waitFor();
    await look(page, 'fund-donors');
    await page.getByLabel('Donated to').selectOption('');
    await page.waitForURL(/customers$/);
    assert.deepEqual(page.complaints, []);
  },
});
