//! What the pages say, in the visitor's language: texts by key, with counts and values put in. Only one language is loaded.
//! Deliberately not here: money and dates (see `format`).
import { importTexts, LANGUAGES, STAFF_LANGUAGES } from 'virtual:languages';
import { device } from '$lib/api/storage';
import type english from '../../../locales/en/base.json';

export { LANGUAGES, STAFF_LANGUAGES };
/** A key of `LANGUAGES`. */
export type Language = string;

type Counted<Written> = Written extends `${infer Name}_${Intl.LDMLPluralRule}` ? Name : Written;
/** The keys of a file of texts, without the suffixes of their plural forms. */
export type KeyOf<File> = Exclude<Counted<keyof File & string>, `${string}#no-mail`>;
export type Key = KeyOf<typeof english>;
export type Values = Record<string, string | number>;
/** As `compile` in `build/texts/locales.mjs` writes them. */
type Words = Record<string, string>;

/** The files of texts that are in use. */
const names = new Set(['base']);

const state = $state({ language: 'en' as Language, words: {} as Words, hasMailServer: true });
/** Made once: the list of seats asks for a thousand texts at a time. */
let plural = new Intl.PluralRules('en');
let number = new Intl.NumberFormat('en');

/** The language that is shown. */
export const language = (): Language => state.language;

export const hasMailServer = (): boolean => state.hasMailServer;
/** Without a mail server, `key#no-mail` replaces each text that has one, so that no page promises an e-mail. */
export const setHasMailServer = (has: boolean): void => { state.hasMailServer = has; };

/** Uses these texts from now on. */
export function setWords(known: Language, words: Words): void {
  state.words = words;
  plural = new Intl.PluralRules(known);
  number = new Intl.NumberFormat(known);
  state.language = known;
}

const wordsOf = async (known: Language, name: string): Promise<Words> =>
  (await importTexts(name.startsWith('admin') && !STAFF_LANGUAGES.includes(known) ? 'en' : known, name)).default;

/** Loads a language's texts: the one that `public/theme.js` found, or a chosen one, which is remembered. */
export async function loadWords(chosen?: Language): Promise<void> {
  const wanted = chosen ?? document.documentElement.lang;
  const known = Object.hasOwn(LANGUAGES, wanted) ? wanted : 'en';
  const loaded = await Promise.all([...names].map((name) => wordsOf(known, name)));
  // Texts that were added meanwhile are still in the previous language.
  if (names.size > loaded.length) return loadWords(chosen);
  setWords(known, Object.assign({}, ...loaded));
  document.documentElement.lang = known;
  if (chosen) device.set('usher.language', chosen);
}

/** A text with `{name}` replaced. With `n`, it has the form for so many. */
export const say = (key: Key, values?: Values): string => sayIf(key, values) ?? key;

const put = (text: string, values: Values): string =>
  text.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = values[name] ?? whole;
    return typeof value === 'number' ? number.format(value) : value;
  });

/** A text whose name comes from the server, such as a problem's code; nothing if there is none. */
export function sayIf(key: string, values: Values = {}): string | undefined {
  const { words } = state;
  const { n } = values;
  if (!state.hasMailServer && words[`${key}#no-mail`]) key += '#no-mail';
  const text = (typeof n === 'number' && (words[`${key}#${n}`] ?? words[`${key}#${plural.select(n)}`])) || words[key];
  return text && put(text, values);
}

const added = new Set<string>();

/** Adds a file's texts to those that are there, in this language and in those that are chosen later. */
export async function addWords(name: string): Promise<void> {
  if (added.has(name)) return;
  names.add(name);
  try {
    Object.assign(state.words, await wordsOf(state.language, name));
    added.add(name);
  } catch (error) {
    // Otherwise a file that cannot be loaded would stop every later change of language.
    names.delete(name);
    throw error;
  }
}

/** A build wraps each `import()` that needs texts in this, with their names: see `build/texts/plugin.mjs`. */
export const usherTexts = async <Module>(module: Promise<Module>, needed: string): Promise<Module> =>
  (await Promise.all([module, ...needed.split(' ').map(addWords)]))[0];
