// The renewal of a subscription, from last season's subscribers and a list to the swap round.
import assert from 'node:assert/strict';
import { button, clerk, downloaded, hold, look, nav, shows } from './clerk.mjs';
import { until } from './demo.mjs';
import { theatre } from './renewing.mjs';
import { newHouse } from './season.mjs';
import { smallHouse } from './small-house.mjs';

const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const LIST = [
  'Name;E-Mail;Telefon;Reihe;Plätze;Abonnent seit',
  'Edda Campion;edda@example.org;;1;7-8;2009',
  'Gus Lovage;gus@example.org;;9;1;2015',
  'Theo Marram;;0161 496 0000;2;3, 4;01.09.2021',
].join('\r\n');

/** Robin Ash has this season's only season ticket, and next season's two performances are in no subscription yet. */
async function lastSeason(house) {
  const showtimes = [];
  for (const days of [20, 27, 380, 387]) showtimes.push(await house.addPerformance({ starts_at: inDays(days) }));
  const { id } = await house.call('POST', '/packages', {
    pass: false,
    name: 'Thursdays 2030/31',
    showtimes: showtimes.slice(0, 2),
    prices: [{ tier: 'all', ticket_type: 'adult', price: { amount: 7_200, currency: 'EUR' } }],
  });
  await house.call('PATCH', `/packages/${id}`, { state: 'on_sale' });
  const hold = await house.call('POST', `/packages/${id}/holds`, { places: [{ id: 'r0s0', ticket_type: 'adult' }] });
  await house.call('POST', '/orders', {
    holds: [hold.id],
    buyer: { name: 'Robin Ash', email: 'robin@example.org' },
    payment: { method: 'box_office', tenders: [{ method: 'card' }] },
  });
  await house.call('PATCH', `/showtimes/${house.showtime}`, { starts_at: inDays(10) });
  return id;
}

