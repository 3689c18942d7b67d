// The texts for memberships and presales. They are loaded only where a house has either.
import { addWords, type Key, say } from '../i18n/words.svelte';
import type english from './members-en.json';

type Short<Name> = Name extends `members.${infer Rest}` ? Rest : never;

await addWords({
  en: () => import('./members-en.json'),
  de: () => import('./members-de.json'),
  tr: () => import('./members-tr.json'),
});
export const tell = (key: Short<keyof typeof english>, values: Record<string, string | number> = {}): string =>
  say(`members.${key}` as Key, values);
