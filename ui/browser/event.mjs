//! Staff write an event: saved while they type, two at a time, shown to buyers only when it is published, and nothing is lost.
import assert from 'node:assert/strict';
import { api, signIn, until } from './demo.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const title = (page) => page.getByLabel('Title', { exact: true });
const saved = (page) => page.locator('.head [data-saved=true]').waitFor();
const idOf = (page) => /\/admin\/event\/(evt_\w+)/.exec(page.url())?.[1];
/** A name that no other run of these scenarios has. */
const named = (name) => `${name} ${Math.random().toString(36).slice(2, 8)}`;

export const events = (demo) => {
  const read = (id) => api(demo, 'GET', `/api/v1/events/${id}`);
  const make = (body) => api(demo, 'POST', '/api/v1/events', body);
  /** Opens an event's page as staff do. */
  async function open(id) {
    const page = await visitor(onAnotherDay(DESK));
    await signIn(demo, page);
    await page.goto(`${demo.url}/admin/event/${id}`);
    await title(page).waitFor();
    return page;
  }

  return {
    'staff write an event, publish it, and change it without buyers seeing that at once': async () => {
      const page = await open('new');
      const name = named('The Glass Orchard');
      await title(page).pressSequentially(name);
      await until('it has an address', () => idOf(page));
      // The page stays as it is: whoever types goes on.
      await page.keyboard.type('!');
      await page.getByLabel('In one sentence').fill('An orchard of glass.');
      await page.getByLabel('Description', { exact: true }).fill('One.\n\n**Two.**');
      await page.getByRole('group', { name: 'What customers see' }).locator('strong', { hasText: 'Two.' }).waitFor();
      await page.getByLabel('Category').fill('Theatre');
      await page.getByLabel('Languages').selectOption({ label: 'Turkish' });
      await page.getByLabel('Tags').fill('new writing');
      await page.getByLabel('Tags').press('Enter');
      await page.getByLabel('Minimum age').fill('12');
      await page.getByLabel('Intervals').selectOption('No interval');
      await page.getByLabel('Customers can refund tickets themselves').check();
      const picture = { name: 'poster.png', mimeType: 'image/png', buffer: await page.screenshot({ clip: { x: 0, y: 0, width: 240, height: 150 } }) };
      await page.locator('input[type=file]').setInputFiles([picture, { ...picture, name: 'second.png' }, { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('no picture') }]);
      await page.getByText('notes.txt could not be used').waitFor();
      await page.getByLabel('Description for people who can’t see it').nth(1).fill('A tree of glass');
      await page.getByRole('button', { name: 'Move up: Picture 2' }).click();
      await page.getByText('Cropping').first().click();
      await page.locator('[data-focus] .whole').first().click({ position: { x: 1, y: 1 } });
      await page.getByRole('button', { name: 'Add a question' }).click();
      await page.keyboard.type('Which coat?');
      await page.getByRole('combobox', { name: 'Answer' }).selectOption('choice');
      await page.getByText('Add at least two choices.').waitFor();
      await page.getByLabel('Choices, one on each line').fill('Red\nBlue');
      await saved(page);
      assert.deepEqual([await barriers(page), await tooWide(page)], [[], '']);
      await page.setViewportSize(PHONE.viewport);
      assert.equal(await tooWide(page), '');
      await page.setViewportSize(DESK.viewport);
      const event = await read(idOf(page));
      assert.deepEqual([event.title, event.state, event.category, event.languages, event.tags, event.age_limit, event.intervals, event.refunds.until_minutes_before_start], [`${name}!`, 'draft', 'theatre', ['tr'], ['new writing'], 12, 0, 1440]);
      assert.deepEqual([event.images.map((one) => one.alt), event.images[0].focus.x < 3], [['A tree of glass', ''], true]);
      assert.deepEqual(event.questions.map(({ text, kind, choices }) => [text, kind, choices]), [['Which coat?', 'choice', ['Red', 'Blue']]]);

      await page.getByRole('link', { name: 'Description of a picture' }).waitFor();
      assert.equal(await page.getByRole('link', { name: 'Next: add performances' }).getAttribute('href'), `/admin/dates/${event.id}`);
      await page.getByRole('button', { name: 'Publish event' }).click();
      await page.getByText('Your event is published.').waitFor();
      // From here on buyers see a change when that is wanted; until then this browser keeps it, and shows how it will be.
      await title(page).fill(`${name}?`);
      await page.getByText('1 change not published').waitFor();
      const [preview] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: 'Preview as a customer' }).click()]);
      await preview.getByRole('heading', { name: `${name}?` }).waitFor();
      assert.equal((await read(event.id)).title, `${name}!`);
      await preview.getByAltText('A tree of glass').waitFor();
      await page.getByRole('button', { name: 'Update event' }).click();
      await page.getByText('Customers now see your changes.').waitFor();
      assert.equal((await read(event.id)).title, `${name}?`);
      assert.deepEqual(page.complaints, []);
    },

    'two people write the same event': async () => {
      const event = await make({ title: named('Together') });
      const [ada, grace] = await Promise.all([open(event.id), open(event.id)]);
      await Promise.all([ada.getByLabel('In one sentence').fill('By Ada'), grace.getByLabel('Accessibility', { exact: true }).fill('By Grace')]);
      await until('both are there', async () => {
        const { summary, accessibility } = await read(event.id);
        return summary === 'By Ada' && accessibility === 'By Grace';
      });
      await Promise.all([saved(ada), saved(grace)]);
      // The same field: the second one is asked, and nothing is overwritten before.
      await ada.getByLabel('Description', { exact: true }).fill('Ada’s text');
      await grace.getByLabel('Description', { exact: true }).fill('Grace’s text');
      const asked = await until('one of them is asked', async () => {
        for (const page of [ada, grace]) if (await page.locator('[data-both=description]').isVisible()) return page;
        return undefined;
      }, 30_000);
      const [mine, theirs] = asked === ada ? ['Ada’s text', 'Grace’s text'] : ['Grace’s text', 'Ada’s text'];
      assert.equal((await read(event.id)).description, theirs);
      await asked.locator('[data-both=description]').getByText(theirs).waitFor();
      await asked.getByRole('button', { name: 'Keep mine' }).click();
      await until('that counts', async () => (await read(event.id)).description === mine);
    },
  };
};
