//! The seller's details, from the reminder for staff to the legal notice, and withdrawing from a gift voucher.
import assert from 'node:assert/strict';
import { api, signIn } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { DESK, fillIn, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const ACCOUNT = { holder: 'Lantern', iban: 'DE89370400440532013000', bic: '', days: 7, grace_days: 3, share: 100 };
const SHOP = { amounts: [2_000], min: 1_000, max: 5_000 };

/** Orders a gift voucher for €20 and pays it by bank transfer. Returns the order's id. */
async function buyGift(house, organization, email) {
  const body = { organization, amount: 2_000, buyer: { name: 'Ada Lovelace', email }, payment: { method: 'transfer' } };
  const { order } = await api(house, 'POST', '/api/v1/gift-orders', body);
  await api(house, 'POST', '/api/v1/bank-credits', { order: order.id, amount: 2_000 });
  return order.id;
}

export const legal = (demo) => ({
  'legal notice: staff enter the seller, and buyers withdraw from a gift voucher': async () => {
    const { id, house, owner } = await newHouse(demo, `Lantern ${Date.now()}`);
    await api(house, 'PUT', '/api/v1/bank-account', { offered: true, currency: 'EUR', ...ACCOUNT });
    await api(house, 'PUT', '/api/v1/gift-shop', { offered: true, currency: 'EUR', ...SHOP });
    const email = `ada.${Date.now()}@example.org`;
    await buyGift(house, id, email);
    const byLetter = await buyGift(house, id, 'by.letter@example.org');

    const staff = await visitor(onAnotherDay(DESK));
    await signIn(demo, staff, owner);
    await staff.goto(`${demo.url}/admin`);
    await staff.getByRole('link', { name: 'Add the seller’s details' }).click();
    await staff.getByLabel('Registered company or owner').fill('Lantern <b>Ltd</b>');
    await staff.getByLabel('Postal address').fill('1 Tallow Lane\nLeeds');
    await staff.getByLabel('VAT number').fill('GB123456789');
    await staff.getByLabel('VAT number').press('Enter');
    await staff.getByText('Saved. Customers can see it now.').waitFor();

    const page = await visitor(SMALL_PHONE);
    await page.goto(`${demo.url}/gift/${id}`);
    await page.locator('[data-sale-terms]').getByRole('link', { name: 'Lantern <b>Ltd</b>' }).waitFor();
    const footer = page.getByRole('contentinfo');
    await footer.getByText('Lantern <b>Ltd</b>, 1 Tallow Lane, Leeds').waitFor();
    await footer.getByRole('link', { name: 'Legal notice' }).click();
    await page.locator('[data-seller]').getByText('GB123456789').waitFor();
    await checkAllViews(page, 'legal');

    await footer.getByRole('link', { name: 'Withdraw from contract' }).click();
    await fillIn(page, 'Ada Lovelace', email);
    await page.getByRole('main').getByText('To Lantern <b>Ltd</b>, 1 Tallow Lane, Leeds').waitFor();
    await checkAllViews(page, 'withdraw');
    await page.getByRole('button', { name: 'Confirm withdrawal' }).click();
    await page.getByRole('heading', { name: 'We’ve received your withdrawal' }).waitFor();

    await staff.goto(`${demo.url}/admin/withdrawals`);
    await staff.getByRole('button', { name: 'Carry out' }).click();
    await staff.getByRole('dialog').getByText('The refund is €20.00').waitFor();
    await staff.getByRole('dialog').getByRole('button', { name: 'Carry out' }).click();
    await staff.locator('[data-notice=carried_out]').waitFor();

    await staff.goto(`${demo.url}/admin/order/${byLetter}`);
    await staff.getByRole('button', { name: 'Record a withdrawal' }).click();
    await staff.getByRole('dialog').getByRole('button', { name: 'Record a withdrawal' }).click();
    await staff.getByText('The customer withdrew from the purchase').waitFor();
    assert.deepEqual([...staff.complaints, ...page.complaints], []);
  },
});
