import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './tickets-en.json';

await addWords({
  en: () => import('./tickets-en.json'),
  de: () => import('./tickets-de.json'),
  tr: () => import('./tickets-tr.json'),
});

/** Like `say`, for the texts of "My tickets". */
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
