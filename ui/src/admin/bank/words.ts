//! The texts of the bank pages, loaded with them.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './en.json';

await addWords({ en: () => import('./en.json'), de: () => import('./de.json'), tr: () => import('./tr.json') });
export type BankKey = Exclude<keyof typeof english, `${string}#one`>;
export const word = (key: BankKey, values: Record<string, string | number> = {}): string => say(key as unknown as Key, values);
