//! The words of bank transfers and gift vouchers, loaded with what shows them.
import type { Problem } from '../api/problem';
import { sayIf } from '../i18n/words.svelte';
import './paying.css';

export { tell } from 'texts:paying';

/** A refusal under the name of its reason, where there are words for that: its code says no more than "conflict". */
export const explained = (problem: Problem): Problem => (problem.reason && sayIf(`problem.${problem.reason}`) ? { ...problem, code: problem.reason } : problem);
