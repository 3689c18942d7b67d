//! The words of bank transfers and gift vouchers, loaded with what shows them.
import type { Problem } from '../api/problem';
import { addWords, type Key, say, sayIf } from '../i18n/words.svelte';
import type english from './paying-en.json';
import './paying.css';

await addWords({ en: () => import('./paying-en.json'), de: () => import('./paying-de.json'), tr: () => import('./paying-tr.json') });
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string => say(key as unknown as Key, values);

/** A refusal under the name of its reason, where there are words for that: its code says no more than "conflict". */
export const explained = (problem: Problem): Problem => (problem.reason && sayIf(`problem.${problem.reason}`) ? { ...problem, code: problem.reason } : problem);
