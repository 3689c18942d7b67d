//! Paying by bank transfer: from the checkout, over the bank details and their QR code, to the money in a statement.
import assert from 'node:assert/strict';
import jsQR from 'jsqr';
import { api, PORT } from './demo.mjs';
import { house } from './odd-browsers.mjs';
import { withOwnNode } from './own-node.mjs';
import { barriers, DESK, fillIn, PHONE, showPlan, state, takeBest, tooWide, visitor } from './visitor.mjs';
import { originOf, pageWith } from './website.mjs';

const IBAN = 'DE89370400440532013000';

/** An organization of its own with a bank account and a date on sale, at €13 a seat: nobody else is offered its ways to pay. */
export async function houseWithAccount(demo, name) {
  const { id, key } = await api(demo, 'POST', '/api/v1/organizations', { name });
  const staff = { ...demo, key };
  await api(staff, 'PUT', '/api/v1/bank-account', { offered: true, holder: name, iban: IBAN, bic: 'COBADEFFXXX', currency: 'EUR', days: 7, grace_days: 3, share: 100 });
  return { id, staff, ...(await house(staff)) };
}

/** Has no barriers, and fits its window. */
export async function isSound(page, name) {
  assert.deepEqual(await barriers(page), [], name);
  assert.equal(await tooWide(page), '', name);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${name}.png`, fullPage: true });
}

/** Imports a statement with one credit, and has the page look again as it does when its window is returned to. */
async function arrives(staff, page, amount, reference) {
  const body = `Buchungstag;Name;IBAN;Verwendungszweck;Betrag;Währung\n${new Date().toISOString().slice(0, 10)};Ada Lovelace;AT611904300234573201;${reference};${amount};EUR\n`;
  const answer = await fetch(`${staff.url}/api/v1/bank-statements?outgoing=none`, { method: 'POST', headers: { authorization: `Bearer ${staff.key}`, 'content-type': 'application/octet-stream' }, body });
  assert.equal(answer.status, 200, await answer.text());
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
}

/** The lines of the QR code, read from the screen as a banking app would. */
async function scanned(page) {
  const shot = await page.getByRole('img', { name: /^QR code/ }).screenshot();
  const { pixels, width, height } = await page.evaluate(async (bytes) => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(bytes)]));
    const context = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
    context.drawImage(picture, 0, 0);
    return { pixels: context.getImageData(0, 0, picture.width, picture.height).data.join(), width: picture.width, height: picture.height };
  }, [...shot]);
  return jsQR(Uint8ClampedArray.from(pixels.split(',')), width, height, { inversionAttempts: 'dontInvert' })?.data.split(/\r?\n/);
}

export const transfer = (demo) => ({
  'tickets are paid by bank transfer, in two parts and with too much, and come when the money is there': async () => {
    const { staff, url } = await houseWithAccount(demo, 'Bühne am Fluss');
    const page = await visitor({ ...PHONE, viewport: { width: 320, height: 640 }, permissions: ['clipboard-read', 'clipboard-write'] });
    await page.goto(url);
    await takeBest(page);
    await fillIn(page, 'Ada Lovelace', 'ada.transfer@example.org');
    await page.getByRole('radio', { name: 'Bank transfer' }).check();
    await page.getByLabel('Promo code').fill('NONSENSE');
    await page.keyboard.press('Enter');
    await page.getByText('This code isn’t valid').waitFor();
    await page.reload();
    await page.getByRole('radio', { name: 'Bank transfer', checked: true }).waitFor();
    await isSound(page, 'transfer-checkout');
    await page.getByRole('button', { name: 'Order and pay €26.00 by transfer' }).tap();
    await page.getByRole('heading', { level: 1, name: 'Reserved until your transfer arrives' }).waitFor();
    assert.deepEqual([await page.locator('[data-ticket]').count(), await page.evaluate(() => scrollY)], [0, 0]);
    await isSound(page, 'transfer-awaited');

    const reference = (await page.locator('[data-bank=reference]').textContent()).replaceAll(' ', '');
    const lines = await scanned(page);
    assert.deepEqual([lines[0], lines[5], lines[6], Number(lines[7].slice(3)), lines[9]], ['BCD', 'Bühne am Fluss', IBAN, 26, reference]);
    await page.getByRole('button', { name: /^Copy.*IBAN/ }).tap();
    await page.getByRole('button', { name: /^Copied/ }).waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), IBAN);

    await arrives(staff, page, '10,00', reference);
    await page.getByText('We’ve received €10.00 so far. Please send the remaining €16.00').waitFor();
    await arrives(staff, page, '20,00', reference);
    await state(page, 'paid');
    await page.getByRole('img', { name: /^Code for the door/ }).nth(1).waitFor();
    await page.getByRole('heading', { name: 'We’ll send €4.00 back to you' }).waitFor();
    await isSound(page, 'transfer-paid');
    assert.deepEqual(page.complaints, []);
  },

  'without a card provider a bank transfer is the way to pay, and its order can be cancelled': () => withOwnNode({ port: PORT + 74 }, async (cluster) => {
    const { id, staff, url } = await houseWithAccount(cluster, 'Kellerbühne');
    const page = await visitor({ ...DESK, serviceWorkers: 'block' });
    await page.goto(url);
    await takeBest(page);
    await fillIn(page, 'Ada Lovelace', 'ada.cellar@example.org');
    const order = page.getByRole('button', { name: 'Order and pay €26.00 by transfer' });
    await order.waitFor();
    assert.equal(await page.getByRole('radio').count(), 0);
    await order.click();
    await page.getByRole('button', { name: 'Cancel order' }).click();
    await isSound(page, 'transfer-cancel');
    await page.getByRole('button', { name: 'Yes, cancel it' }).click();
    await state(page, 'cancelled');
    await page.getByText('Please don’t transfer anything for this order').waitFor();

    // A date that is too near for a transfer says so before seats are chosen, and the basket names it.
    const call = (method, path, body) => api(staff, method, `/api/v1${path}`, body);
    await call('PATCH', `/organizations/${id}`, { email: 'kasse@example.org', phone: '+49 30 1234567' });
    const { event, plan, zone, price_tiers } = await call('GET', `/showtimes/${url.split('/').at(-1)}`);
    const starts_at = new Date(Date.now() + 9 * 86_400_000).toISOString();
    const near = await call('POST', `/events/${event}/showtimes`, { plan, zone, price_tiers, starts_at, state: 'on_sale' });
    async function isTold(hasText, name) {
      await page.locator('[data-unpayable]:visible', { hasText }).getByRole('link', { name: 'kasse@example.org' }).waitFor();
      await isSound(page, name);
    }
    await page.setViewportSize(PHONE.viewport);
    await page.goto(url);
    await takeBest(page);
    await order.waitFor();
    await page.goto(`${cluster.url}/e/${event}`);
    await isTold('less than 10 days away', 'too-near-event');
    assert.deepEqual(await page.locator('.showtime .more > span').allInnerTexts(), ['Box office only', 'Available']);
    await page.locator('.next-date').getByText('Next available date').waitFor();
    await page.goto(`${cluster.url}/s/${near.id}`);
    await isTold('Only a gift voucher', 'too-near-party');
    await showPlan(page);
    await isTold('wouldn’t arrive in time', 'too-near-seats');
    await takeBest(page);
    const day = new Date(starts_at).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: zone });
    await isTold(new RegExp(`${day}, [\\d:]+\\)\\. Please.*To order the rest`, 's'), 'too-near-basket');
    await call('PUT', `/organizations/${id}/sites`, { origins: [originOf('theatre')] });
    await page.goto(`${await pageWith(demo, `<script src="${cluster.url}/widget.js"></script><usher-tickets event="${event}"></usher-tickets>`)}?no-policy`);
    await page.getByText('Online, we take only bank transfers.').waitFor();
    await page.getByText('Box office only').waitFor();
    assert.deepEqual(page.complaints, []);
  }),
});
