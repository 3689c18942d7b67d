//! The refund rules of the events in a basket, for the notice at the order button.
import type { Schemas } from '$lib/api/client';

export type SoldEvent = Pick<Schemas['Event'], 'title' | 'refunds' | 'exchanges' | 'resale'>;
export type RuleGroup = { rule?: Schemas['RefundRule']; titles: string[] };

/** Events with the same rule share a group. A group without a rule has no refunds. */
export function groupByRefundRule(events: SoldEvent[]): RuleGroup[] {
  const groups = new Map<string, RuleGroup>();
  for (const { title, refunds } of events) {
    const key = refunds ? [refunds.until_minutes_before_start, !!refunds.keep_fees].join() : '';
    const group = groups.get(key) ?? { rule: refunds ?? undefined, titles: [] };
    if (!group.titles.includes(title)) group.titles.push(title);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/** A number of minutes in the largest unit that keeps it exact, such as "24 hours" or "7 days". */
export function noticePeriod(minutes: number, language: string): string {
  const isDays = minutes > 48 * 60 && minutes % (24 * 60) === 0;
  const [unit, size] = isDays ? ['day', 24 * 60] : minutes % 60 ? ['minute', 1] : ['hour', 60];
  return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' }).format(minutes / size);
}

export type SoldShowtime = { event: SoldEvent; showtime: { starts_at: string } };

/** The showtimes whose event allows refunds or exchanges, but which start too soon for them. */
export const pastDeadline = (sold: SoldShowtime[], rule: 'refunds' | 'exchanges', nowMs: number): SoldShowtime[] =>
  sold.filter(({ event, showtime }) => {
    const minutes = event[rule]?.until_minutes_before_start;
    return minutes !== undefined && Date.parse(showtime.starts_at) - minutes * 60_000 <= nowMs;
  });
