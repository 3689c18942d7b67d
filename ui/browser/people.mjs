//! Vouchers, staff, connected apps and the outbox: what the people who run a house set up, one after the other.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { confirmPassword } from './clerk.mjs';
import { api, houseOf, signIn, until } from './demo.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** Letters and digits that nobody else has. */
const mark = () => Date.now().toString(36).toUpperCase().slice(-6) + Math.random().toString(36).slice(2, 5).toUpperCase();
/** Nothing on a page is in the way of anybody. */
async function look(page, what) {
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/people-${what}.png`, fullPage: true });
  assert.deepEqual(await barriers(page), [], what);
  assert.equal(await tooWide(page), '', what);
}
const confirm = (page, title, does) => page.getByRole('dialog', { name: title }).getByRole('button', { name: does, exact: true }).click();

async function vouchers(demo, page) {
  const showtime = await houseOf(demo, 200);
  const { event } = await api(demo, 'GET', `/api/v1/showtimes/${showtime}`);
  const [title, code, prefix] = [`Gala ${mark()}`, `GALA-${mark()}`, `P${mark()}`];
  await api(demo, 'PATCH', `/api/v1/events/${event}`, { title });
  await page.goto(`${demo.url}/admin/vouchers/new`);
  await page.getByRole('button', { name: 'Create promo code' }).click();
  await page.getByText('Enter a number, for example 20.').waitFor();
  await page.getByLabel(/^Code/).fill(code.toLowerCase());
  await page.getByLabel('Per cent off').fill('12,5');
  await page.getByLabel('Add an event').selectOption({ label: title });
  const pays = page.locator('[data-tier=all] td').last();
  await until('the example is there', async () => (await pays.textContent()) === '€78.74');
  // What was typed outlives a reload.
  await page.reload();
  await until('the example is there again', async () => (await pays.textContent()) === '€78.74');
  await look(page, 'voucher');
  await page.getByRole('button', { name: 'Create promo code' }).click();
  await page.locator(`[data-voucher=${code}]`).getByText('12.5% off each ticket').waitFor();
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 2 }, voucher: code });
  assert.equal(hold.total.amount, 7_874, 'the example is what a buyer pays');

  // Somebody else changes the same voucher meanwhile.
  await page.getByRole('link', { name: code, exact: true }).click();
  await page.getByLabel('What it’s for').fill('For the gala');
  const { items: [{ id }] } = await api(demo, 'GET', `/api/v1/vouchers?code=${code}`);
  await api(demo, 'PATCH', `/api/v1/vouchers/${id}`, { max_uses: 50 });
  await page.getByRole('button', { name: 'Save changes' }).click();
  await page.getByRole('heading', { name: 'Somebody else has just changed this promo code' }).waitFor();
  await page.getByRole('button', { name: 'Save changes' }).click();
  await page.getByText(/^Saved\./).waitFor();
  const now = await api(demo, 'GET', `/api/v1/vouchers/${id}`);
  assert.deepEqual([now.note, now.max_uses, now.discount.basis_points, now.events], ['For the gala', 50, 1_250, [event]]);

  // Many at once, which leave as a file and are ended together.
  await page.goto(`${demo.url}/admin/vouchers/new`);
  await page.getByRole('button', { name: 'Many codes' }).click();
  await page.getByLabel(/^How many/).fill('12');
  await page.getByLabel('Codes start with').fill(prefix);
  await page.getByRole('radio', { name: 'Fixed price' }).check();
  await page.getByLabel('New price').fill('10');
  await page.getByRole('button', { name: 'Create 12 promo codes' }).click();
  const file = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download codes (CSV)' }).click();
  const rows = readFileSync(await (await file).path(), 'utf8').trim().split('\r\n');
  assert.match(rows[12], new RegExp(`^${prefix}-[A-Z0-9]{12},Tickets for €10 each,Any event,,$`));
  await page.evaluate(() => (window.print = () => (window.printed = document.querySelectorAll('.slips li').length)));
  await page.getByRole('button', { name: 'Print', exact: true }).click();
  await until('they are printed', () => page.evaluate(() => window.printed === 12));
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.getByRole('button', { name: 'Show all' }).click();
  await page.getByRole('searchbox').fill(prefix.toLowerCase());
  await page.getByRole('row', { name: new RegExp(`${prefix}-… \\(12 codes\\)`) }).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'End', exact: true }).click();
  await confirm(page, 'End 12 promo codes?', 'End');
  await page.getByText('No promo codes match this search.').waitFor();
}

async function staff(demo, page) {
  const { items: [{ id: house }] } = await api(demo, 'GET', '/api/v1/organizations?limit=1');
  const people = () => api(demo, 'GET', `/api/v1/organizations/${house}/invitations?limit=100`);
  const [ada, lin] = [`ada-${mark()}@example.org`.toLowerCase(), `lin-${mark()}@example.org`.toLowerCase()];
  await page.goto(`${demo.url}/admin/staff`);
  await page.getByLabel('E-mail addresses').fill(`Ada <${ada}>, ${lin}, nobody`);
  await page.getByRole('button', { name: 'Invite 2 people' }).click();
  await page.getByText('Not a complete e-mail address: nobody').waitFor();
  await page.getByLabel('E-mail addresses').fill(`Ada <${ada}>, ${lin}`);
  await page.getByRole('radio', { name: /^Manager/ }).check();
  await page.getByRole('button', { name: 'Invite 2 people' }).click();
  await page.locator(`[data-invited="${lin}"]`).waitFor();
  await page.getByText('There’s no mail server, so nothing was sent').waitFor();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.locator(`[data-invited="${lin}"]`).getByRole('button', { name: 'Copy invitation link' }).click();
  await until('the link is copied', async () => /^http.*#usl_/.test(await page.evaluate(() => navigator.clipboard.readText())));
  await look(page, 'staff');
  await page.getByRole('button', { name: `Withdraw invitation: ${lin}` }).click();
  await page.getByText(`The invitation to ${lin} no longer works.`).waitFor();
  assert.deepEqual((await people()).items.filter((one) => [ada, lin].includes(one.email)).map((one) => [one.email, one.role]), [[ada, 'staff']]);
  return { ada, house };
}

async function apps(demo, page) {
  const name = `Website ${mark()}`;
  await page.goto(`${demo.url}/admin/apps/new`);
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('Where people return after signing in').fill('http://example.org/back');
  await page.getByRole('button', { name: 'Connect app' }).click();
  await page.getByText(/^These addresses can’t be used: http:/).waitFor();
  await page.getByLabel('Where people return after signing in').fill('https://example.org/back');
  await page.getByRole('button', { name: 'Connect app' }).click();
  await confirmPassword(page, demo.clerk.password);
  await page.locator('[data-of="apps.secret"]').waitFor();
  await look(page, 'secret');
  const of = async () => (await api(demo, 'GET', '/api/v1/clients?limit=100')).items.find((one) => one.name === name);
  assert.deepEqual((await of()).redirect_uris, ['https://example.org/back']);
  await page.getByRole('link', { name: 'Back to all apps' }).click();
  await page.getByRole('button', { name: `Disconnect ${name}` }).click();
  await confirm(page, `Disconnect ${name}?`, 'Disconnect');
  await until('it has ended', async () => !(await of()));
}

/** On a phone: the invitation as it was written, and the way in that it has; then its new member changes and goes. */
async function outbox(demo, { ada, house }) {
  const page = await visitor(onAnotherDay(PHONE));
  await signIn(demo, page);
  await page.goto(`${demo.url}/admin/outbox`);
  await page.getByLabel('Sent by').selectOption('All houses');
  await page.getByRole('searchbox').fill(ada);
  const mail = page.locator(`[data-mail="${ada}"]`);
  await mail.locator('summary').click();
  const [, token] = /#(usl_[\w-]+)/.exec(await mail.locator('.text').textContent());
  await look(page, 'outbox');
  await api(demo, 'POST', '/api/v1/account/links/follow', { token, name: 'Ada Lovelace', password: 'correct horse battery' });
  await page.goto(`${demo.url}/admin/staff`);
  await page.locator(`[data-member="${ada}"]`).getByRole('button', { name: 'Change role' }).click();
  await page.getByRole('dialog').getByRole('radio', { name: /^Door/ }).check();
  await look(page, 'role');
  await confirm(page, 'Choose a role for Ada Lovelace', 'Save role');
  const role = async () => (await api(demo, 'GET', `/api/v1/organizations/${house}/members?limit=100`)).items.find((one) => one.email === ada)?.role;
  await until('she is at the door', async () => (await role()) === 'scanner');
  await page.locator(`[data-member="${ada}"]`).getByRole('button', { name: 'Remove' }).click();
  await confirm(page, 'Remove Ada Lovelace from the staff?', 'Remove');
  await until('she has gone', async () => !(await role()));
  assert.deepEqual(page.complaints, []);
}

export const people = (demo) => ({
  'staff: vouchers are made, people invited, an app connected, and the outbox has the invitation': async () => {
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await vouchers(demo, page);
    const invited = await staff(demo, page);
    await apps(demo, page);
    assert.deepEqual(page.complaints, []);
    await outbox(demo, invited);
  },
});
