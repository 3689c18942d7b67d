//! What the pages say, in the visitor's language: texts by key, with counts and values put in. Only one language is loaded.
//! Deliberately not here: money and dates (see `format`).
import { device } from '../api/storage';
import type english from './en.json';

/** Each text's name; those that count have a name with `#` for one and for many. */
export type Key = keyof typeof english;
type Words = Record<Key, string>;

export const LANGUAGES = { en: 'English', de: 'Deutsch', tr: 'Türkçe' } as const;
export type Language = keyof typeof LANGUAGES;

/** Texts of a language, in a piece of their own. */
export type Loader = () => Promise<{ default: unknown }>;
/** The pages' own texts, and those that `addWords` has added. */
const sources: Record<Language, Loader>[] = [{
  en: () => import('./en.json'),
  de: () => import('./de.json'),
  tr: () => import('./tr.json'),
}];

const state = $state({ language: 'en' as Language, words: {} as Partial<Words>, hasMailServer: true });
/** Made once: the list of seats asks for a thousand texts at a time. */
let plural = new Intl.PluralRules('en');
let number = new Intl.NumberFormat('en');

/** The language that is shown. */
export const language = (): Language => state.language;

export const hasMailServer = (): boolean => state.hasMailServer;
/** Without a mail server, `key#no-mail` replaces each text that has one, so that no page promises an e-mail. */
export const setHasMailServer = (has: boolean): void => { state.hasMailServer = has; };

/** Uses these texts from now on. */
export function setWords(known: Language, words: Partial<Words>): void {
  state.words = words;
  plural = new Intl.PluralRules(known);
  number = new Intl.NumberFormat(known);
  state.language = known;
}

/** Loads a language's texts: the one that `public/theme.js` found, or a chosen one, which is remembered. */
export async function loadWords(chosen?: Language): Promise<void> {
  const wanted = chosen ?? document.documentElement.lang;
  const known: Language = wanted in LANGUAGES ? (wanted as Language) : 'en';
  const loaded = await Promise.all(sources.map((of) => of[known]()));
  // Texts that were added meanwhile are still in the previous language.
  if (sources[loaded.length]) return loadWords(chosen);
  setWords(known, Object.assign({}, ...loaded.map((of) => of.default)) as Words);
  document.documentElement.lang = known;
  if (chosen) device.set('usher.language', chosen);
}

/** A text with `{name}` replaced. With `n`, the form for so many: `key#one` if the language has it for this number. */
export function say(key: Key, values: Values = {}): string {
  const { words } = state;
  let text: string | undefined = words[key];
  if (typeof values.n === 'number' && plural.select(values.n) === 'one') {
    text = words[`${key}#one` as Key] ?? text;
  }
  if (!state.hasMailServer) text = words[`${key}#no-mail` as Key] ?? text;
  return put(text ?? key, values);
}

type Values = Record<string, string | number>;
const put = (text: string, values: Values): string =>
  text.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = values[name] ?? whole;
    return typeof value === 'number' ? number.format(value) : value;
  });

/** A text whose name comes from the server, such as a problem's code; nothing if there is none. */
export function sayIf(key: string, values: Values = {}): string | undefined {
  const text = (state.words as Record<string, string>)[key];
  return text && put(text, values);
}

/** Adds texts to those that are there, in this language and in those that are chosen later. */
export async function addWords(loaders: Record<Language, Loader>): Promise<void> {
  sources.push(loaders);
  Object.assign(state.words, (await loaders[state.language]()).default);
}
