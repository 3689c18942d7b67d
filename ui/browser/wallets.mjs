//! Apple Wallet in the browser: set up with certificates of the scenario's own, used by a buyer, turned off. No device
//! registers and no key for Google is saved, so neither company is called.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { button, look } from './clerk.mjs';
import { api, showtimeLike, signIn } from './demo.mjs';
import { needPrograms } from './needs.mjs';
import { alone, DESK, PHONE, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

async function use(demo, folder) {
  const openssl = (words) => execFileSync('openssl', `req -x509 -newkey rsa:2048 -nodes ${words}`.split(' '), { cwd: folder, stdio: 'ignore' });
  openssl('-days 90 -subj /CN=WWDR -keyout wwdr.key -out wwdr.pem');
  openssl('-days 20 -subj /UID=pass.org.example/OU=TEAM -CA wwdr.pem -CAkey wwdr.key -keyout pass.key -outform DER -out pass.cer');

  const page = await visitor(onAnotherDay(DESK));
  await signIn(demo, page);
  await page.goto(`${demo.url}/admin/wallets`);
  const apple = page.locator('[data-wallet=apple]');
  await apple.getByLabel('Pass Type ID certificate').setInputFiles(`${folder}/pass.cer`);
  await apple.getByLabel('WWDR certificate').setInputFiles(`${folder}/wwdr.pem`);
  await apple.getByLabel('Private key').setInputFiles(`${folder}/wwdr.key`);
  await button(apple, 'Save').click();
  await apple.getByText(/does not belong to the certificate/).first().waitFor();
  await apple.getByLabel('Private key').setInputFiles(`${folder}/pass.key`);
  await button(apple, 'Save').click();
  await apple.getByText('pass.org.example').waitFor();
  await apple.getByText(/expires within 30 days/).waitFor();
  await look(page, 'wallets');

  const showtime = await showtimeLike(demo, 'Theater am Ufer');
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/holds`, { best_available: { quantity: 2 } });
  const order = await api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', kind: 'cash' } });
  const passed = await api(demo, 'POST', `/api/v1/tickets/${order.tickets[1].id}/transfer`, { name: 'Ada', email: 'ada@example.org' });
  const phone = await visitor(PHONE);
  for (const path of [`/o/${order.id}#${hold.token}`, `/t/${order.tickets[1].id}#${passed.token}`]) {
    await phone.goto(demo.url + path);
    const [download] = await Promise.all([phone.waitForEvent('download'), button(phone, 'Add to Apple Wallet').click()]);
    assert.equal(download.suggestedFilename(), 'ticket.pkpass');
    assert.equal(await button(phone, /^Add to .* Wallet$/).count(), 1);
  }
  await look(phone, 'wallet-button');

  await button(apple, 'Turn off').click();
  await button(page.getByRole('dialog'), 'Turn off').click();
  await apple.getByText('Off', { exact: true }).waitFor();
}

export const wallets = (demo) => ({
  'staff: Apple Wallet is set up, used and turned off': alone(async () => {
    needPrograms('openssl');
    const folder = mkdtempSync(`${tmpdir()}/usher-wallets-`);
    try {
      await use(demo, folder);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }),
});
