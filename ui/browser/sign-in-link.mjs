// The one form and its e-mailed link, for scenarios that pass through them.
import { letters, until } from './demo.mjs';

const linksTo = async (demo, email) =>
  (await letters(demo, email)).flatMap(({ text }) => /\/find\S*#usl_\S+/.exec(text) ?? []);

/** Fills in the form that is on the page, and returns the link that it sends. */
export async function askForLink(demo, page, email) {
  const before = await linksTo(demo, email);
  const send = page.getByRole('button', { name: 'E-mail me a link' });
  const form = page.locator('form', { has: send });
  await form.getByRole('textbox', { name: 'E-mail' }).fill(email);
  await form.getByRole('button').click();
  await form.locator('[data-sent]').waitFor();
  const isNew = (link) => !before.includes(link);
  return demo.url + (await until('the link is written', async () => (await linksTo(demo, email)).find(isNew)));
}

export async function followLink(page, link) {
  await page.goto(link);
  await page.getByRole('button', { name: 'Sign in on this device' }).click();
  await page.waitForURL(({ hash }) => !hash);
}

export const signInByLink = async (demo, page, email) => followLink(page, await askForLink(demo, page, email));
