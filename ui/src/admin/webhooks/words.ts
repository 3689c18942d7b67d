//! What the pages about webhooks say, in a piece of their own.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './en.json';

await addWords({ en: () => import('./en.json'), de: () => import('./de.json'), tr: () => import('./tr.json') });

export type WebhookKey = keyof typeof english;
/** As `say`, of these words. */
export const word = (key: WebhookKey, values: Record<string, string | number> = {}): string => say(key as unknown as Key, values);
