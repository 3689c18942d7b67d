//! What each picture in `docs/images/` shows, by the name of its file.
//!
//! `show` brings a signed-in page to the moment of the picture, and returns what to crop to: one element, a list for
//! the part of the page from its first element to its last, or nothing for the whole window. A scene can also set the
//! window's `width` and `height`, the `scale` of the picture, the `margin` above and below a list, and `isPublic` for
//! a visitor who is not signed in. The demo's clock is shifted, so scenes take the time from `demo.now`.
//! No scene depends on another, so that each picture can be made alone.
import { button, nav } from './clerk.mjs';
import { api } from './demo.mjs';
import { findBest, live } from './visitor.mjs';

/** The README shows its two pictures side by side, each as a whole window. */
const README = { width: 1280, height: 830, scale: 1 };
/** A run in the main house, with several price bands. */
const RUN = 'The Moon Owes Us Money';
/** A concert in the main house that has sold well. */
const CONCERT = 'Midnight Brass';
/** The play that is on tonight. Its tickets are sold to known customers. */
const TONIGHT = 'Lügen für Anfänger';
/** A concert in the subscription, whose ticket holders have e-mail addresses. */
const SUBSCRIBED = 'Ten Bells Under Water';

const call = (demo, method, path, body) => api(demo, method, `/api/v1${path}`, body);
const list = async (demo, path) => (await call(demo, 'GET', path)).items;
const open = (page, demo, address) => page.goto(`${demo.url}/admin/${address}`);
const field = (within, label) => within.getByLabel(label, { exact: true });
const head = (page) => page.locator('main .head').first();
const card = (page, name) =>
  page
    .locator('.card, .slip')
    .filter({ has: page.getByRole('heading', { name }) })
    .last();
const dialog = (page) => page.getByRole('dialog').last();

/** The next performance of an event of the demo's first organisation. */
async function performance(demo, title) {
  const upcoming = await list(demo, `/showtimes?from=${demo.now.toISOString()}&limit=100`);
  const found = upcoming.find((one) => one.title === title);
  if (!found) throw new Error(`the demo has no performance of ${title}`);
  return found;
}

/** Asks the interface as the signed-in clerk, so that the pages show a person's name and the till counts the money. */
async function asClerk(page, demo, method, path, data) {
  const [{ organization }] = await list(demo, '/packages');
  const headers = { origin: demo.url, 'x-organization': organization };
  const response = await page.request.fetch(`${demo.url}/api/v1${path}`, { method, data, headers });
  if (!response.ok()) throw new Error(`${method} ${path}: ${response.status()} ${await response.text()}`);
  return response.json();
}

/** Opens the clerk's till, unless an earlier scene has. */
async function openTill(page, demo) {
  await open(page, demo, 'till');
  const cashUp = page.getByRole('link', { name: 'Cash up' });
  await cashUp.or(button(page, 'Open till')).waitFor();
  if (await cashUp.isVisible()) return;
  await page.getByRole('combobox', { name: 'Desk' }).fill('Foyer');
  await page.getByLabel('Opening float').fill('150');
  await button(page, 'Open till').click();
  await cashUp.waitFor();
}

/** Sells seats for the run in cash, and returns the order. */
async function sell(page, demo, name, quantity) {
  await openTill(page, demo);
  const { id } = await performance(demo, RUN);
  const hold = await asClerk(page, demo, 'POST', `/showtimes/${id}/holds`, { best_available: { quantity } });
  const buyer = { name, email: `${name.toLowerCase().replace(' ', '.')}@example.org` };
  return asClerk(page, demo, 'POST', '/orders', {
    holds: [hold.id],
    buyer,
    payment: { method: 'box_office', kind: 'cash' },
  });
}

/** Opens a new order for three seats, and ticks the first ticket. */
async function tickTicket(page, demo) {
  const order = await sell(page, demo, 'Wanda Sedge', 3);
  await open(page, demo, `order/${order.id}`);
  await page.getByRole('checkbox', { name: order.tickets[0].label }).check();
}

/** Holds two seats at the desk. */
async function holdTwo(page, demo) {
  await openTill(page, demo);
  await open(page, demo, `desk/${(await performance(demo, RUN)).id}`);
  await page.locator('[data-cell]').first().fill('2');
  await page.keyboard.press('Enter');
  await button(page, 'Sell and print 2 tickets').waitFor();
}

/** Ticks the first performances on an event's list. */
async function tickPerformances(page, demo, title, count) {
  await open(page, demo, `dates/${(await performance(demo, title)).event}`);
  for (let nth = 0; nth < count; nth++) await page.locator('[data-date] input').nth(nth).check();
}

/** Types a ticket's number at the door so many times, and crops to the last result. */
const scanned = (times) => ({
  width: 420,
  scale: 1,
  async show(page, demo) {
    const { tickets } = await sell(page, demo, 'Linus Burdock', 1);
    await open(page, demo, `door/${tickets[0].showtime}`);
    await field(page, 'Name of this door').fill('Main entrance');
    for (const verdict of ['ok', 'no'].slice(0, times)) {
      await page.getByLabel('Code or ticket number').fill(tickets[0].number);
      await page.keyboard.press('Enter');
      await page.locator(`.verdict[data-verdict=${verdict}]`).waitFor();
    }
    return page.locator('.verdict');
  },
});

