//! Staff write to people with tickets: to whom, how it looks, once, and how far it is; and what people hear by themselves.
import assert from 'node:assert/strict';
import { api, houseOf, letters, signIn, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { alone, barriers, DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** A house in which some have tickets: the first has two orders, the last one's ticket was scanned. */
async function audience(demo) {
  const showtime = await houseOf(demo, 200);
  const sell = async (name) => {
    const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 1 } });
    const buyer = { name, email: `${name}${showtime.slice(-6)}@example.org`, language: 'en' };
    return api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], buyer, payment: { method: 'box_office', kind: 'cash' } });
  };
  for (const name of ['ada', 'ada', 'grace']) await sell(name);
  const { tickets } = await sell('alan');
  await api(demo, 'POST', `/api/v1/showtimes/${showtime}/scans`, { ticket: tickets[0].id });
  return showtime;
}

async function write(demo) {
  const showtime = await audience(demo);
  const page = await visitor(SMALL_PHONE);
  const look = (what) => checkAllViews(page, `audience-${what}`);
  await signIn(demo, page);
  await page.goto(`${demo.url}/admin/house/${showtime}`);
  await page.getByRole('link', { name: 'E-mail ticket holders' }).click();
  await page.locator('main select').selectOption({ label: 'Not scanned yet (2 people)' });
  await page.getByLabel('Subject').fill('The doors open late');
  await page.getByLabel('Message').fill('We open at 7.30 pm.\n\nMore: https://house.example/late');
  await look('form');
  await page.getByRole('button', { name: 'Preview' }).click();
  const sure = page.getByRole('dialog', { name: 'Send this to 2 people?' });
  await sure.getByText('Hello ada,').waitFor();
  await sure.getByText('No mail server is set up').waitFor();
  await look('preview');
  // Nothing has gone out, and nothing does if one thinks better of it.
  await sure.getByRole('button', { name: 'Go back' }).click();
  assert.equal((await api(demo, 'GET', `/api/v1/showtimes/${showtime}/messages`)).items.length, 0);
  assert.equal(await page.getByLabel('Subject').inputValue(), 'The doors open late');
  await page.getByRole('button', { name: 'Preview' }).click();
  await sure.getByRole('button', { name: 'Send to 2 people' }).click();
  await page.locator('[data-message=waiting]').getByText('0 of 2 sent').waitFor();
  await look('sent');
  const about = (mail) => mail.subject === 'The doors open late' && mail.to.includes(showtime.slice(-6));
  const written = (await letters(demo, showtime.slice(-6))).filter(about);
  assert.deepEqual(written.map((mail) => mail.to.replace(/.{6}@.*/, '')).sort(), ['ada', 'grace']);
  assert.match(written[0].text, /We open at 7\.30 pm\.\n\nMore: https:\/\/house\.example\/late/);
  assert.deepEqual(page.complaints, []);
}

export const audiences = (demo) => ({
  'staff: whoever is not in yet is written to, after a look at what they read': () => write(demo),

  'staff: a house says when people are reminded, and whether they are thanked': alone(async () => {
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/reminders`);
    await page.getByText('Reminders and thank-yous').click();
    await page.getByLabel('Hours before the performance').fill('48');
    await page.getByLabel(/^Doors open/).fill('45');
    await page.getByLabel('E-mail a thank-you the day after').check();
    assert.deepEqual(await barriers(page), []);
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/audience-settings.png`, fullPage: true });
    await page.locator('details').getByRole('button', { name: 'Save' }).click();
    await page.getByText('Saved.', { exact: true }).waitFor();
    const of = await page.locator('#side .house').textContent();
    const house = await until('the house is found', async () => (await api(demo, 'GET', '/api/v1/organizations?limit=100')).items.find((one) => one.name === of));
    const path = `/api/v1/organizations/${house.id}/message-settings`;
    await until('this node has the change', async () => (await api(demo, 'GET', path)).reminder_hours === 48);
    assert.deepEqual(await api(demo, 'GET', path), { reminder_hours: 48, doors_minutes: 45, thanks: true });
    await api(demo, 'PUT', path, { reminder_hours: 24, doors_minutes: 0, thanks: false });
    assert.deepEqual(page.complaints, []);
  }),
});
