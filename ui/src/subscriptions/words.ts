// The texts for subscriptions and season tickets, loaded where one is shown.
import { addWords, type Key, say } from '../i18n/words.svelte';
import type english from './season-en.json';

await addWords({
  en: () => import('./season-en.json'),
  de: () => import('./season-de.json'),
  tr: () => import('./season-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
