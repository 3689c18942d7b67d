// The API keys of a member of staff end when the member is removed, unless the owner takes them over.
import assert from 'node:assert/strict';
import { button, clerk, confirmPassword } from './clerk.mjs';
import { api } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';

/** Creates a key on the page of API keys, and returns its secret. */
async function createKey(page, name, password) {
  await page.getByLabel('Name', { exact: true }).fill(name);
  await button(page, 'Create key').click();
  await confirmPassword(page, password);
  await page.getByRole('row', { name }).waitFor();
  return page.locator('code.secret').textContent();
}

const accessRow = (dialog, name) => dialog.locator(`[data-access="${name}"]`);

export const givenAccess = (demo) => ({
  'staff: a removed owner’s API keys end, except for those that another owner takes over': async () => {
    const house = await smallHouse(demo, 'Keys');
    const robin = await house.member('owner');
    const readOrders = (key) => api({ ...demo, key }, 'GET', '/api/v1/orders?consistency=linearizable');
    // The house's first key has no known maker, so neither has a key that it creates.
    const oldKey = await house.call('POST', '/keys', { name: 'Old newsletter', scopes: ['read'] });

    const robinsPage = await clerk(demo, '/admin/keys', robin, SMALL_PHONE);
    const websiteSecret = await createKey(robinsPage, 'Website', robin.password);
    const laptopSecret = await createKey(robinsPage, 'Laptop', robin.password);
    await robinsPage.getByRole('row', { name: 'Website' }).getByText('Robin Ash').waitFor();

    // Robin is told what would end, and has no way to keep it.
    await robinsPage.goto(`${demo.url}/admin/staff`);
    await button(robinsPage, 'Leave').click();
    const leaving = robinsPage.getByRole('dialog');
    await accessRow(leaving, 'Website').waitFor();
    await leaving.getByText('ask another owner to make the change for you').waitFor();
    assert.equal(await leaving.getByRole('radio').count(), 0);
    await checkAllViews(robinsPage, 'keys of an owner who leaves');

    await robinsPage.goto(`${demo.url}/account`);
    await robinsPage.locator('summary', { hasText: 'Delete my account' }).click();
    const notice = robinsPage.locator('[data-ending-access]');
    await notice.getByText('Laptop').waitFor();
    assert.doesNotMatch(await notice.textContent(), /Old newsletter/);
    await checkAllViews(robinsPage, 'keys of an account that is deleted');
    assert.deepEqual(robinsPage.complaints, []);

    const page = await clerk(demo, '/admin/staff', house.owner, SMALL_PHONE);
    await button(page, 'Change role: Robin Ash').click();
    const changing = page.getByRole('dialog', { name: 'Choose a role for Robin Ash' });
    await changing.getByRole('radio', { name: /^Manager/ }).check();
    await accessRow(changing, 'Website').waitFor();
    await page.keyboard.press('Escape');

    await button(page, 'Remove Robin Ash').click();
    const removing = page.getByRole('dialog', { name: 'Remove Robin Ash from the staff?' });
    await accessRow(removing, 'Website')
      .getByText(/usk_.*… · Read/)
      .waitFor();
    assert.equal(await removing.evaluate((dialog) => dialog.scrollTop), 0, 'a long dialog opens at its title');
    await removing.locator('h2:focus').waitFor();
    await accessRow(removing, 'Website').getByRole('radio', { name: 'End', checked: true }).focus();
    await page.keyboard.press('ArrowUp');
    await accessRow(removing, 'Website').getByRole('radio', { name: 'Take over', checked: true }).waitFor();
    assert.ok(await button(removing, 'Remove').isDisabled(), 'a key whose maker is unknown needs a choice');
    await button(removing.locator('[data-access-group=unknown]'), 'Take over all').click();
    await accessRow(removing, 'Old newsletter').getByRole('radio', { name: 'End' }).check();
    await checkAllViews(page, 'keys of an owner who is removed');
    await button(removing, 'Remove').click();
    await page.getByText('Enter your password to make this change.', { exact: true }).waitFor();
    await confirmPassword(page, house.owner.password);
    await page.locator(`[data-member="${robin.email}"]`).waitFor({ state: 'detached' });

    await readOrders(websiteSecret);
    await assert.rejects(readOrders(oldKey.secret), /: 401 /);
    await assert.rejects(readOrders(laptopSecret), /: 401 /);
    await page.goto(`${demo.url}/admin/keys`);
    await page.getByRole('row', { name: 'Website' }).getByText('Mara Lind').waitFor();
    await page.goto(`${demo.url}/admin/audit`);
    await page.getByText(/Mara Lind took over \d+ keys/).waitFor();
    assert.deepEqual(page.complaints, []);
  },
});
