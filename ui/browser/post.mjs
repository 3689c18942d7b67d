// A renewal in which only one subscriber gets the e-mail. The others are written to or rung, and nobody loses a seat.
import assert from 'node:assert/strict';
import { button, clerk, downloaded, look, nav, shows } from './clerk.mjs';
import { api, PORT, until } from './demo.mjs';
import { PASSWORD, withMailServer } from './mail-server.mjs';
import { withOwnNode } from './own-node.mjs';
import { smallHouse } from './small-house.mjs';

const [NODE_PORT, SMTP_PORT] = [PORT + 54, PORT + 56];
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const COUPLE = { emails: ['nobody@example.org'], postal_address: '4 Mill Lane\nHarrowick HW1 2AB' };
const SUBSCRIBERS = [
  { name: 'Edda Campion', emails: ['edda@example.org'] },
  { name: 'Kate Shepherd', ...COUPLE },
  { name: 'Hal Shepherd', ...COUPLE },
  { name: 'Helga Stone', postal_address: '12 Corn Street\nHarrowick HW3 4CD' },
  { name: 'Theo Marram', phone: '0161 496 0000' },
];

async function addSubscription(house, name, days) {
  const showtimes = [];
  for (const day of days) showtimes.push(await house.addPerformance({ starts_at: inDays(day) }));
  const prices = [{ tier: 'all', ticket_type: 'adult', price: { amount: 9_000, currency: 'EUR' } }];
  return house.call('POST', '/packages', { pass: false, name, showtimes, prices });
}

/** A subscription of three performances, one of them postponed, whose renewal is ready to open. */
async function prepare(cluster) {
  const house = await smallHouse(cluster, 'Post');
  const server = { host: '127.0.0.1', port: SMTP_PORT, security: 'starttls', user: 'usher', sender: 'box@example.org' };
  await api(cluster, 'PUT', '/api/v1/cluster/mail/settings', { server, secret: PASSWORD });
  const { id, showtimes } = await addSubscription(house, 'Thursdays', [20, 27, 34]);
  const subscribers = SUBSCRIBERS.map((details, seat) => ({ details, place: `r0s${seat}` }));
  await house.call('POST', `/packages/${id}/subscriber-imports`, { subscribers, households: true });
  await house.call('PATCH', `/showtimes/${showtimes[1]}`, { state: 'postponed' });
  return { house, id };
}

async function open(page) {
  const dialog = page.getByRole('dialog');
  await button(page, 'Open the renewal…').click();
  const answerBy = dialog.getByLabel('Answer by');
  const suggested = await answerBy.inputValue();
  await answerBy.fill(inDays(21).slice(0, 16));
  await dialog.getByText('Choose a time before the first performance').waitFor();
  await look(page, 'post-deadlines');
  await answerBy.fill(suggested);
  await dialog.getByLabel('Next, set when single tickets').uncheck();
  await button(dialog, 'Open and invite subscribers').click();
}

async function postLetters(page) {
  const left = page.locator('[data-left]');
  await shows(left, '2 envelopes to post');
  const couple = page.locator('[data-envelope]', { hasText: 'Kate Shepherd' }).filter({ hasText: 'Hal Shepherd' });
  await couple.getByText('The e-mail failed').waitFor();
  assert.match(await downloaded(page, button(page, 'Print all')), /^%PDF/);
  await button(page, 'Mark all as posted').waitFor();
  await look(page, 'post');
  await button(page, 'Mark all as posted').click();
  await shows(left, 'Nothing to post');
  await button(page, 'Undo').click();
  await shows(left, '2 envelopes to post');
  await couple.getByRole('checkbox').check();
  await shows(left, '1 envelope to post');
  await page.reload();
  await button(page, 'Mark all as posted').click();
  await shows(left, 'Nothing to post');
  await nav(page, 'Posted');
  assert.match(await downloaded(page, button(couple, 'Print')), /^%PDF/);
  await look(page, 'post-posted');
}

