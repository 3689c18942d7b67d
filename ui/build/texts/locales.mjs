//! Reads `locales/LANGUAGE/NAME.json`, which is in i18next's format v4, and turns it into what the pages load.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const FOLDER = join(import.meta.dirname, '../../locales');
const PLURAL = /^(.+)_(zero|one|two|few|many|other)$/;

/** The names of a language's files, without `.json`. */
export const namesIn = (language) =>
  readdirSync(join(FOLDER, language)).flatMap((file) => (file.endsWith('.json') ? file.slice(0, -5) : []));

export const isForStaff = (name) => name.startsWith('admin');

/** A file's texts. A missing file has none. */
export function read(language, name) {
  const file = join(FOLDER, language, `${name}.json`);
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  } catch (cause) {
    throw new Error(`${file}: ${cause.message}`, { cause });
  }
}

/** Each key's forms by plural category; a text that does not count has only `other`. Weblate leaves untranslated forms empty. */
export function formsOf(texts) {
  const keys = new Map();
  for (const [written, text] of Object.entries(texts)) {
    const [, key = written, category = 'other'] = PLURAL.exec(written) ?? [];
    if (text) keys.set(key, { ...keys.get(key), [category]: text });
  }
  return keys;
}

/** The form for any number. Weblate writes no `other` for languages such as Polish, where only fractions have it. */
const general = (forms) => forms?.other ?? forms?.many;

/** The plural forms that a counted text lacks. Those that only fractions and millions have may be left out. */
export function missingForms(language, forms) {
  const rules = new Intl.PluralRules(language);
  return [...new Set(Array.from({ length: 200 }, (_, n) => rules.select(n)))].filter(
    (form) => !(form === 'other' ? general(forms) : forms[form]),
  );
}

/** The tags of all languages, with English first. */
export function languages() {
  const folders = readdirSync(FOLDER, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return [...new Set(['en', ...folders.map(({ name }) => name).sort()])];
}

/** The languages that are offered on the staff pages: those that have begun to translate them. */
export const staffLanguages = () => languages().filter((language) => formsOf(read(language, 'admin')).size > 0);

/**
 * What `say` looks up: `key` for the form `other`, and `key#few` and so on for those that differ from it. English fills the
 * gaps. Its singular is `key#1`, so that it is chosen by English rules in any language: French has 0 in the singular, too.
 */
export function compile(language, texts, english) {
  const own = formsOf(language === 'en' ? {} : texts);
  const words = {};
  for (const [key, { one, other }] of formsOf(english)) {
    const translated = own.get(key);
    words[key] = general(translated) ?? other;
    for (const [form, text] of Object.entries(general(translated) ? translated : { 1: one })) {
      if (text && text !== words[key]) words[`${key}#${form}`] = text;
    }
  }
  return words;
}

/**
 * The keys of `reasons` are the API's bare codes, which get a prefix to keep them apart from other texts. English does not
 * fill their gaps: the text of the refusal's code does, in the visitor's language.
 */
export function compiled(language, name) {
  const own = read(language, name);
  const words = compile(language, own, read('en', name));
  if (name !== 'reasons') return words;
  const known = formsOf(own);
  const translated = Object.entries(words).filter(([code]) => known.has(code) || known.has(code.split('#')[0]));
  return Object.fromEntries(translated.map(([code, text]) => [`reason.${code}`, text]));
}

/** The texts of all files that the build writes, by `LANGUAGE.NAME`. */
export function allCompiled() {
  const [all, ofStaff] = [languages(), staffLanguages()];
  return new Map(
    namesIn('en').flatMap((name) =>
      (isForStaff(name) ? ofStaff : all).map((language) => [`${language}.${name}`, compiled(language, name)]),
    ),
  );
}

/** All files of texts share one hash, so that the scripts need no list of them. */
export const hashOf = (texts) =>
  createHash('sha256')
    .update(JSON.stringify([...texts]))
    .digest('hex')
    .slice(0, 8);
