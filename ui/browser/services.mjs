//! An operator sets up mail and the backup with a mistake in each, restores from the recovery sheet and opens sales; and
//! the buttons of System health. Every server is on loopback.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { button, clerk, downloaded, look, printed } from './clerk.mjs';
import { api, BINARY, PORT, until } from './demo.mjs';
import { PASSWORD, withMailServer } from './mail-server.mjs';
import { onThreeNodes } from './nodes.mjs';
import { withOwnNode } from './own-node.mjs';
import { newHouse } from './season.mjs';
import { alone } from './visitor.mjs';

const run = promisify(execFile);
const [NODE_PORT, SMTP_PORT, LATE_NODE_PORT] = [PORT + 80, PORT + 82, PORT + 84];
const DAY_MS = 86_400_000;

export async function newOperator(cluster, houseName = 'Studio') {
  const { house, owner } = await newHouse(cluster, houseName);
  const { items: organizations } = await api(house, 'GET', '/api/v1/organizations');
  const { id } = organizations.find(({ name }) => name === houseName);
  const { items: members } = await api(house, 'GET', `/api/v1/organizations/${id}/members`);
  await api(cluster, 'PUT', `/api/v1/cluster/operators/${members[0].id}`);
  const invite = (email) => api(house, 'POST', `/api/v1/organizations/${id}/invitations`, { email, role: 'staff' });
  return { house, owner, invite };
}

export async function setUpMail(page, emails, owner) {
  const mail = page.locator('#mail');
  const field = (label) => mail.getByLabel(label, { exact: true });
  await mail.getByLabel('Provider').selectOption('Gmail, Google Workspace');
  await mail.getByText('account allows 2,000').waitFor();
  assert.equal(await field('E-mails a day').inputValue(), '500');
  await mail.getByLabel('Provider').selectOption('Mailgun');
  await mail.getByText('smtp.eu.mailgun.org').waitFor();
  await field('Server').fill('127.0.0.1');
  await mail.getByLabel('Encryption').selectOption('starttls');
  assert.equal(await field('Port').inputValue(), '587');
  await field('Port').fill(String(SMTP_PORT));
  await field('User').fill('usher');
  await field('Password').fill('wrong');
  await field('Sender').fill('Studio');
  await button(mail, 'Send a test e-mail').click();
  await mail.locator('[aria-invalid]:focus').waitFor();
  await field('Sender').fill('Studio <tickets@example.org>');
  await button(mail, 'Send a test e-mail').click();
  await mail.locator('[data-cause=sign_in]').getByText('535').waitFor();
  await mail.getByText(/When you save, .*waiting in the outbox/).waitFor();
  await look(page, 'services-mail-form');

  await field('Password').fill(PASSWORD);
  await button(mail, 'Send a test e-mail').click();
  await mail.getByText('Check that it arrives, then save').waitFor();
  await until('the test arrives', () => emails.some(({ to, text }) => to === owner.email && text.includes('Test')));
  assert.ok(!emails.some(({ to }) => to === 'cy@example.org'), 'nothing else goes out before saving');
  await button(mail, 'Save').click();
  await mail.getByText(`127.0.0.1:${SMTP_PORT}`).waitFor();
  await until('the waiting invitation arrives', () => emails.some(({ to }) => to === 'cy@example.org'), 30_000);
}

/** Returns the downloaded recovery sheet. */
export async function setUpBackup(page, folder) {
  const backup = page.locator('#backup');
  await button(backup, 'Set up the backup').click();
  await look(page, 'services-bucket-form');
  await backup.getByLabel('A folder on another machine').check();
  await backup.getByLabel('Path of the folder').fill(folder);
  await button(backup, 'Test the location').click();
  await backup.getByRole('alert').getByText('No such file').waitFor();
  mkdirSync(folder);
  await button(backup, 'Test the location').click();
  await backup.getByText('This node can write').waitFor();
  await button(backup, 'Save').click();
  const key = await backup.locator('[data-recovery-key]').textContent();
  await backup.getByText('on the same disk as Usher’s data').waitFor();

  await page.reload();
  await backup.getByText('You have not confirmed').waitFor();
  // A folder keeps no old versions.
  await page.route(
    '**/backup/settings',
    async (route) => {
      const saved = await (await route.fetch()).json();
      await route.fulfill({ json: { ...saved, keeps_deleted_objects: true } });
    },
    { times: 1 },
  );
  await button(backup, 'Show the recovery key').click();
  await backup.getByText('This bucket keeps old versions').waitFor();
  const sheet = await downloaded(page, button(backup, 'Download'));
  await button(backup, 'Print').click();
  for (const text of [sheet, (await printed(page, 0)).text]) assert.ok(text.includes(key) && text.includes(folder));
  await look(page, 'services-recovery-key');
  await backup.getByLabel('I have stored the key').check();
  await button(backup, 'Done').click();
  await backup.getByText('Continuous').waitFor({ timeout: 60_000 });
  await button(backup, 'Take a snapshot now').click();
  await backup.getByText('Snapshot saved').waitFor({ timeout: 60_000 });
  return { key, sheet };
}

/** Deletes the node's data, and restores it with what the sheet says. `usher setup` would want to start the node itself. */
function restore({ config, folder, restartAfter }, { key, sheet }) {
  const target = /usher setup --restore (.*)/.exec(sheet)[1];
  const command = `backup restore ${target} --recovery-key-file recovery.key --config ${config}`;
  return restartAfter(async () => {
    rmSync(`${folder}/data`, { recursive: true });
    writeFileSync(`${folder}/recovery.key`, key, { mode: 0o600 });
    await run(BINARY, command.split(' '), { cwd: folder });
  });
}

