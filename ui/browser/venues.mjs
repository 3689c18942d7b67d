//! A house's first venue and plans: from a few numbers, and from the spreadsheets that houses have.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { api, signIn } from './demo.mjs';
import { barriers, DESK, tooWide, visitor } from './visitor.mjs';

const sample = (name) => ({ name, mimeType: 'application/octet-stream', buffer: readFileSync(new URL(`samples/${name}`, import.meta.url)) });
const csv = (text, encoding) => ({ name: 'stalls.csv', mimeType: 'text/csv', buffer: Buffer.from(text, encoding) });

export const venues = (demo) => ({
  'venues: a venue is added, and gets its plans from numbers and from spreadsheets': async () => {
    const page = await visitor(DESK);
    await signIn(demo, page);
    const button = (name) => page.getByRole('button', { name });
    const good = async () => assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);
    const name = `Studio ${Date.now()}`;
    await page.goto(`${demo.url}/admin/venues/new`);
    await page.getByLabel('Name', { exact: true }).fill(name);
    await page.getByRole('textbox', { name: 'Town' }).fill('Graz');
    await page.getByLabel('Place on the map').fill('47,0707 15,4395');
    await button('Add venue').click();
    await page.getByRole('link', { name: `Generate a plan: ${name}` }).click();

    // The drawing is there before the server has said anything; what it refuses stands beside its field.
    await page.getByLabel('Rows', { exact: true }).fill('6');
    await page.locator('canvas[data-drawn="120"]').waitFor();
    await page.getByLabel('Wheelchair spaces').fill('A1, Z9');
    await page.locator('.field:has-text("Wheelchair spaces") .wrong').waitFor();
    await page.getByLabel('Wheelchair spaces').fill('A1');
    await button('Add a price band').click();
    await page.locator('.legend:has-text("Band 2 60")').waitFor();
    await button('Save plan for 120 people').waitFor();
    await good();
    await button('Save plan for 120 people').click();
    const stored = async () => api(demo, 'GET', `/api/v1/plans/${await page.locator('[data-stored]').getAttribute('data-stored')}/geometry`);
    const hall = await stored();
    assert.deepEqual(hall.places.filter(({ attributes }) => attributes?.includes('wheelchair')).map(({ number, row }) => [hall.rows[row].label, number]), [['A', '1']]);
    assert.deepEqual(hall.categories.map((of, i) => [of.name, hall.places.filter(({ category }) => category === i).length]), [['Standard', 60], ['Band 2', 60]]);

    // Seats that are there twice are shown, on the plan and in the file.
    const { venue } = await api(demo, 'GET', `/api/v1/plans/${await page.locator('[data-stored]').getAttribute('data-stored')}`);
    await page.goto(`${demo.url}/admin/plan-import/${venue}`);
    const choose = (file) => page.locator('input[type=file]').setInputFiles(file);
    await choose(csv('Großer Saal;;\nReihe;Platz;Wo\nA;1-4;Parkett\nA;4;Parkett\n', 'latin1'));
    await page.getByRole('radio', { name: 'Großer Saal (Western European)' }).check();
    await page.getByText('Still missing').first().waitFor();
    await page.getByLabel('Column Wo').selectOption('section');
    await page.getByLabel('Price band of all seats').fill('Best');
    await page.locator('[data-finding=wrong]').getByRole('button', { name: 'Show on the plan' }).click();
    await page.getByRole('heading', { name: 'Line 4 of the table' }).waitFor();
    // Pointing at a seat names it, and shows its line.
    const picture = page.locator('figure canvas');
    const { width, height } = await picture.boundingBox();
    for (let y = height - 60; y > 0 && !(await page.locator('figure .tip').count()); y -= 30) {
      await picture.click({ position: { x: width / 2 - 70, y } });
    }
    await page.locator('figure .tip').getByText(/^Parkett A-\d · Best$/).waitFor();
    await page.getByRole('heading', { name: 'Line 3 of the table' }).waitFor();
    await good();

    // Titles, merged cells, hidden sheets; and a hall that somebody drew, with its prices in colours and its stage below.
    await choose(sample('hall.xlsx'));
    await button('Save plan for 8 people').waitFor();
    await choose(sample('hall.ods'));
    await button('Save plan for 8 people').click();
    assert.deepEqual((await stored()).places.map(({ label }) => label).slice(3, 5), ['Parkett A-4', 'Parkett B-1']);
    await button('Add another plan').click();
    await choose(sample('drawn.xlsx'));
    await button('Save plan for 68 people').click();
    const drawn = await stored();
    assert.deepEqual(drawn.categories.map((of) => of.name).sort(), ['Kategorie 1 (45 €)', 'Kategorie 2 (30 €)']);
    const front = drawn.places.reduce((a, b) => (b.y < a.y ? b : a));
    assert.equal(drawn.rows[front.row].label, 'A');

    // All three are among the venue's plans, each with its drawing.
    await page.getByRole('link', { name: 'All plans' }).click();
    const card = page.locator(`[data-venue="${venue}"]`);
    await card.scrollIntoViewIfNeeded();
    for (const seats of [120, 8, 68]) await card.locator(`canvas[data-drawn="${seats}"]`).waitFor();
    await good();
    assert.deepEqual(page.complaints, []);
  },
});
