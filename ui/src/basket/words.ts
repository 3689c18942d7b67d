//! The texts of the basket page, loaded with it.
import { addWords, type Key, say } from '../i18n/words.svelte';
import type english from './basket-en.json';

await addWords({
  en: () => import('./basket-en.json'),
  de: () => import('./basket-de.json'),
  tr: () => import('./basket-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
