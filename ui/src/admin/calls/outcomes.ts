import type { Schemas } from '../../api/client';
import { word } from './words';

export const OUTCOMES = [
  'undecided',
  'exchanged',
  'credit',
  'refunded',
  'donated',
  'automatic',
] as const satisfies Schemas['TicketOutcome'][];

/** The tickets of each outcome, as in "Undecided: 4 · Refunded: 2". */
export const outcomesInWords = (counts: Schemas['OutcomeCount'][]): string =>
  counts.map(({ outcome, tickets }) => `${word(`calls.outcome.${outcome}`)}: ${tickets}`).join(' · ');
