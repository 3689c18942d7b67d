//! The texts of the refund form, loaded with it.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './refund-en.json';

await addWords({
  en: () => import('./refund-en.json'),
  de: () => import('./refund-de.json'),
  tr: () => import('./refund-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
