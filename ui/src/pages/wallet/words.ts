//! The texts of the wallet buttons, loaded only where an organization offers a wallet.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './en.json';

await addWords({ en: () => import('./en.json'), de: () => import('./de.json'), tr: () => import('./tr.json') });

export const tell = (key: keyof typeof english, values: Record<string, string> = {}): string => say(key as unknown as Key, values);