/** A page that only has to be opened, down to the card with this heading. */
const plain = (address, heading) => ({
  async show(page, demo) {
    await open(page, demo, address);
    await card(page, heading).waitFor();
    return [head(page), card(page, heading)];
  },
});

export const scenes = {
  'seat-map': {
    ...README,
    isPublic: true,
    async show(page, demo) {
      await page.goto(`${demo.url}/s/${(await performance(demo, RUN)).id}`);
      await live(page);
      await findBest(page);
      await button(page, 'Add to basket').waitFor();
      await button(page, /^View from/).waitFor();
    },
  },
  desk: {
    ...README,
    async show(page, demo) {
      await holdTwo(page, demo);
      await page.locator('.given input').fill('200');
    },
  },
  today: {
    width: 1200,
    height: 724,
    scale: 0.9,
    async show(page, demo) {
      await open(page, demo, '');
      // The picture is of a house that is live, which the demo never is.
      await page.locator('[data-checklist]').evaluate((card) => card.remove());
      await page.locator('[data-sold-today]').waitFor();
    },
  },
  reservation: {
    scale: 1,
    async show(page, demo) {
      await holdTwo(page, demo);
      await button(page, /^Reserve/).click();
      await dialog(page).getByLabel('Name').fill('Otis Yarrow');
      await dialog(page)
        .getByLabel(/^E-mail/)
        .fill('otis.yarrow@example.org');
      return dialog(page);
    },
  },
  order: {
    async show(page, demo) {
      await tickTicket(page, demo);
      return [head(page), card(page, 'Payments')];
    },
  },
  refund: {
    scale: 1,
    async show(page, demo) {
      await tickTicket(page, demo);
      await button(page, 'Refund 1 ticket').click();
      await page.getByLabel('Reason').fill('Taken ill');
      return dialog(page);
    },
  },
  customer: {
    async show(page, demo) {
      const booked = (await list(demo, '/customers?limit=100')).filter((one) => one.next_visit);
      const [regular] = booked.sort((a, b) => b.totals.orders - a.totals.orders);
      await open(page, demo, `customer/${regular.id}`);
      await button(page, 'Edit details').waitFor();
      return [head(page), card(page, /^Usual seats/)];
    },
  },
  'door-come-in': scanned(1),
  'door-already-used': scanned(2),
  'front-of-house': {
    async show(page, demo) {
      await open(page, demo, `front-of-house/${(await performance(demo, TONIGHT)).id}`);
      await button(page, /^Hand over/)
        .first()
        .waitFor();
      return [head(page), card(page, /^Tickets to collect/)];
    },
  },
  house: {
    width: 1100,
    height: 660,
    scale: 1,
    async show(page, demo) {
      await open(page, demo, `house/${(await performance(demo, CONCERT)).id}`);
      await live(page);
      await button(page, 'Select rows').click();
      await page.getByRole('combobox', { name: 'Row', exact: true }).selectOption({ label: 'Stalls left, row F' });
      await button(page, 'Select or clear this row').click();
      await page.getByLabel('Reason').fill('House seats');
      return [head(page), page.locator('.seating')];
    },
  },
  performances: {
    async show(page, demo) {
      await open(page, demo, `dates/${(await performance(demo, CONCERT)).event}`);
      await button(page, 'By weekday').click();
      for (const day of ['Thu', 'Fri', 'Sat']) await button(page, day).click();
      const inDays = (days) => new Date(demo.now.getTime() + days * 86_400_000).toISOString().slice(0, 10);
      await field(page, 'From').fill(inDays(90));
      await field(page, 'Until').fill(inDays(103));
      await field(page, 'Time').fill('19:30');
      await page.locator('[data-coming]').first().waitFor();
      return [card(page, 'Add performances')];
    },
  },
  prices: {
    margin: 0,
    async show(page, demo) {
      await open(page, demo, `prices/${(await performance(demo, RUN)).event}`);
      await page.locator('[data-total]').first().waitFor();
      return [page.locator('table').first()];
    },
  },
  'plan-editor': {
    width: 1200,
    height: 620,
    scale: 1,
    async show(page, demo) {
      await open(page, demo, `plan/${(await performance(demo, RUN)).plan}`);
      await page.getByText('sold seats are marked').waitFor();
      return [page.getByRole('main')];
    },
  },
  'change-preview': {
    width: 800,
    height: 610,
    scale: 1.1,
    async show(page, demo) {
      await tickPerformances(page, demo, TONIGHT, 2);
      await button(page, 'Time…').click();
      await page.getByLabel('New time').fill('20:00');
      await page.locator('dialog[data-current=true]').waitFor();
      return dialog(page);
    },
  },
  cancelling: {
    width: 800,
    height: 712,
    scale: 1.1,
    async show(page, demo) {
      await tickPerformances(page, demo, TONIGHT, 1);
      await button(page, 'Cancel…').click();
      await page.getByLabel('Reason').fill('The lead is ill.');
      await page.locator('dialog[data-current=true]').waitFor();
      return dialog(page);
    },
  },
  'promo-code': {
    async show(page, demo) {
      await open(page, demo, 'vouchers');
      await nav(page, 'New promo code');
      await page.getByRole('textbox', { name: /^Code/ }).fill('SPRING20');
      await page.getByLabel('Per cent off').fill('20');
      await page.getByText('With promo code').waitFor();
      return [head(page), card(page, 'Discount')];
    },
  },
  subscription: {
    margin: 0,
    async show(page, demo) {
      const { id } = (await list(demo, '/packages')).find((one) => !one.renewal_phase);
      await open(page, demo, `subscriptions/${id}`);
      await page.locator('[data-share]').first().waitFor();
      const prices = card(page, 'Prices');
      return [prices, prices.getByText('Stalls, Under 30').first()];
    },
  },
  renewal: {
    async show(page, demo) {
      const { id } = (await list(demo, '/packages')).find((one) => one.renewal_phase);
      await open(page, demo, `subscription/${id}?view=renewal`);
      await page.locator('[data-figure]').first().waitFor();
      return [head(page), page.locator('[data-figure]').last().locator('..')];
    },
  },
  membership: {
    async show(page, demo) {
      const [{ id }] = await list(demo, '/membership-schemes');
      await open(page, demo, `memberships/${id}`);
      await page.getByText('What a member gets').waitFor();
      return [card(page, 'Benefits'), card(page, 'What a member gets')];
    },
  },
  mailing: {
    async show(page, demo) {
      await open(page, demo, `audience/${(await performance(demo, SUBSCRIBED)).id}`);
      await page.getByLabel('Subject').fill('Please use the side entrance');
      await page
        .getByLabel('Message')
        .fill('The foyer is being painted. Our staff will show you the way from the courtyard.');
      return [page.locator('.scope'), button(page, 'Preview')];
    },
  },
  branding: plain('looks', 'Colour'),
  staff: {
    async show(page, demo) {
      await open(page, demo, 'staff');
      await page.getByLabel('E-mail addresses').fill('mira@theater-am-ufer.example');
      await page.getByRole('radio', { name: /^Box office/ }).check();
      return [card(page, 'Invite people')];
    },
  },
  takings: { ...plain('reports', 'Takings by event'), height: 670 },
  'month-end': plain('month', /^Net receipts/),
  'system-health': {
    width: 1120,
    scale: 1,
    async show(page, demo) {
      await open(page, demo, 'health');
      await page.locator('[data-node]').first().waitFor();
      return [card(page, 'Nodes')];
    },
  },
  'bank-decisions': {
    async show(page, demo) {
      const today = demo.now.toISOString().slice(0, 10);
      const statement = [
        'Booking date;Amount;Payer;IBAN;Reference',
        `${today};86.00;L. Burdock;DE02100100100006820101;Tickets for the ice show`,
        `${today};250.00;Bakery Huber;AT611904300234573201;Advert in the programme`,
      ].join('\n');
      // The demo's first organisation has no bank account.
      await open(page, demo, 'orders');
      await page.locator('#side select').first().selectOption({ label: 'Nordhafen Konzerte' });
      await page.waitForURL('**/admin');
      await open(page, demo, 'bank');
      await page
        .getByLabel('Choose files')
        .setInputFiles({ name: 'statement.csv', mimeType: 'text/csv', buffer: Buffer.from(statement) });
      await page.getByLabel('Yes, it’s all money received').check();
      await button(page, 'Import 2 credits').click();
      await page.locator('tr[data-credit]').first().waitFor();
      await page.reload();
      await page.locator('tr[data-credit]').first().waitFor();
      return [head(page), page.locator('tr[data-credit]').last()];
    },
  },
  queue: {
    async show(page, demo) {
      const { id } = await performance(demo, SUBSCRIBED);
      await call(demo, 'PUT', `/showtimes/${id}/queue/settings`, { enabled: true, pace: 60, per_address: 1_000 });
      for (let nth = 0; nth < 240; nth++)
        await call(demo, 'POST', `/showtimes/${id}/queue/tickets`, { visitor: crypto.randomUUID() });
      await open(page, demo, `queue/${id}`);
      await page.locator('h1[data-state=moving]').waitFor();
      return [head(page), page.locator('.figures').first()];
    },
  },
  'cashing-up': {
    async show(page, demo) {
      await sell(page, demo, 'Ida Marsh', 2);
      let cents = (await asClerk(page, demo, 'GET', '/tills/current')).till.expected_cash;
      await open(page, demo, 'till');
      await page.getByRole('link', { name: 'Cash up' }).click();
      for (const [name, value] of Object.entries({ '€50': 5000, '€10': 1000, '€1': 100, '€0.50': 50, '€0.01': 1 })) {
        await field(page, `Number of ${name}`).fill(String(Math.floor(cents / value)));
        cents %= value;
      }
      await button(page, 'Compare').click();
      await page.getByLabel('Stays as float').fill('150');
      return [head(page), card(page, 'Cash count')];
    },
  },
};
