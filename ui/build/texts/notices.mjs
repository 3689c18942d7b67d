//! Fills in the files of `public/` that speak without the pages' scripts. Their texts are in `locales/LANGUAGE/notices.json`.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compiled, languages, read } from './locales.mjs';

const PUBLIC = join(import.meta.dirname, '../../public');
const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** The title and text of a notice, in the languages that have it. */
const notice = (key) =>
  languages()
    .filter((language) => read(language, 'notices')[key])
    .map((language) => [language, [key, `${key}.more`].map((each) => compiled(language, 'notices')[each])]);

/** For each file, its placeholders and what replaces them. */
const FILLINGS = {
  'theme.js': () => ({ '[/* languages */]': JSON.stringify(languages()) }),
  'old-browser.js': () => ({ '{/* texts */}': JSON.stringify(Object.fromEntries(notice('too.old'))) }),
  'closed.html'() {
    const [[, english], ...others] = notice('unreachable').map(([language, texts]) => [language, texts.map(escaped)]);
    const sections = others.map(
      ([tag, [title, text]]) => `<section lang="${tag}"><h2>${title}</h2><p>${text}</p></section>`,
    );
    return { '<!--title-->': english[0], '<!--text-->': english[1], '<!--translations-->': sections.join('\n') };
  },
};

export function filled(file) {
  let text = readFileSync(join(PUBLIC, file), 'utf8');
  for (const [placeholder, value] of Object.entries(FILLINGS[file]())) {
    if (!text.includes(placeholder)) throw new Error(`public/${file} lacks ${placeholder}`);
    text = text.replaceAll(placeholder, () => value);
  }
  // Nothing minifies these scripts, and every page waits for `theme.js`.
  return file.endsWith('.js') ? text.replaceAll(/^ *(\/\/.*\n)?/gm, '') : text;
}

export const notices = () => ({
  name: 'texts:notices',
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const file = request.url.slice(1).split('?')[0];
      if (!Object.hasOwn(FILLINGS, file)) return next();
      response.setHeader('content-type', `text/${file.endsWith('.js') ? 'javascript' : 'html'}; charset=utf-8`);
      response.end(filled(file));
    });
  },
  writeBundle({ dir }) {
    for (const file of Object.keys(FILLINGS)) writeFileSync(join(dir, file), filled(file));
  },
});
