// The texts of the page on which subscribers renew.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './renew-en.json';

await addWords({
  en: () => import('./renew-en.json'),
  de: () => import('./renew-de.json'),
  tr: () => import('./renew-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