export const staffRenewal = (demo) => ({
  'staff: a continuing renewal warns of a missing bank account and of a waiting cancellation': async () => {
    const { owner, call, addPerformance } = await smallHouse(demo, 'No Account');
    const seller = { name: 'No Account GmbH', address: 'Ufer 2\n10115 Berlin', country: 'DE', tax_id: 'DE123456789' };
    const settings = { prefix: 'N-', footer: '', exemption_reason: 'Exempt', due_days: 14 };
    await call('PUT', '/invoice-settings', { seller, ...settings });
    const { id, organization } = await call('POST', '/packages', {
      pass: false,
      name: 'Fridays',
      continuing: true,
      showtimes: [await addPerformance({ starts_at: inDays(380) }), await addPerformance({ starts_at: inDays(387) })],
      prices: [{ tier: 'all', ticket_type: 'adult', price: { amount: 7_200, currency: 'EUR' } }],
    });
    const [name, email] = ['Robin Ash', 'robin@example.org'];
    const subscribers = [{ details: { name, emails: [email] }, place: 'r0s0' }];
    await call('POST', `/packages/${id}/subscriber-imports`, { subscribers });
    const page = await clerk(demo, `/admin/subscription/${id}?view=renewal`, owner);
    await button(page, 'Open the renewal…').click();
    await page.getByRole('dialog').getByText('you have no bank account in EUR').waitFor();
    await button(page, 'Open and invite subscribers').click();
    await page.locator('h1[data-state=renewal]').waitFor();

    const notice = { organization, kind: 'cancellation', contract: 'subscription', name, email };
    await fetch(`${demo.url}/api/v1/terminations`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(notice),
    });
    await page.reload();
    await nav(page.locator('[data-exceptions] li', { hasText: 'They have sent a cancellation' }), 'Resolve…');
    await page.getByText(email).first().waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'staff: arrears are flagged, and the desk asks whether a sale replaces an open offer': async () => {
    const house = await newHouse(demo, `Arrears ${Date.now()}`);
    const { call, ids, first, next, openRenewal } = await theatre(demo, true, house.house);
    const held = await call('POST', `/packages/${first.id}/holds`, { places: ids('D-1').map((id) => ({ id })) });
    await call('POST', '/orders', {
      holds: [held.id],
      buyer: { name: 'Ben Okri', email: 'ben.arrears@example.org' },
      payment: { method: 'box_office', tenders: [{ method: 'invoice' }] },
    });
    const page = await clerk(demo, `/admin/subscription/${first.id}?view=next&to=${next.id}`, house.owner);
    await page.getByText('1 subscriber hasn’t paid this season’s invoice').waitFor();
    await page.locator('[data-unusual]').getByText('They still owe €20').waitFor();
    await openRenewal();
    await page.goto(`${demo.url}/admin/subscription/${next.id}?view=renewal`);
    await page.locator('[data-exceptions]').getByText('They still owe €20').waitFor();

    async function sell(replaces) {
      await page.goto(`${demo.url}/admin/desk/${next.id}`);
      await page.getByLabel('Sell before sales open').check();
      await page.locator('[data-cell]').first().focus();
      await hold(page, 1);
      await page.getByRole('combobox', { name: 'Name' }).fill('Ben Okri');
      // An address that is only typed finds the offer too.
      if (replaces) await page.getByRole('option', { name: 'Ben Okri' }).click();
      else await page.getByRole('textbox', { name: /^E-mail/ }).fill('Ben.Arrears@example.org');
      const question = page.locator('[data-open-offer]').getByLabel('This sale replaces the offer');
      assert.ok(await question.isChecked());
      await question.setChecked(replaces);
      await look(page, 'renewal-open-offer');
      await downloaded(page, button(page, 'Sell 1 season ticket'));
      return (await call('GET', `/seat-rights?package=${next.id}`)).items[0].state;
    }
    assert.deepEqual([await sell(false), await sell(true)], ['open', 'kept']);
    assert.deepEqual(page.complaints, []);
  },

  'staff: subscribers are carried over and imported, renew at the desk, and swap seats': async () => {
    const house = await smallHouse(demo, 'Renewal');
    const page = await clerk(demo, `/admin/subscription/${await lastSeason(house)}`, house.owner);
    const dialog = page.getByRole('dialog').last();
    const figures = page.locator('[data-figure]');

    await nav(page, 'Carry over to next season', 'Create next season’s subscription');
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), 'Thursdays 2031/32');
    await page.getByLabel('From', { exact: true }).fill(inDays(300).slice(0, 10));
    await page.getByLabel('Select all 2').check();
    assert.equal(await page.getByLabel('Price: Stalls, Adult').inputValue(), '72.00');
    await button(page, 'Save as draft').click();
    await shows(page.locator('[data-count]'), 1, 0, 0, 0);
    await button(page, 'Carry over 1 subscriber').click();
    await button(page, 'Open the renewal…').and(page.locator(':enabled')).waitFor();

    await nav(page, 'Import subscribers');
    const id = /pkg_\w+/.exec(page.url())[0];
    await page
      .getByLabel('CSV or Excel file')
      .setInputFiles({ name: 'abo.csv', mimeType: 'text/csv', buffer: Buffer.from(LIST) });
    await button(page, 'Check 3 lines').click();
    await shows(page.locator('[data-count]'), 4, 0, 0, 1);
    await page.getByText('Line 3: This seat isn’t in the seating plan.').waitFor();
    await look(page, 'renewal-import');
    await button(page, 'Import 4 seats').click();
    await nav(page, 'Go to the renewal');

    await button(page, 'Open the renewal…').click();
    await page.locator('[data-invitations]').getByText('1 has no e-mail address and needs a letter').waitFor();
    await look(page, 'renewal-open');
    await button(dialog, 'Open and invite subscribers').click();
    await button(page.locator('dialog[data-current=true]'), /2 performances/).click();
    await page.locator('h1[data-state=renewal]').waitFor();
    await shows(figures, '0%', '5 seats', '€0', '0 seats');
    await page.getByText('3 subscribers haven’t been told').waitFor();
    await look(page, 'renewal');

    await button(page, 'List').click();
    await button(page, 'Robin Ash').click();
    const code = dialog.locator('dt:text-is("Renewal code") + dd');
    const oldCode = await code.textContent();
    await button(dialog, 'Replace link…').click();
    await button(dialog, 'Replace link').click();
    await page.getByText('The old link no longer works.').waitFor();
    assert.notEqual(await code.textContent(), oldCode);
    await look(page, 'renewal-subscriber');
    await nav(dialog, 'Renew and take payment');
    await shows(page.locator('[data-total]'), '€72.00');
    await downloaded(page, button(page, 'Sell 1 season ticket'));
    await nav(page, 'Renewal');
    await shows(figures, '20%', '4 seats', '€72', '0 seats');

    await button(page, 'Theo Marram').click();
    await button(dialog, 'Ask to move…').click();
    await button(dialog, 'Particular seats').click();
    await dialog.getByText('Choose seats from a list').click();
    for (const seat of [6, 7]) await dialog.getByRole('gridcell').nth(seat).click();
    await look(page, 'renewal-wishes');
    await button(dialog, 'Save 1 choice').click();
    await page.locator('dialog [data-state=moving]').waitFor();
    await button(dialog, 'Close').click();

    const { items } = await house.call('GET', `/seat-rights?package=${id}`);
    const [edda, theo] = ['Edda', 'Theo'].map((name) => items.find((right) => right.name.startsWith(name)));
    await house.call('POST', `/seat-rights/${edda.id}/answer`, {
      decision: 'move',
      wishes: [{ places: ['r1s2', 'r1s3'] }],
    });
    await nav(page, 'Preview the moves');
    await page.getByText('Direct swap').waitFor();
    assert.ok(await button(page, 'Move 2 subscribers…').isDisabled());
    await look(page, 'renewal-swaps');

    await house.call('PUT', `/packages/${id}/renewal`, {
      // A deadline that has passed by the time the node handles the request is refused.
      answer_by: new Date(Date.now() + 6_000).toISOString(),
      swaps_until: inDays(7),
    });
    await until(
      'the swap round begins',
      async () => (await house.call('GET', `/packages/${id}/renewal`)).phase === 'swap_round',
    );
    await page.reload();
    await button(page, 'Move 2 subscribers…').click();
    // Edda changes her mind while staff look at the preview.
    await house.call('POST', `/seat-rights/${edda.id}/answer`, { decision: 'end' });
    await button(dialog, 'Move 2 subscribers').click();
    await page.getByText('Something changed while you were looking').waitFor();
    await button(page, 'Move 1 subscriber…').click();
    await button(dialog, 'Move 1 subscriber').click();
    await page.getByText('1 subscriber has been moved.').waitFor();

    await button(page, /^Search/).click();
    await dialog.getByRole('combobox').fill('thursdays 2031');
    await page.getByRole('group', { name: 'Subscriptions' }).getByRole('option').click();
    await nav(page, 'Waitlist');
    await page.getByText('Nobody is waiting.').waitFor();
    await look(page, 'renewal-waitlist');
    await button(page, 'Add…').click();
    await button(dialog, 'Add customer').click();
    const newCustomer = page.getByRole('dialog', { name: 'Add customer' });
    await newCustomer.getByLabel('Name', { exact: true }).fill('Nora Newcomer');
    await button(newCustomer, 'Save').click();
    await newCustomer.waitFor({ state: 'detached' });
    await dialog.locator('.button.main').click();
    await dialog.waitFor({ state: 'detached' });
    // There are free seats, so she leaves the waitlist with an offer at once.
    await until('she has an offer', async () => {
      const rights = await house.call('GET', `/seat-rights?package=${page.url().match(/pkg_\w+/)[0]}`);
      return rights.items.find(({ name }) => name === 'Nora Newcomer')?.state === 'open';
    });

    await page.goto(`${demo.url}/admin/customer/${theo.customer}`);
    await page.locator('[data-rights]').getByText('House 1 7, 8').waitFor();
    await button(page, 'Delete data…').click();
    await dialog.getByText('these seats are freed').waitFor();
    await look(page, 'renewal-erasure');
    assert.deepEqual(page.complaints, []);
  },
});
