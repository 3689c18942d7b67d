//! The widget's texts: its own, and those of the pages that it uses. `build/widget.mjs` puts the English ones into the script,
//! and writes a file for each other language.
import { nodes } from '$lib/api/client';
import { matchLanguage } from '$lib/i18n/match';
import { LANGUAGES, setWords } from '$lib/i18n/words.svelte';

export { word } from 'texts:widget';

type Words = Record<string, string>;
declare const WIDGET_WORDS: Words;
const ENGLISH = WIDGET_WORDS;
/** After so long, the widget shows in English until its texts arrive. */
const PATIENCE_MS = 3_000;

const loaded = new Map([['en', Promise.resolve<Words | undefined>(ENGLISH)]]);
let latest = '';
setWords('en', ENGLISH);

async function load(language: string): Promise<Words | undefined> {
  for (const node of nodes) {
    try {
      const response = await fetch(`${node}/widget/${language}.json`);
      if (!response.ok) continue;
      const words = (await response.json()) as Words;
      // The browser may have kept the file from another release than the script.
      const lacking = Object.entries(ENGLISH).filter(([key]) => !words[key.replace(/#.*/, '')]);
      return { ...Object.fromEntries(lacking), ...words };
    } catch {
      // Another node may answer.
    }
  }
  loaded.delete(language);
  return undefined;
}

/**
 * Speaks the language of the text around an element if it can, otherwise the browser's, otherwise English. `show` is called
 * when it does, and before that if the texts take long.
 */
export async function speakLike(element: Element, show: () => void): Promise<void> {
  const wanted = [element.closest('[lang]')?.getAttribute('lang') ?? '', ...navigator.languages];
  const language = (latest = matchLanguage(wanted, Object.keys(LANGUAGES)));
  if (!loaded.has(language)) loaded.set(language, load(language));
  const waiting = setTimeout(show, PATIENCE_MS);
  const words = await loaded.get(language);
  clearTimeout(waiting);
  if (words && language === latest) setWords(language, words);
  show();
}