async function renewAndUndo(page) {
  const dialog = page.getByRole('dialog').last();
  await button(page, 'Helga Stone').click();
  await nav(dialog, 'Renew and take payment');
  await shows(page.locator('[data-total]'), '€90.00');
  await page.locator('#tickets').getByText('€90', { exact: true }).waitFor();
  await page.getByRole('heading', { name: '3 performances' }).waitFor();
  await downloaded(page, button(page, 'Sell 1 season ticket'));
  await button(page, /^Undo/).click();
  await dialog.getByText('The subscriber is undecided again').waitFor();
  await look(page, 'post-undo');
  await dialog.locator('.call-off').click();
  await page.getByText('Cancelled sale').waitFor();
}

async function renew(cluster, emails) {
  const { house, id } = await prepare(cluster);
  const renewal = () => house.call('GET', `/packages/${id}/renewal`);
  const page = await clerk(cluster, `/admin/subscription/${id}?view=renewal`, house.owner);
  const dialog = page.getByRole('dialog').last();
  await open(page);
  await until('Edda is invited', () => emails.some(({ to }) => to === 'edda@example.org'));
  await until('the couple’s e-mails have failed', async () => (await renewal()).untold === 4);
  await page.reload();
  await page.getByText('4 subscribers haven’t been told').waitFor();
  await look(page, 'post-exceptions');

  // A deadline that has passed by the time the node handles the request is refused.
  const soon = new Date(Date.now() + 6_000).toISOString();
  await house.call('PUT', `/packages/${id}/renewal`, { answer_by: soon, swaps_until: soon });
  await until('the deadline has passed', async () => (await renewal()).untold_overdue === 4);
  await nav(page, 'Today');
  await page.locator('[data-renewals]').getByText('Still undecided: 5 of 5').waitFor();
  await page.getByText('decide about 4 subscribers').waitFor();
  await look(page, 'post-today');
  await nav(page.locator('[data-need=post]'), 'Review');
  await postLetters(page);

  await nav(page, 'Today');
  await nav(page.locator('[data-need=untold]'), 'Review');
  const theo = page.locator('[data-untold]', { hasText: 'Theo Marram' });
  await theo.getByText(/no postal address either.*496 0000/).waitFor();
  assert.equal(await page.getByRole('link', { name: 'Print letters' }).count(), 0);
  await button(theo, 'Resolve…').click();
  await dialog.getByText('their seats stay until you decide').waitFor();
  await look(page, 'post-untold');
  await button(dialog, 'I’ve told them…').click();
  await dialog.getByText(/496 0000/).waitFor();
  await dialog.getByText('Tell them to answer by').waitFor();
  await button(dialog, 'Mark as told').click();
  await page.locator('dialog [data-state=open]', { hasText: 'Undecided' }).waitFor();
  await button(dialog, 'Close').click();
  await page.locator('[data-untold]').waitFor({ state: 'detached' });

  await page.getByLabel('Show', { exact: true }).selectOption('All subscribers');
  await renewAndUndo(page);
  const { items: tickets } = await house.call('GET', `/season-tickets?package=${id}`);
  assert.equal(tickets[0].evenings.length, 3);
  assert.deepEqual((await renewal()).counts.open, { rights: 5, seats: 5 });

  const next = await addSubscription(house, 'Fridays', [30, 380]);
  await page.goto(new URL(`/admin/subscription/${id}?view=next&to=${next.id}`, page.url()).href);
  await page.getByText('That subscription starts before this one').waitFor();
  await page.locator('[data-left-out]', { hasText: '5 subscribers are left out' }).getByText('Helga Stone').waitFor();
  await look(page, 'post-left-out');
  assert.deepEqual(page.complaints, []);
}

export const post = () => ({
  'post: a renewal reaches a couple, a refused address and people without e-mail': () =>
    withMailServer(SMTP_PORT, (folder, emails) =>
      withOwnNode({ port: NODE_PORT, settings: `mail.tls_ca = "${folder}/cert.pem"` }, (cluster) =>
        renew(cluster, emails),
      ),
    ),
});
