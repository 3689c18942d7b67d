//! One's account: a second factor set up with an app and asked for at sign-in, one's data taken away; and what the house's owner
//! reads of it.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { confirmPassword, look, openSetting } from './clerk.mjs';
import { api, linkTo, showtimeLike, signIn, until } from './demo.mjs';
import { signInByLink } from './sign-in-link.mjs';
import { alone, barriers, DESK, PHONE, takeBest, visitor } from './visitor.mjs';

/** What an app shows of a secret (RFC 6238), so many half minutes from now. */
function code(secret, later = 0) {
  const bits = [...secret.replaceAll(' ', '')].map((c) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(c).toString(2).padStart(5, '0')).join('');
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + later));
  const tag = createHmac('sha1', key).update(step).digest();
  return String((tag.readUInt32BE(tag[19] & 15) & 0x7fffffff) % 1_000_000).padStart(6, '0');
}

/** Follows it as somebody new. */
async function register(page, url, [name, password]) {
  await page.goto(url);
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('New password').fill(password);
  await page.getByRole('button', { name: 'Continue' }).click();
}

export const account = (demo) => ({
  'account: a second factor is set up, asked for, and seen in the log': async () => {
    const { items } = await api(demo, 'GET', '/api/v1/organizations?limit=1');
    const [email, password] = [`ada${Date.now()}@example.org`, 'correct horse battery'];
    await api(demo, 'POST', `/api/v1/organizations/${items[0].id}/invitations`, { email, role: 'owner' });
    const page = await visitor(PHONE);
    await register(page, demo.url + await linkTo(demo, email), ['Ada Lovelace', password]);
    await page.waitForURL(`${demo.url}/admin`);
    await page.goto(`${demo.url}/account`);

    await page.getByRole('button', { name: 'Set up two-step verification' }).click();
    await page.getByAltText('Code for your app').waitFor();
    assert.deepEqual(await barriers(page), []);
    const secret = await page.locator('code.key').textContent();
    await page.getByLabel('Code', { exact: true }).fill(code(secret));
    await page.getByLabel('Password').filter({ visible: true }).fill(password);
    await page.getByRole('button', { name: 'Turn on' }).click();
    await page.getByRole('heading', { name: 'Recovery codes' }).waitFor();
    assert.equal(await page.locator('.codes li').count(), 10);
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'I’ve saved them' }).click();

    const file = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download' }).click();
    assert.equal(JSON.parse(readFileSync(await (await file).path(), 'utf8')).account.email, email);

    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByLabel('E-mail').first().fill(email);
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByText('Now enter the code from your app.').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('Code').fill('000000');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('heading', { name: 'That code isn’t right' }).waitFor();
    await page.getByLabel('Code').fill(code(secret, 1));
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('link', { name: 'Staff pages' }).click();
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await openSetting(page, 'Audit log');
    await page.getByText('Ada Lovelace signed in').first().waitFor();
    await page.getByText('Ada Lovelace turned on two-step verification').waitFor();
    assert.deepEqual(await barriers(page), []);
  },

  'account: a passkey is added, and signs in without the password': async () => {
    const [email, password] = [`grace${Date.now()}@example.org`, 'correct horse battery'];
    await api(demo, 'POST', '/api/v1/account/links', { email });
    const page = await visitor(PHONE);
    const device = await page.context().newCDPSession(page);
    await device.send('WebAuthn.enable');
    const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true, automaticPresenceSimulation: true };
    await device.send('WebAuthn.addVirtualAuthenticator', { options });
    // Browsers know passkeys at names only.
    const url = demo.url.replace('127.0.0.1', 'localhost');
    await register(page, url + await linkTo(demo, email), ['Grace Hopper', password]);

    await page.getByText('Add a passkey').click();
    await page.getByLabel('Passkey name').fill('my phone');
    await page.getByLabel('Password').first().fill('another password');
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByText('not your password').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('Password').first().fill(password);
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByText('Not used yet').waitFor();

    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByRole('button', { name: 'Sign in with a passkey' }).click();
    await page.getByText(/^Last used on/).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Remove: my phone' }).click();
    await page.getByText(/^Last used on/).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByRole('button', { name: 'Sign in with a passkey' }).click();
    await page.getByRole('heading', { name: 'We don’t recognise this passkey' }).waitFor();
    assert.deepEqual(await barriers(page), []);
  },

  'account: who is signed in need not say who they are': async () => {
    const email = `joan${Date.now()}@example.org`;
    await api(demo, 'POST', '/api/v1/account/links', { email });
    const page = await visitor(DESK);
    await register(page, demo.url + await linkTo(demo, email), ['Joan Clarke', 'correct horse battery']);
    await page.getByText(`Joan Clarke · ${email}`).waitFor();
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    await until('the form is filled in', async () => (await page.getByRole('textbox', { name: 'E-mail' }).inputValue()) === email);
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), 'Joan Clarke');
    assert.deepEqual(page.complaints, []);
  },

  'account: devices that signed in by a link are listed, and signed out from elsewhere': async () => {
    const email = `lost${Date.now()}@example.org`;
    await api(demo, 'POST', '/api/v1/account/links', { email });
    const page = await visitor(DESK);
    await register(page, demo.url + await linkTo(demo, email), ['Joan Clarke', 'correct horse battery']);
    await page.getByText(`Joan Clarke · ${email}`).waitFor();
    const [lost, spare] = [await visitor(PHONE), await visitor(PHONE)];
    for (const phone of [lost, spare]) {
      await phone.goto(`${demo.url}/find`);
      await signInByLink(demo, phone, email);
      await phone.locator('[data-signed-in]').waitFor();
    }
    const byLink = page.locator('.session', { hasText: 'by e-mailed link' });
    await page.reload();
    await until('both phones are listed', async () => (await byLink.count()) === 2);

    for (const [from, done, other] of [[spare, 'signed in with a link has been signed out', lost], [page, 'on this device only', spare]]) {
      await from.getByRole('button', { name: 'Sign out everywhere else' }).click();
      await from.getByText(done).waitFor();
      await look(from, `signed-out-${from === page ? 'account' : 'link'}`);
      await other.reload();
      await other.getByRole('button', { name: 'E-mail me a link' }).waitFor();
    }
    await byLink.waitFor({ state: 'detached' });
    assert.deepEqual([await page.locator('.session').count(), page.complaints], [1, []]);
  },

  'account: the password and the address are changed': async () => {
    const [email, moved] = ['old', 'new'].map((name) => `${name}${Date.now()}@example.org`);
    const [password, next] = ['correct horse battery', 'another horse battery'];
    await api(demo, 'POST', '/api/v1/account/links', { email });
    const page = await visitor(PHONE);
    const link = demo.url + await linkTo(demo, email);
    await register(page, link, ['', password]);
    await page.getByRole('alert').getByText('Enter your name').waitFor();
    await register(page, link, ['Mary Shelley', password]);
    await page.getByText('Change the password').first().click();
    await page.getByLabel('Current password').fill(password);
    await page.getByLabel('New password').fill(next);
    await page.getByRole('button', { name: 'Change the password' }).click();
    await page.getByText('Your password has been changed.').waitFor();

    await page.getByText('Change the e-mail address').click();
    await page.getByLabel('New e-mail address').fill(moved);
    const form = page.locator('form', { has: page.getByLabel('New e-mail address') });
    await form.getByLabel('Password').fill(password);
    await form.getByRole('button').click();
    await page.getByText('not your password').waitFor();
    await form.getByLabel('Password').fill(next);
    await form.getByRole('button').click();
    await page.getByText('Please ask the box office for your link.').waitFor();
    assert.deepEqual(await barriers(page), []);

    // The letter is read on another device, where nobody is signed in.
    const other = await visitor(PHONE);
    await other.goto(demo.url + await linkTo(demo, moved));
    await other.getByText('Sign in to your account to confirm your new e-mail address.').waitFor();
    assert.deepEqual(await barriers(other), []);
    await other.getByRole('textbox', { name: 'E-mail' }).fill(email);
    await other.getByLabel('Password').fill(next);
    await other.getByRole('button', { name: 'Sign in', exact: true }).click();
    await other.getByText(`of your account ${email}`).waitFor();
    assert.deepEqual(await barriers(other), []);
    await other.getByRole('button', { name: 'Use the new address' }).click();
    await other.getByText(`Mary Shelley · ${moved}`).waitFor();
    assert.deepEqual(other.complaints, []);
  },

  'staff: the log tells who did what, and keys are made and ended': alone(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { places } = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity: 2 } }).then(async (hold) => {
      await fetch(`${demo.url}/api/v1/holds/${hold.id}`, { method: 'DELETE', headers: { authorization: `Bearer ${demo.key}` } });
      return hold;
    });
    await api(demo, 'POST', '/api/v1/blocks', { showtimes: [id], places: places.map((place) => place.id), reason: 'camera' });
    const page = await visitor(DESK);
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/audit`);
    const blocked = page.locator('[data-deed=places_blocked]').first();
    await blocked.getByText(/blocked 2 seats for /).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel(/^What/).selectOption('Programme and prices');
    await page.waitForURL(/group=programme/);
    await blocked.waitFor();
    const table = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export as CSV' }).click();
    assert.match(readFileSync(await (await table).path(), 'utf8'), /^number,at,.*\r\n.*places_blocked/);

    await openSetting(page, 'API keys');
    await page.getByLabel('Name', { exact: true }).fill('Till 7');
    await page.getByLabel(/^Expires/).fill('2099-01-31');
    await page.getByRole('button', { name: 'Create key' }).click();
    await confirmPassword(page, demo.clerk.password);
    assert.match(await page.locator('code.secret').textContent(), /^usk_/);
    const row = page.getByRole('row', { name: /Till 7/ });
    await row.getByText('Never').waitFor();
    assert.deepEqual(await barriers(page), []);
    await row.getByRole('button').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke', exact: true }).click();
    await row.waitFor({ state: 'detached' });
    assert.deepEqual(page.complaints, []);
  }),
});
