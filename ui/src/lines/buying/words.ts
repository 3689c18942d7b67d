// The texts for buying extras and for donating. They are loaded only where a house offers either.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './buying-en.json';

await addWords({
  en: () => import('./buying-en.json'),
  de: () => import('./buying-de.json'),
  tr: () => import('./buying-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