async function setUpAndRestore(cluster, folder, emails) {
  const { owner, invite } = await newOperator(cluster);
  await invite('cy@example.org');
  const page = await clerk(cluster, '/admin', { ...owner });
  await page.getByRole('link', { name: 'Set up the backup' }).waitFor();
  await look(page, 'services-to-do');
  await page.getByRole('link', { name: 'Set up e-mail' }).click();
  await page.locator('#stripe').getByText('own_accounts = true').waitFor();
  await setUpMail(page, emails, owner);
  const recovery = await setUpBackup(page, `${folder}/backup`);
  await look(page, 'services');

  await restore(cluster, recovery);
  await page.goto(cluster.url);
  await page.getByText('Booking is paused.').waitFor();
  await page.goto(`${cluster.url}/admin/health`);
  await page.locator('[data-sales-closed]').waitFor();
  await page.locator('[data-condition=single_node]').waitFor();
  await look(page, 'services-restored');
  await button(page, 'Open sales').click();
  await page.getByLabel('This replaces the old box office').check();
  await button(page.getByRole('dialog'), 'Open sales').click();
  await page.locator('[data-sales-closed]').waitFor({ state: 'detached' });

  await page.getByRole('link', { name: 'Set up and test' }).click();
  await button(page.locator('#mail'), 'Send a test e-mail').click();
  await page.getByText('Check that it arrives').waitFor();
  for (const card of [page.locator('#mail'), page.locator('#backup')]) {
    await button(card, 'Turn off').click();
    await page.getByRole('dialog').waitFor();
    for (const box of await page.getByRole('dialog').getByRole('checkbox').all()) await box.check();
    await button(page.getByRole('dialog'), 'Turn off').click();
    await card.getByText('Not set up').waitFor();
  }
}

/** Presses a button of a node, and the same one in the question that follows. */
async function confirm(page, row, name) {
  await button(row, name).click();
  await button(page.getByRole('dialog'), name).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

export const services = (demo) => ({
  'services: an operator sets up mail and the backup, restores it and opens sales': () =>
    withMailServer(SMTP_PORT, (folder, emails) =>
      withOwnNode({ port: NODE_PORT, settings: `mail.tls_ca = "${folder}/cert.pem"` }, (cluster) =>
        setUpAndRestore(cluster, folder, emails),
      ),
    ),

  'services: system health confirms the date after a long break': () =>
    withOwnNode({ port: LATE_NODE_PORT, startsAtMs: Date.now() - 10 * DAY_MS }, async (cluster) => {
      const { owner } = await newOperator(cluster);
      await cluster.restartInPresent();
      const page = await clerk(cluster, '/admin/health', { ...owner });
      await button(page, 'Confirm the date…').first().click({ timeout: 60_000 });
      await page.getByRole('dialog').getByText('It changes from').waitFor();
      await look(page, 'health-set-time');
      await button(page.getByRole('dialog'), 'Set the time').click();
      await page.getByText('It agrees with the machines’ clocks').waitFor();
    }),

  'services: system health shows unknown conditions, drains a node and moves leadership': onThreeNodes(
    alone(async () => {
      const page = await clerk(demo, '/admin');
      const unknown = { kind: 'flood', urgent: true, since: new Date().toISOString(), detail: '2 cm', node: null };
      const texts = { title: 'The cellar is wet', consequence: 'Disks rust.', remedy: 'Fetch a mop.' };
      await page.route('**/api/v1/cluster/health', async (route) => {
        const health = await (await route.fetch()).json();
        const [damaged, notReady] = health.nodes.filter(({ role }) => role === 'follower');
        [damaged.state, notReady.state] = ['damaged', 'not_ready'];
        health.conditions.push({ ...unknown, ...texts }, { ...unknown, kind: 'backup_unusable' });
        await route.fulfill({ json: health });
      });
      await page.reload();
      await page.locator('[data-urgent]').getByText(texts.title).waitFor();
      await look(page, 'today-urgent');
      await page.getByRole('link', { name: 'See what to do' }).click();
      for (const text of Object.values(texts)) await page.locator('[data-condition=flood]').getByText(text).waitFor();
      await page.getByText('Cluster time', { exact: true }).waitFor();
      await page.getByRole('region', { name: 'Backup' }).getByText('Incomplete').waitFor();
      for (const state of ['Damaged', 'Not ready']) await page.getByRole('cell', { name: state }).waitFor();
      assert.deepEqual(await page.locator('[data-role=follower] button').allInnerTexts(), ['Take out of service']);
      await page.getByText('Technical details').click();
      await page.getByText('Committed index').waitFor();
      await look(page, 'health-nodes');
      await page.unrouteAll({ behavior: 'wait' });

      const name = await page.locator('[data-role=follower] th').last().textContent();
      const row = page.locator('[data-node]').filter({ hasText: name });
      await confirm(page, row, 'Take out of service');
      await row.getByText('Out of service', { exact: true }).waitFor();
      await page.locator('[data-condition=node_drained]').waitFor({ timeout: 30_000 });
      await confirm(page, row, 'Put back into service');
      await confirm(page, row, 'Make leader');
      await page.locator('[data-role=leader]').getByText(name).waitFor({ timeout: 30_000 });
      await page.getByRole('link', { name: 'Set up and test' }).click();
      await page.locator('#mail').waitFor();
    }),
  ),
});
