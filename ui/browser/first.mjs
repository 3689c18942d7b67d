//! A new house is greeted with a checklist, looks around in an example, and removes it with one click.
import assert from 'node:assert/strict';
import { api, signIn, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { barriers, DESK, tooWide, visitor } from './visitor.mjs';

export const first = (demo) => ({
  'first: a new house fills itself with an example, tries it out, and removes it': async () => {
    const { house, owner } = await newHouse(demo, `Neuhof ${Date.now()}`);
    const page = await visitor(DESK);
    await signIn(demo, page, owner);
    const button = (name) => page.getByRole('button', { name });
    const good = async () => assert.deepEqual([await barriers(page), await tooWide(page), page.complaints], [[], '', []]);
    const [{ organization }] = (await api(house, 'GET', '/api/v1/organizations')).items.map(({ id }) => ({ organization: id }));
    const example = async () => (await api(house, 'GET', `/api/v1/organizations/${organization}/example`)).example;

    await page.goto(`${demo.url}/admin`);
    await page.locator('[data-checklist=venue]').waitFor();
    await good();

    await button('Add example data').click();
    await page.locator('section[data-example=there]').waitFor();
    await page.locator('[data-date]').first().waitFor();
    // What is not the house's own leaves its first step where it was.
    await page.locator('[data-checklist=venue]').waitFor();
    await good();
    const { events, orders } = await example();
    await page.goto(`${demo.url}/admin/dates/${events[0]}`);
    await page.locator('.tabs [data-example]').waitFor();

    // One of its dates goes with its orders; then all the rest.
    const dates = page.locator('tr[data-date]');
    await dates.first().waitFor();
    const before = await dates.count();
    await dates.last().getByRole('checkbox').check();
    await button('Delete…').click();
    await button('Delete 1 performance').click();
    await until('the date is gone', async () => (await dates.count()) === before - 1);
    assert.ok((await example()).orders < orders);

    await page.goto(`${demo.url}/admin`);
    await button('Remove the example').click();
    const sheet = page.getByRole('dialog');
    assert.equal(await sheet.locator('[data-part=events]').innerText(), '3');
    await good();
    await sheet.getByRole('button', { name: 'Remove the example' }).click();
    await page.locator('section[data-example]').waitFor({ state: 'detached' });
    await button('Add example data').waitFor();
    assert.deepEqual([await example(), (await api(house, 'GET', '/api/v1/orders')).items, (await api(house, 'GET', `/api/v1/venues?organization=${organization}`)).items], [null, [], []]);
    await good();
  },
});
