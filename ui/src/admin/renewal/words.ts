// The texts about renewals, loaded with the pages that show them.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './en.json';

await addWords({ en: () => import('./en.json'), de: () => import('./de.json'), tr: () => import('./tr.json') });
export const word = (
  key: Exclude<keyof typeof english, `${string}#${string}`>,
  values: Record<string, string | number> = {},
): string => say(key as unknown as Key, values);
