//! Months of the programme, and what is looked for in them: all of it is in the page's address.
import { dayKey } from '$lib/i18n/format';
import { dayAt } from '$admin/kit/time/days';
import { has } from '$admin/kit/fold';
import type { Listed } from '$admin/shared/showtimes/programme';

const HOUR_MS = 3_600_000;
const start = (month: string, by: number): number => Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5, 7)) - 1 + by, 1);

/** A month so many later, as `2027-01`. */
export const step = (month: string, by: number): string => new Date(start(month, by)).toISOString().slice(0, 7);
/** The day of a date at its venue, and its month. */
export const dayOf = (date: Pick<Listed, 'starts_at' | 'zone'>): string => dayKey(date.starts_at, date.zone ?? 'UTC');
/** By the calendar of its own venue. */
export const playsToday = (date: Pick<Listed, 'starts_at' | 'zone'>, now: number): boolean => dayOf(date) === dayAt(now, date.zone ?? 'UTC');
/** Within which times a month's days lie, wherever a venue is: clocks are up to 14 hours ahead of UTC, and up to 12 behind.
 * It reaches two hours into the evening before, and to the end of the last night, to see where slots after midnight belong. */
export const span = (month: string) => ({ from: new Date(start(month, 0) - 16 * HOUR_MS).toISOString(), until: new Date(start(month, 1) + 18 * HOUR_MS).toISOString() });

export const NOTHING = { month: '', view: '', venue: '', state: '', event: '', q: '', earlier: '' };
export type Wanted = typeof NOTHING;

/** What an address asks for. */
export function wantedBy(query: string): Wanted {
  const asked = new URLSearchParams(query);
  const wanted = Object.fromEntries(Object.keys(NOTHING).map((name) => [name, asked.get(name) ?? ''])) as Wanted;
  return /^\d{4}-(0[1-9]|1[0-2])$/.test(wanted.month) ? wanted : { ...wanted, month: '' };
}
/** The address that asks for it. */
export function addressOf(wanted: Wanted): string {
  const query = new URLSearchParams(Object.entries(wanted).filter(([, value]) => value));
  return `/admin/programme${query.size ? `?${query}` : ''}`;
}

/** Whether a date is among those that are looked for. */
export function fits(date: Listed, { venue, state, event, q }: Wanted): boolean {
  return (!venue || date.venue === venue) && (!state || date.state === state) && (!event || date.event === event) && has(`${date.title} ${date.venue_name}`, q);
}
