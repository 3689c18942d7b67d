import type { Schemas } from '$lib/api/client';
import { dayShort, time } from '$lib/i18n/format';
import { t } from 'texts:admin-calls';

/** The tickets of each outcome, as in "Undecided: 4 tickets · Refunded: 1 ticket". */
export const outcomesInWords = (counts: Schemas['OutcomeCount'][]): string =>
  counts.map(({ outcome, tickets: n }) => `${t(`calls.outcome.${outcome}`)}: ${t('places.n', { n })}`).join(' · ');

type Changed = Pick<Schemas['Showtime'], 'starts_at' | 'moved_from'> & {
  title: string;
  state?: string | undefined;
  zone?: string | null | undefined;
};

/** What the people on the list have to be told. A day may have several performances, so the time is given. */
export function changeInWords({ title, state, starts_at, moved_from, zone }: Changed): string {
  const shortDayAndTime = (at: string) => `${dayShort(at, zone ?? 'UTC')}, ${time(at, zone ?? 'UTC')}`;
  const when = shortDayAndTime(starts_at);
  if (state === 'cancelled' || state === 'postponed') return t(`calls.about.${state}`, { title, when });
  if (moved_from) return t('calls.about.moved_from', { title, when, from: shortDayAndTime(moved_from) });
  return t('calls.about.changed', { title, when });
}
