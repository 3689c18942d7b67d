// Booking references, from the customer's list of tickets to the box office and the door.
import assert from 'node:assert/strict';
import { api, linkTo, showtimeLike, signIn, until } from './demo.mjs';
import { checkAllViews } from './views.mjs';
import { DESK, PHONE, state, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** Sells two tickets for a new performance that starts at this time. */
async function sell(demo, email, startsAt) {
  const { id } = await showtimeLike(demo, 'Theater am Ufer', { starts_at: startsAt });
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } });
  const payment = { method: 'box_office', kind: 'cash' };
  return api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], buyer: { name: 'Hedy Lamarr', email }, payment });
}

const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();

export const bookingReferences = (demo) => ({
  'account: My tickets lists the orders on a new device, and staff find one by its booking reference': async () => {
    const [email, password] = [`hedy${Date.now()}@example.org`, 'correct horse battery'];
    const sooner = await sell(demo, email, inDays(40));
    const later = await sell(demo, email, inDays(50));
    await api(demo, 'POST', '/api/v1/account/links', { email });
    const link = await until('the link is sent', () => linkTo(demo, email).catch(() => undefined));
    await api(demo, 'POST', '/api/v1/account/links/follow', { token: link.split('#')[1], name: 'Hedy', password });

    const page = await visitor(PHONE);
    const refused = [];
    page.on('response', (response) => response.status() >= 400 && refused.push(response.url()));
    await page.goto(`${demo.url}/find`);
    await page.getByRole('link', { name: 'Sign in with your password' }).click();
    await page.getByLabel('Password').fill(password);
    await page.getByLabel('E-mail').first().fill(email);
    await page.getByRole('button', { name: 'Sign in', exact: true }).click();
    await page.waitForURL(/\d\/find$/);
    const rows = page.locator('[data-group=upcoming] li');
    await rows.first().getByText(`2 tickets · Booking reference ${sooner.booking_reference}`).waitFor();
    await rows.nth(1).getByText(later.booking_reference).waitFor();
    await checkAllViews(page, 'My tickets');
    await rows.first().getByRole('link', { name: sooner.booking_reference }).click();
    await state(page, 'paid');
    await page.locator(`a[href="/t/${sooner.tickets[0].id}"]`).click();
    await page.waitForURL(/\/t\//);
    await page.reload();
    await page.locator(`[data-ticket=${sooner.tickets[0].id}] img[src^="data:"]`).first().waitFor();
    assert.deepEqual(refused, []);

    const staff = await visitor(onAnotherDay(DESK));
    await signIn(demo, staff);
    await staff.goto(`${demo.url}/admin/orders`);
    await staff.getByLabel('Name, e-mail or booking reference').waitFor();
    await staff.keyboard.press('Control+k');
    await staff
      .getByRole('dialog')
      .getByRole('combobox')
      .fill(sooner.booking_reference.toLowerCase().replace('-', ' '));
    await staff.getByRole('option', { name: sooner.booking_reference }).click();
    await staff.getByText(sooner.tickets[1].number).waitFor();
    assert.doesNotMatch(await staff.locator('main').innerText(), /ord_|tkt_/);
    await staff.goto(`${demo.url}/admin/door/${sooner.items[0].showtime}`);
    await staff.getByLabel('Code or ticket number').fill(sooner.tickets[1].number.toLowerCase());
    await staff.keyboard.press('Enter');
    await staff.locator('.verdict[data-verdict=ok]').getByText(sooner.tickets[1].label).waitFor();
  },
});
