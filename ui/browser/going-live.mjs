//! An owner who is also the operator follows the checklist from an empty installation to a live house.
import assert from 'node:assert/strict';
import { button, clerk, confirmPassword, look, nav, openSetting } from './clerk.mjs';
import { api, PORT } from './demo.mjs';
import { withMailServer } from './mail-server.mjs';
import { withOwnNode } from './own-node.mjs';
import { mouse, newHouse, setUp } from './season.mjs';
import { newOperator, setUpBackup, setUpMail } from './services.mjs';
import { smallHouse } from './small-house.mjs';
import { addToBasket, alone, DESK, fillIn, findBest, visitor } from './visitor.mjs';

/** The ports of `services.mjs`, whose form for the mail server this uses. So it runs alone. */
const [NODE_PORT, SMTP_PORT] = [PORT + 80, PORT + 82];
const step = (page, name) => page.locator(`[data-step=${name}]`);

/** Goes to Today, and waits until the checklist proposes that step. */
async function reach(page, name) {
  await nav(page, 'Today');
  await page.locator(`[data-checklist=${name}]`).waitFor();
}

async function buyByTransfer(cluster, event) {
  const page = await visitor(DESK);
  await page.goto(`${cluster.url}/e/${event}`);
  await page.locator('a[href^="/s/"]').last().click();
  await findBest(page);
  await addToBasket(page);
  await fillIn(page);
  await page.getByRole('button', { name: /^(Pay|Order|Book|Buy).*€/ }).click();
  await page.waitForURL(/\/o\//);
  return /\/o\/(\w+)/.exec(page.url())[1];
}

/** With bank transfers alone, nobody can pay online for tomorrow. */
async function missTheCutOff(staff, cluster, house, event) {
  const path = `/api/v1/events/${event}/showtimes`;
  const [{ plan, zone, price_tiers }] = (await api(house, 'GET', path)).items;
  const starts_at = new Date(Date.now() + 86_400_000).toISOString();
  const { id } = await api(house, 'POST', path, { plan, zone, price_tiers, starts_at, state: 'on_sale' });
  await staff.reload();
  await staff
    .locator('[data-need=too_soon]')
    .getByText(/^The Winter Garden on .*\d.* is too soon/)
    .waitFor();
  await look(staff, 'today-too-soon');
  await staff.goto(`${cluster.url}/admin/event/${event}`);
  await staff
    .locator('[data-too-soon]')
    .getByText(/on .*\d:\d\d.*10 days before/)
    .waitFor();

  const page = await visitor(DESK);
  await page.goto(`${cluster.url}/s/${id}`);
  await findBest(page);
  await addToBasket(page);
  await page.locator('h1 + .note').getByText('wouldn’t arrive in time').waitFor();
  assert.equal(await page.locator('#order').count(), 0);
  await look(page, 'basket-too-soon');
  await api(house, 'PATCH', `/api/v1/showtimes/${id}`, { state: 'closed' });

  const month = new Date(starts_at).toLocaleDateString('sv', { timeZone: zone }).slice(0, 7);
  await staff.goto(`${cluster.url}/admin/programme?month=${month}`);
  await staff.locator(`tr[data-date=${id}]`).getByRole('checkbox').check();
  await button(staff, /^Put on sale/).click();
  await staff.getByRole('dialog').locator('[data-too-soon]').waitFor();
  await look(staff, 'programme-too-soon');
  await staff.keyboard.press('Escape');
}

async function goLive(cluster, folder, emails) {
  const { house, owner, invite } = await newOperator(cluster);
  await invite('cy@example.org');
  const page = await clerk(cluster, '/admin', { ...owner }, DESK);
  await page.getByText('0 of 8 done').waitFor();
  await page.getByText('certified cash register').waitFor();
  await step(page, 'payments').getByText('How to take cards').click();
  await page.getByText('own_accounts = true').waitFor();
  assert.equal(await page.locator('[data-need]').count(), 0);
  await look(page, 'checklist-empty');
  await setUp(page, mouse(page), 'The Winter Garden');
  const event = page.url().split('/').pop();

  await reach(page, 'seller');
  assert.equal(await step(page, 'taxes').getAttribute('data-state'), 'done', 'the first prices chose the VAT');
  await nav(page, 'Add the seller’s details');
  await page.getByLabel('Registered company or owner').fill('Lindenhof GmbH');
  assert.equal(await page.getByLabel('Postal address').inputValue(), 'Lindengasse 4\nVienna');
  await page.getByLabel('VAT number').fill('ATU12345678');
  await button(page, 'Save').click();
  await page.getByText(/^Saved\./).waitFor();
  await look(page, 'seller');
  const { seller } = await api(house, 'GET', '/api/v1/invoice-settings');
  assert.deepEqual([seller.name, seller.tax_id], ['Lindenhof GmbH', 'ATU12345678']);

  await reach(page, 'mail');
  await look(page, 'checklist-selling');
  await nav(page, 'Set up e-mail');
  await setUpMail(page, emails, owner);

  await reach(page, 'payments');
  await nav(page, 'Take bank transfers');
  await page.getByLabel('IBAN').fill('DE89370400440532013000');
  assert.equal(await page.getByLabel('Account holder').inputValue(), 'Lindenhof GmbH');
  await button(page, 'Save').click();
  await confirmPassword(page, owner.password);
  await page.getByText('Customers can pay by transfer.').waitFor();

  await reach(page, 'backup');
  await nav(page, 'Set up the backup');
  await setUpBackup(page, `${folder}/backup`);
  await reach(page, 'backup');
  await step(page, 'backup').getByText('on the same disk').waitFor();
  await button(step(page, 'backup'), 'Skip for now').click();
  await missTheCutOff(page, cluster, house, event);

  const order = await buyByTransfer(cluster, event);
  // An order does not count until it is paid.
  await reach(page, 'purchase');
  await page.reload();
  await step(page, 'purchase').getByText('Record the payment').waitFor();
  const { total } = await api(house, 'GET', `/api/v1/orders/${order}`);
  await api(house, 'POST', '/api/v1/bank-credits', { order, amount: total.amount });
  await page.reload();
  await step(page, 'purchase').getByText('then refund it').waitFor();
  await api(house, 'POST', `/api/v1/orders/${order}/refunds`, {});
  const checked = page.waitForResponse(/\/orders\?sort=newest&limit=50/);
  await page.reload();
  await checked;
  await page.locator('[data-sold-today]').waitFor();
  await look(page, 'live');
  assert.equal(await page.locator('[data-checklist]').count(), 0);
}

export const goingLive = (demo) => ({
  'going live: the checklist leads from an empty house to a paid order': alone(() =>
    withMailServer(SMTP_PORT, (folder, emails) =>
      withOwnNode({ port: NODE_PORT, settings: `mail.tls_ca = "${folder}/cert.pem"` }, (cluster) =>
        goLive(cluster, folder, emails),
      ),
    ),
  ),

  'going live: Today is in the zone of the first venue at once, and the house gets its name': async () => {
    const { id, house, owner } = await newHouse(demo, 'My organization');
    const page = await clerk(demo, '/admin/venues/new', owner);
    await page.getByLabel(/^Name/).fill('Lindenhof');
    await page.getByLabel(/^Country/).selectOption('AT');
    await button(page, 'Add venue').click();
    await page.getByRole('link', { name: 'Generate a plan' }).waitFor();
    await reach(page, 'venue');
    const weekday = new Date().toLocaleDateString('en-GB', { weekday: 'long', timeZone: 'Europe/Vienna' });
    await page.locator('.head .sub').getByText(weekday).waitFor();

    await nav(page, 'Add the seller’s details');
    await page.getByLabel('Registered company or owner').fill('Lindenhof GmbH');
    await page.getByLabel('Postal address').fill('Lindengasse 4');
    await page.getByLabel('Name that customers see').fill('Lindenhof');
    await button(page, 'Save').click();
    await page.getByText(/^Saved\./).waitFor();
    await page.getByText('My organization').waitFor({ state: 'detached' });
    assert.equal((await api(house, 'GET', `/api/v1/organizations/${id}`)).name, 'Lindenhof');
  },

  'going live: test payments stay on the checklist, and a seller with two records keeps both': async () => {
    const { owner, call } = await smallHouse(demo, 'Paper Mill');
    const seller = { name: 'Paper Mill Trading Ltd', address: 'PO Box 2', tax_id: '21/815/08150', country: 'DE' };
    await call('PUT', '/invoice-settings', { ...(await call('GET', '/invoice-settings')), seller, prefix: 'P-' });
    const page = await clerk(demo, '/admin', owner);
    await step(page, 'payments').getByText('only a test').waitFor();
    assert.equal(await button(page, 'Skip for now').count(), 0);
    await step(page, 'mail').getByText('Ask your operator').waitFor();
    assert.equal(await step(page, 'backup').getAttribute('data-state'), 'unknown');
    await look(page, 'checklist-owner');
    await nav(page, 'Settings');
    await page.locator('[data-setting=payments]').getByText('No real money is taken').waitFor();
    await look(page, 'settings-list');
    await openSetting(page, 'Webhooks');
    await nav(page, 'API keys');
    await page.getByRole('heading', { name: 'API keys', level: 1 }).waitFor();
    await look(page, 'integrations');
    for (const [words, address] of [
      ['oauth', 'apps'],
      ['fundraising', 'funds'],
    ]) {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').getByRole('combobox').fill(words);
      await page.keyboard.press('Enter');
      await page.waitForURL(`**/admin/${address}`);
    }
    await look(page, 'donations');

    await page.goto(`${demo.url}/admin/seller`);
    await page.getByLabel('Registered company or owner').fill('Paper Mill Ltd');
    await button(page, 'Save').click();
    await page.getByText(/^Saved\./).waitFor();
    await look(page, 'seller-apart');
    const invoicing = await call('GET', '/invoice-settings');
    assert.deepEqual([invoicing.seller, invoicing.prefix], [seller, 'P-']);
    await nav(page, 'Today');
    await step(page, 'seller').and(page.locator('[data-state=done]')).waitFor();
  },
});
