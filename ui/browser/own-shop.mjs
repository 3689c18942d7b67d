// One theatre's shop with its own logo, telephone number, links and translations.
import assert from 'node:assert/strict';
import { button, clerk, look, openSetting } from './clerk.mjs';
import { until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';
import { barriers, PHONE, tooWide, visitor } from './visitor.mjs';

/** Black letters on a transparent ground. */
async function logo(page, size = { width: 480, height: 120 }) {
  const data = await page.evaluate((size) => {
    const canvas = Object.assign(document.createElement('canvas'), size);
    Object.assign(canvas.getContext('2d'), { font: 'bold 100px serif' }).fillText('Lantern', 10, 100);
    return canvas.toDataURL('image/png').split(',')[1];
  }, size);
  return { name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from(data, 'base64') };
}

async function save(page) {
  await button(page, 'Save').click();
  await page.getByText('Saved. Customers can see it now.').waitFor();
}

export const ownShop = (demo) => ({
  'own shop: a theatre sets its logo, number, links and translations, and a German phone sees them': async () => {
    const { owner, event, showtime, call } = await smallHouse(demo, 'Lantern');
    const texts = { summary: 'A quiet evening.', summaries: { de: 'Ein stiller Abend.' } };
    const { organization } = await call('PATCH', `/events/${event}`, texts);
    const staff = await clerk(demo, '/admin/looks', owner);
    await staff.getByLabel('Telephone number for customers').fill('+43 (0)1 234 56 78');
    const logoPart = staff.getByRole('group', { name: 'Logo', exact: true });
    await logoPart.getByLabel('Upload a picture').setInputFiles(await logo(staff, { width: 2400, height: 120 }));
    await logoPart.getByRole('alert').waitFor();
    await button(staff, 'Save').click();
    await staff.getByText('Saved, but without the picture').waitFor();
    await look(staff, 'branding-refused');
    for (const name of ['Logo', 'Icon']) {
      const part = staff.getByRole('group', { name, exact: true });
      await part.getByLabel('Upload a picture').setInputFiles(await logo(staff));
      await button(part, 'Remove').waitFor();
    }
    await button(staff, 'Add a link').click();
    await staff.getByLabel('Label', { exact: true }).fill('Your visit');
    await staff.getByLabel('Web address').fill('htps://lantern.example');
    await staff.keyboard.press('Tab');
    await staff.getByText('A web address starts with “https://”, not “htps://”.').waitFor();
    await look(staff, 'branding-link');
    await staff.getByLabel('Web address').fill('lantern.example/visit');
    await staff.keyboard.press('Tab');
    await save(staff);
    await look(staff, 'branding');
    await openSetting(staff, 'Translations');
    await staff.getByLabel('Child: German').fill('Kind');
    await staff.getByLabel('Your visit: German').fill('Ihr Besuch');
    await save(staff);
    await look(staff, 'translations');

    const page = await visitor({ ...PHONE, locale: 'de-AT' });
    const search = `/search?organization=${organization}&q=House`;
    await until('the event is found', async () => (await call('GET', search)).items[0]?.summaries);
    await page.goto(`${demo.url}/?organization=${organization}`);
    const card = page.locator('.event');
    assert.doesNotMatch(await card.innerText(), /Vienna/);
    await button(page, 'Filter').tap();
    await page.getByLabel('Preis').waitFor();
    assert.equal(await page.getByLabel('Stadt').count(), 0);
    await page.getByRole('combobox', { name: 'Suchen' }).fill('House');
    await page.keyboard.press('Enter');
    await card.getByText('Ein stiller Abend.').waitFor();
    await card.getByRole('link').tap();
    await page.waitForURL(/\/events\//);
    await page.goBack();
    await card.getByText('Ein stiller Abend.').waitFor();

    await page.waitForFunction(() => {
      const drawn = document.querySelector('.brand span');
      return drawn && getComputedStyle(drawn, '::after').backgroundColor === getComputedStyle(drawn).color;
    });
    const footer = page.getByRole('contentinfo');
    const target = (name) => footer.getByRole('link', { name }).getAttribute('href');
    assert.deepEqual(
      [await target('234 56 78'), await target('Ihr Besuch')],
      ['tel:+4312345678', 'https://lantern.example/visit'],
    );
    await footer.getByRole('link', { name: 'Hilfe' }).tap();
    await page.getByRole('complementary').getByRole('link', { name: '234 56 78' }).waitFor();
    assert.doesNotMatch(await page.locator('main').innerText(), /Veranstalter/);
    assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);

    const places = [{ id: 'r0s0', ticket_type: 'child' }];
    const { id, token } = await call('POST', `/showtimes/${showtime}/holds`, { places });
    await page.goto(`${demo.url}/c/${id}#${token}`);
    await page.locator('option:checked', { hasText: 'Kind' }).waitFor({ state: 'attached' });
    await call('POST', '/orders', { holds: [id], payment: { method: 'box_office', kind: 'cash' } });
    await page.reload();
    await page.locator('.pass').getByText('Kind').waitFor();
    await page.getByRole('row', { name: 'Kind' }).waitFor();
    assert.deepEqual([...staff.complaints, ...page.complaints], []);
  },
});
