//! The widget's texts: its own, and those of the pages that it uses. `build/widget.mjs` puts them into the script.
import { type Language, setWords } from '../i18n/words.svelte';

declare const WIDGET_WORDS: Record<Language, Record<string, string>>;
const WORDS = WIDGET_WORDS;

/** Speaks the language of the text around an element if it can, otherwise the browser's, otherwise English. */
export function speakLike(element: Element): void {
  const wanted = [element.closest('[lang]')?.getAttribute('lang') ?? '', ...navigator.languages].map((tag) => tag.toLowerCase().split('-')[0] ?? '');
  const language = (wanted.find((tag) => Object.hasOwn(WORDS, tag)) ?? 'en') as Language;
  setWords(language, WORDS[language] ?? {});
}

export { word } from 'texts:widget';
