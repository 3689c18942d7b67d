//! The manual and the API reference, which every node serves without loading anything from other sites.
import assert from 'node:assert/strict';
import { button, clerk } from './clerk.mjs';
import { DESK, PHONE, tooWide, visitor } from './visitor.mjs';

/** Collects what must not happen in the tabs of a window but `ignored`: errors, and requests to other origins. */
function watch(context, origin, ignored = undefined) {
  const flaws = [];
  context.on('weberror', (error) => flaws.push(String(error.error())));
  context.on('console', (message) => {
    if (message.type() === 'error' && message.page() !== ignored) flaws.push(message.text());
  });
  context.on('request', (request) => new URL(request.url()).origin !== origin && flaws.push(request.url()));
  return flaws;
}

export const manual = (demo) => ({
  'manual: a clerk follows Help from the desk, and searches the manual on a phone': async () => {
    const desk = await clerk(demo, '/admin/desk', undefined, PHONE);
    await button(desk.locator('.thumb'), 'More').click();
    const flaws = watch(desk.context(), demo.url, desk);
    // The link leads to the contents until the table of help pages has been loaded.
    const help = desk.getByRole('link', { name: 'Help', exact: true }).and(desk.locator('[href*="/guide/"]'));
    const [page] = await Promise.all([desk.context().waitForEvent('page'), help.click()]);
    await page.waitForURL(`${demo.url}/manual/guide/desk`);
    assert.equal(desk.url(), `${demo.url}/admin/desk`);
    // The sidebar is rendered by the scripts, so the search works once it is there.
    await page.locator('.VPSidebarItem.is-active').waitFor({ state: 'attached' });
    assert.equal(await tooWide(page), '');

    await button(page, 'Search').click();
    await page.getByRole('searchbox').fill('cash up');
    await page.locator('.VPLocalSearchBox a[href^="/manual/guide/till#"]').first().click();
    await page.getByRole('heading', { name: /cash up/i, level: 1 }).waitFor();
    assert.deepEqual([await tooWide(page), flaws], ['', []]);
  },

  'docs: a programmer finds an operation in the API reference, and sends it to the node': async () => {
    const page = await visitor(DESK);
    const flaws = watch(page.context(), demo.url);
    const listed = Promise.withResolvers();
    await page.route('**/api-viewer.js', (route) => listed.promise.then(() => route.continue()));
    await page.goto(`${demo.url}/docs`);
    // The list does not wait for the viewer.
    await page.getByRole('link', { name: 'List events', exact: true }).waitFor();
    listed.resolve();
    await page.waitForFunction(() => window.Scalar);
    await page.getByLabel('Search').fill('post /VOUCHERS');
    assert.equal(await page.getByRole('link', { name: 'List events', exact: true }).count(), 0);
    await page.getByRole('link', { name: 'Create a voucher', exact: true }).click();
    await page.getByRole('heading', { name: 'Create a voucher' }).first().waitFor();
    assert.equal(await page.getByText('Catalogue', { exact: true }).count(), 0, 'the viewer has only one group');
    await page.getByText('This page searches one group').waitFor();
    await page.goBack();
    await page.getByRole('link', { name: 'Create a voucher', exact: true }).waitFor();
    assert.equal(await page.getByLabel('Search').inputValue(), 'post /VOUCHERS');
    await page.getByLabel('Search').fill('hold seats');
    assert.equal(await page.getByRole('row').first().getByRole('link').textContent(), 'Hold seats');
    await page.getByLabel('Search').fill('');
    await page.getByRole('link', { name: 'Vouchers', exact: true }).click();
    await page.getByText('Introduction', { exact: true }).first().click();
    await page.getByLabel('Bearer Token').first().fill(demo.key);
    await button(page, /Search/)
      .first()
      .click();
    await page.getByRole('combobox').fill('List vouchers');
    await page
      .getByRole('option', { name: /List vouchers/ })
      .first()
      .click();
    await button(page, /^Test Request.*get \/api\/v1\/vouchers\)/i).click();
    const [response] = await Promise.all([
      page.waitForResponse((one) => one.url().startsWith(`${demo.url}/api/v1/vouchers`)),
      button(page, /^Send get request/).click(),
    ]);
    assert.equal(await response.request().headerValue('authorization'), `Bearer ${demo.key}`);
    assert.equal(response.status(), 200);
    await page.getByRole('dialog').getByText('"items"').first().waitFor();
    assert.deepEqual(flaws, []);
  },
});
