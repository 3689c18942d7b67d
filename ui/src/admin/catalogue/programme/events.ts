//! Events with what they sell from now on.
import type { Schemas } from '$lib/api/client';
import { money, sum } from '$lib/i18n/format';
import { has } from '$admin/kit/fold';
import type { Listed } from '$admin/shared/showtimes/programme';
import { isOver, seatsOf } from './ways';

/** An event with its dates to come, the next one first. */
export type Season = { event: Schemas['Event']; dates: Listed[] };

/** By their next date; then those that have none, the newest first; what was put away comes last. */
export function seasons(events: Schemas['Event'][], dates: Listed[], now: number): Season[] {
  const of = new Map<string, Listed[]>(events.map(({ id }) => [id, []]));
  for (const date of dates) if (date.state === 'postponed' || (date.state !== 'cancelled' && !isOver(date, now))) of.get(date.event)?.push(date);
  const rank = ({ event, dates: [next] }: Season) => (event.state === 'archived' ? 2 : next ? 0 : 1);
  const start = ({ event, dates: [next] }: Season) => (next ? Date.parse(next.starts_at) : -Date.parse(event.created_at));
  return events.map((event) => ({ event, dates: of.get(event.id) ?? [] })).sort((a, b) => rank(a) - rank(b) || start(a) - start(b));
}
export const finds = ({ event, dates }: Season, q: string): boolean => has([event.title, event.category ?? '', ...new Set(dates.map((date) => date.venue_name))].join(' '), q);

export const sold = (dates: Listed[]): number => dates.reduce((n, date) => n + date.places.sold, 0);
export const taken = (dates: Listed[]): number => dates.reduce((n, date) => n + (date.reserved ?? 0), sold(dates));
export const seats = (dates: Listed[]): number => dates.reduce((n, date) => n + seatsOf(date.places), 0);
/** What dates took, in each currency; nothing for whoever may not know, and where nothing was taken. */
export function takings(dates: Listed[], short = false): string {
  const all = dates.flatMap((date) => (date.takings?.amount ? date.takings : []));
  return [...new Set(all.map(({ currency }) => currency))].map((currency) => money(sum(all.filter((one) => one.currency === currency), currency), short)).join(' + ');
}
