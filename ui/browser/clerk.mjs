//! What scenarios at the box office share: a clerk's page, and ways to look at it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { signIn, until } from './demo.mjs';
import { barriers, DESK, PHONE, tooWide, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** A signed-in page that records in `printed` what it would print. */
export async function clerk(demo, path, who = undefined, options = DESK) {
  const page = await visitor(onAnotherDay(options));
  await page.addInitScript(() => {
    window.printed = [];
    window.print = () => {
      const paper = document.querySelector('.printout') ?? document.querySelector('main');
      window.printed.push({ text: paper.textContent, codes: [...paper.querySelectorAll('img')].map((code) => code.src), page: document.adoptedStyleSheets.at(-1)?.cssRules[0].cssText });
      dispatchEvent(new Event('afterprint'));
    };
  });
  await signIn(demo, page, who);
  await page.goto(demo.url + path);
  return page;
}
export const printed = async (page, nth) => (await page.waitForFunction((n) => window.printed[n], nth)).jsonValue();
export const focused = (page, selector) => page.locator(`${selector}:focus`).waitFor();
export const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });
/** Follows links one after the other, such as an entry of the menu and one of its tabs. */
export async function nav(page, ...names) {
  for (const name of names) await page.getByRole('link', { name, exact: true }).first().click();
}
export async function openSetting(page, name) {
  await page.locator('#side').getByRole('link', { name: /^Settings/ }).click();
  await page.getByLabel('Search settings').fill(name);
  await page.locator('[data-setting]', { hasText: name }).getByRole('link').click();
}
export async function confirmPassword(page, password) {
  await page.getByLabel('Your password').fill(password);
  await button(page, 'Confirm change').click();
}
export const clean = async (page) => assert.deepEqual([await barriers(page), await tooWide(page), page.complaints], [[], '', []]);

/** Types a number of tickets and Enter, and waits until they can be paid for. */
export async function hold(page, quantity) {
  await focused(page, '[data-cell]');
  await page.keyboard.type(String(quantity));
  await page.keyboard.press('Enter');
  await focused(page, '.given input');
}

/** The page is accessible, and fits both a phone and a desktop. */
export async function look(page, what) {
  assert.deepEqual(await barriers(page), [], what);
  for (const [name, { viewport }] of Object.entries({ phone: PHONE, desk: DESK })) {
    await page.setViewportSize(viewport);
    await until(`${what} fits a ${name}`, async () => !(await tooWide(page)));
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${what}-${name}.png`, fullPage: true });
  }
}
export const shows = (cells, ...expected) => until(`the page shows ${expected}`, async () => (await cells.allTextContents()).join() === expected.join(), 30_000);

export async function confirmDownload(page, password) {
  await page.getByLabel('Your password').fill(password);
  await button(page.getByRole('dialog'), 'Download').click();
}
/** Give the password if the page asks for it first. */
export async function downloaded(page, control, password = undefined) {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click().then(() => password && confirmDownload(page, password))]);
  return readFileSync(await file.path(), 'utf8');
}
