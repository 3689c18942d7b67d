//! The seat page's own texts. The page loads them at the same time as the plan.
import { addWords, type Key, say } from '../../i18n/words.svelte';
import type english from './seats-en.json';

let loading: Promise<void> | undefined;

export const loadSeatWords = (): Promise<void> =>
  (loading ??= addWords({
    en: () => import('./seats-en.json'),
    de: () => import('./seats-de.json'),
    tr: () => import('./seats-tr.json'),
  }).catch((error: unknown) => {
    loading = undefined;
    throw error;
  }));

export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);
