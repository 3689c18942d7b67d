//! The widget's texts: its own, and those of the pages that it uses. `build/widget.mjs` puts them into the script.
import { type Key, type Language, say, setWords } from '../i18n/words.svelte';
import type english from './en.json';

declare const WIDGET_WORDS: Record<Language, Record<Key, string>>;
const WORDS = WIDGET_WORDS;

/** Speaks the language of the text around an element if it can, otherwise the browser's, otherwise English. */
export function speakLike(element: Element): void {
  const wanted = [element.closest('[lang]')?.getAttribute('lang') ?? '', ...navigator.languages].map((tag) => tag.toLowerCase().split('-')[0] ?? '');
  const language = (wanted.find((tag) => Object.hasOwn(WORDS, tag)) ?? 'en') as Language;
  setWords(language, WORDS[language]);
}

export const word = (key: keyof typeof english, values: Record<string, string | number> = {}): string => say(key as unknown as Key, values);
