import type { Schemas } from '../../api/client';
import { dayShort, time } from '../../i18n/format';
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

type Changed = { title: string; state?: string | undefined; starts_at: string; zone?: string | null | undefined };

/** What the people on the list have to be told. A performance may have moved within its day, so the time is given. */
export function changeInWords({ title, state, starts_at, zone }: Changed): string {
  const day = dayShort(starts_at, zone ?? 'UTC');
  if (state === 'cancelled' || state === 'postponed') return word(`calls.about.${state}`, { title, when: day });
  return word('calls.about.moved', { title, when: `${day}, ${time(starts_at, zone ?? 'UTC')}` });
}
