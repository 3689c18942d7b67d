//! `npm run texts -- LANGUAGE` lists the texts that a language lacks, on the pages and on the server.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FOLDER, formsOf, isForStaff, missingForms, namesIn, read } from './locales.mjs';

const language = process.argv[2] ?? '';
if (!/^[a-z]{2,3}(-[A-Za-z\d]{2,8})*$/.test(language)) {
  console.error('Name a language by its tag, as in: npm run texts -- fr');
  process.exit(2);
}

/** A file's number of texts, and the keys that it lacks. */
function ofPages(name) {
  const [english, own] = [formsOf(read('en', name)), formsOf(read(language, name))];
  const missing = [...english].flatMap(([key, { one }]) => {
    if (!own.has(key)) return key;
    return one ? missingForms(language, own.get(key)).map((form) => `${key}_${form}`) : [];
  });
  return { title: `ui/locales/${language}/${name}.json`, all: english.size, missing };
}

/** The keys in a TOML file that has one on each line, with their table's name before them. */
function keysOf(toml) {
  const lines = toml.replace(/^\s*#.*|"""(?:\\[^]|[^])*?"""/gm, '').matchAll(/^(?:\[+([\w.-]+)\]|([\w.-]+) *=)/gm);
  let table;
  return [...lines].flatMap(([, header, key]) => {
    table = header ?? table;
    return key ? `${table}.${key}` : [];
  });
}

/** The same for each section of the server's file, whose name has no region. */
function ofServer() {
  const path = (tag) => `api/translations/locales/${tag.split('-')[0]}.toml`;
  const [english, own] = ['en', language]
    .map((tag) => join(FOLDER, '../..', path(tag)))
    .map((file) => (existsSync(file) ? keysOf(readFileSync(file, 'utf8')) : []));
  return [...new Set(english.map((key) => key.split('.')[0]))].map((section) => {
    const all = [...new Set(english)].filter((key) => key.startsWith(`${section}.`));
    const missing = all.filter((key) => !own.includes(key));
    return { title: `${path(language)} [${section}]`, all: all.length, missing };
  });
}

const names = namesIn('en');
const parts = Object.entries({
  'The shop': names.filter((name) => !isForStaff(name)).map(ofPages),
  'The staff pages': names.filter(isForStaff).map(ofPages),
  'The server': ofServer(),
});
for (const { title, all, missing } of parts.flatMap(([, files]) => files)) {
  if (missing.length === all) console.log(`${title} lacks all ${all}`);
  else if (missing.length) console.log([`${title} lacks`, ...missing].join('\n    '));
}
for (const [part, files] of parts) {
  const total = (count) => files.reduce((sum, file) => sum + count(file), 0);
  console.log(`${part}: ${total((file) => file.missing.length)} of ${total((file) => file.all)} texts are missing`);
}
