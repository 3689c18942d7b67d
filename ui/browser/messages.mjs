//! The page on which an organization writes its own words for its e-mails: by keyboard, on a phone, with mistakes, to the buyer.
import assert from 'node:assert/strict';
import { api, letters, showtimeLike, signIn, until } from './demo.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { alone, barriers, DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

async function owner(demo, path, options = DESK) {
  const page = await visitor(onAnotherDay(options));
  await signIn(demo, page);
  await page.goto(demo.url + path);
  await page.getByLabel('Subject', { exact: true }).waitFor();
  return page;
}
/** The e-mail in its frame. */
const mail = (page) => page.frameLocator('iframe:not(.coming)').locator('body');
const saved = (page) => page.getByText(/^Saved at/).waitFor();

/** Somebody buys at the box office and gets an e-mail. */
async function sold(demo, name) {
  const showtime = await showtimeLike(demo, 'Theater am Ufer');
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${showtime.id}/holds`, { best_available: { quantity: 2 } });
  const buyer = { name, email: `buyer${Date.now()}@example.org`, language: 'en' };
  const order = await api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', kind: 'cash' }, buyer });
  const written = async () => (await letters(demo, buyer.email)).findLast((one) => one.to === buyer.email);
  return { order, written };
}

export const messages = (demo) => ({
  'messages: an owner writes an e-mail, sees it with a real order, has a test sent, and buyers get it': alone(async () => {
    await sold(demo, 'Juno Hazel');
    const page = await owner(demo, '/admin/messages');
    await mail(page).getByText('Hello Juno Hazel,').waitFor();
    const subject = page.getByLabel('Subject', { exact: true });
    await subject.fill('See you soon at ');
    await page.locator('[data-variable=event]').click();
    assert.equal(await subject.inputValue(), 'See you soon at [event]');
    await page.keyboard.press('Backspace');
    assert.equal(await subject.inputValue(), 'See you soon at ');
    await page.keyboard.press('Control+z');
    await page.getByLabel('Text', { exact: true }).fill('[If recipient’s name is known]Hello');
    await page.getByText('A condition has no end. Type [End] after').waitFor();
    await page.keyboard.type('[End]');
    await saved(page);
    await page.getByLabel('Text', { exact: true }).fill('Enjoy!');
    await page.keyboard.press('Control+a');
    await page.getByText('Show something only in some cases').click();
    await page.getByLabel('Show only if').selectOption('tickets > 1');
    await page.getByRole('button', { name: 'Add the condition' }).click();
    await page.getByLabel('Show as code').check();
    assert.equal(await subject.inputValue(), 'See you soon at {{ event }}');
    assert.equal(await page.getByLabel('Text', { exact: true }).inputValue(), '{% if tickets > 1 %}Enjoy!{% endif %}');
    await page.getByLabel('Text', { exact: true }).fill('Dear {{ nmae }},\n\n{{ shows }}');
    // The mistake is named, and nothing that one sees is lost.
    await page.getByText('Line 1, column 9: there is no variable called “nmae”.').waitFor();
    assert.ok(await page.getByRole('button', { name: 'Use this text' }).isDisabled());
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('Text', { exact: true }).fill('Dear {{ name }},\n\n{{ shows }}\n\n{{ button }}');
    await saved(page);
    await mail(page).getByText('Dear Juno Hazel,').waitFor();
    assert.match(await page.locator('[data-subject]').textContent(), /^See you soon at .+/);
    await page.getByRole('button', { name: 'Send me a test' }).click();
    await page.getByText(`the test for ${demo.clerk.email} stays in the outbox.`).waitFor();
    const test = await until('the test is written', async () => (await letters(demo, demo.clerk.email)).findLast((one) => one.to === demo.clerk.email && one.subject.startsWith('Test: See you soon')));
    assert.match(test.text, /^Dear Juno Hazel,/);
    // Nobody gets a draft.
    const before = await sold(demo, 'Ben');
    assert.match((await until('the e-mail is written', before.written)).subject, /^Your tickets: /);
    await page.getByRole('button', { name: 'Use this text' }).click();
    await page.getByText('From now on, these e-mails use your text.').waitFor();
    const after = await sold(demo, 'Cleo');
    const written = await until('the e-mail is written', after.written);
    assert.match(written.subject, /^See you soon at /);
    assert.match(written.text, /^Dear Cleo,/);
    await page.getByRole('button', { name: 'Plain text' }).click();
    await page.getByText('Dear Juno Hazel,').waitFor();
    await page.getByRole('button', { name: 'Back to the original' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the original' }).click();
    await until('the original is back', async () => (await subject.inputValue()) === 'Your tickets: {{ event }} ({{ order }})');
    assert.match((await after.written()).subject, /^Your tickets: /);
    assert.deepEqual(page.complaints, []);
  }),

  'messages: a draft is there again in its own language, whoever left without saving': alone(async () => {
    const page = await owner(demo, '/admin/messages/moved');
    await page.getByRole('button', { name: 'Deutsch' }).click();
    await until('the German text is there', async () => (await page.getByLabel('Subject', { exact: true }).inputValue()).includes('Neuer Termin'));
    let stored = false;
    page.on('response', (response) => (stored ||= response.request().method() === 'PUT' && response.ok()));
    await page.getByLabel('Subject', { exact: true }).fill('Neuer Abend: {{ event }}');
    // At once, by keyboard, to another e-mail and back.
    await page.getByRole('link', { name: /^Refund/ }).focus();
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Refund', level: 1 }).waitFor();
    await until('it is saved', () => stored);
    await until('it is there again', async () => page.getByRole('link', { name: /^New date/ }).click().then(() => page.getByLabel('Subject', { exact: true }).inputValue()).then((text) => text === 'Neuer Abend: [event]'));
    assert.equal(await page.getByLabel('Subject', { exact: true }).inputValue(), 'Neuer Abend: [event]');
    await page.getByRole('button', { name: 'Back to the original' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the original' }).click();
    await until('the original is back', async () => (await page.getByLabel('Subject', { exact: true }).inputValue()).includes('Neuer Termin'));
    assert.deepEqual(page.complaints, []);
  }),

  'messages: the page fits and can be used by all': async () => {
    const page = await owner(demo, '/admin/messages/cancelled', SMALL_PHONE);
    await mail(page).getByText('has been cancelled').waitFor();
    await checkAllViews(page, 'messages');
    // The e-mail itself is as narrow as the narrowest phone.
    const frame = await (await page.locator('iframe:not(.coming)').elementHandle()).contentFrame();
    assert.ok(await frame.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(page.complaints, []);
  },
});
