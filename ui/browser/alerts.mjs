//! Being told when tickets go on sale, and the way out of such e-mails.
import assert from 'node:assert/strict';
import { api, houseOf, letters, signIn, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { DESK, PHONE, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const MINUTE = 60_000;

/** A date whose sale opens in so many minutes. */
async function announced(demo, minutes) {
  const { plan, price_tiers, zone, event } = await api(demo, 'GET', `/api/v1/showtimes/${await houseOf(demo, 200)}`);
  const on_sale_from = new Date(Date.now() + minutes * MINUTE).toISOString();
  return api(demo, 'POST', `/api/v1/events/${event}/showtimes`, { plan, price_tiers, zone, starts_at: '2099-02-05T19:00:00Z', state: 'on_sale', on_sale_from });
}
const told = async (demo, email) => (await letters(demo, email)).filter((mail) => mail.to === email);
async function ask(demo, page, showtime, email) {
  await page.goto(`${demo.url}/e/${showtime.event}`);
  await page.getByRole('button', { name: /^Notify me.* 5 February/ }).first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('E-mail').fill(email);
  await dialog.getByRole('button', { name: 'Notify me' }).click();
  await dialog.getByText('We’ll let you know').waitFor();
  await dialog.getByRole('button', { name: 'Close' }).click();
}

export const alerts = (demo) => ({
  'who comes before the sale opens is told by e-mail, and leaves such e-mails with one click': async () => {
    const email = `ada-${Date.now()}@example.org`;
    const showtime = await announced(demo, 20);
    const page = await visitor(PHONE);
    await ask(demo, page, showtime, email);
    const [mail] = await until('the e-mail is written', async () => {
      const found = await told(demo, email);
      return found.length && found;
    });
    assert.ok(mail.text.includes(`/s/${showtime.id}`), mail.text);
    const out = /\/unsubscribe\/uns_\S+/.exec(mail.text)[0];
    // A mail scanner follows the link: nothing happens.
    assert.equal((await fetch(demo.url + out, { headers: { accept: 'text/html' } })).status, 200);
    await page.goto(demo.url + out);
    await page.locator('h1[data-subscribed=true]').waitFor();
    await page.getByRole('button', { name: 'Unsubscribe' }).tap();
    await page.locator('h1[data-subscribed=false]').waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'Subscribe again' }).tap();
    await page.getByRole('heading', { name: 'You’re subscribed again' }).waitFor();
    await page.goto(`${demo.url}/unsubscribe/uns_1`);
    await page.getByRole('heading', { name: 'This link doesn’t work' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'staff: quiet hours are read and changed': async () => {
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/reminders`);
    const from = page.getByLabel('From', { exact: true });
    await until('the hours are loaded', () => from.inputValue(), 30_000);
    await from.fill('22:30');
    await page.getByRole('button', { name: 'Save quiet hours' }).click();
    await page.getByText('Quiet hours saved.').waitFor();
    await page.reload();
    await until('they are kept', async () => (await from.inputValue()) === '22:30');
    await from.fill('21:00');
    await page.getByRole('button', { name: 'Save quiet hours' }).click();
    await page.getByText('Quiet hours saved.').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'sale alerts and unsubscribing are without barriers': async () => {
    const showtime = await announced(demo, 20);
    const page = await visitor(SMALL_PHONE);
    const look = (what) => checkAllViews(page, `alerts-${what}`);
    await page.goto(`${demo.url}/e/${showtime.event}`);
    const button = page.getByRole('button', { name: /^Notify me.* 5 February/ }).first();
    await button.scrollIntoViewIfNeeded();
    await look('event');
    await button.click();
    await look('ask');
    // By keyboard alone.
    const email = 'grace-alerts@example.org';
    await page.getByRole('dialog').getByLabel('E-mail').focus();
    await page.keyboard.type(email);
    await page.keyboard.press('Enter');
    await page.getByText('We’ll let you know').waitFor();
    await look('asked');
    const [mail] = await until('the e-mail is written', async () => {
      const found = await told(demo, email);
      return found.length && found;
    });
    await page.goto(demo.url + /\/unsubscribe\/uns_\S+/.exec(mail.text)[0]);
    await page.locator('h1[data-subscribed=true]').waitFor();
    await look('unsubscribe');
    await page.getByRole('button', { name: 'Unsubscribe' }).focus();
    await page.keyboard.press('Enter');
    await page.locator('h1[data-subscribed=false]').waitFor();
    await look('unsubscribed');
    assert.deepEqual(page.complaints, []);
  },
});
