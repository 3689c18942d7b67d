//! How fast a date sells compared with other dates, lined up by the days left until each show.
import { daysBetween } from '$admin/kit/time/wall';
import type { Sections } from './glance';

/** Each other date costs a request. */
const MOST_OTHERS = 8;
/** How far the chart reaches from today in each direction, and how far back at least. */
const [REACH, LEAST] = [90, 7];

/** `left` is the number of days until the show, or 0 once it has taken place. */
export type Curve = { left: number; sales: { before: number; tickets: number }[] };
export type Point = { before: number; mine?: number; others: (number | undefined)[]; average?: number };

/** The dates to compare with. Earlier ones come first, since only they have been as close to their show as this one is. */
export function comparable<T extends { id: string; event: string; starts_at: string; state?: string }>(date: T, dates: T[]): T[] {
  const others = dates
    .filter((one) => one.id !== date.id && one.event === date.event && ['on_sale', 'closed'].includes(one.state ?? ''))
    .sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  const earlier = others.filter((one) => Date.parse(one.starts_at) <= Date.parse(date.starts_at));
  return [...earlier.toReversed(), ...others.slice(earlier.length)].slice(0, MOST_OTHERS);
}

export const netTickets = (figures: Sections[number]['rows'][number]['figures']): number => figures.tickets - figures.returned + (figures.exchanged_in ?? 0) - (figures.exchanged_out ?? 0);

/** From a report by day. Anything that happened after the show counts on its day. */
export function curveOf(sections: Sections, showDay: string, today: string): Curve {
  const before = (day: string) => Math.max(0, daysBetween(day, showDay));
  const sales = sections.flatMap(({ rows }) => rows).map(({ key, figures }) => ({ before: before(key), tickets: netTickets(figures) }));
  return { left: before(today), sales };
}

/** Tickets sold by so many days before the show; undefined if that day is still to come. */
const soldBy = ({ left, sales }: Curve, before: number): number | undefined =>
  before < left ? undefined : sales.reduce((sum, sale) => sum + (sale.before >= before ? sale.tickets : 0), 0);

/** One point a day, from the first sale towards the show. */
export function pointsOf(mine: Curve, others: Curve[]): Point[] {
  const curves = [mine, ...others];
  const firstSale = Math.max(...curves.flatMap(({ sales }) => sales.map(({ before }) => before)));
  const from = Math.min(mine.left + REACH, Math.max(mine.left + LEAST, firstSale + 1));
  const to = Math.max(mine.left - REACH, Math.min(...curves.map(({ left }) => left)));
  return Array.from({ length: from - to + 1 }, (_, i) => {
    const before = from - i;
    const sold = others.map((curve) => soldBy(curve, before));
    const known = sold.filter((tickets) => tickets !== undefined);
    return { before, mine: soldBy(mine, before), others: sold, average: known.length ? Math.round(known.reduce((a, b) => a + b) / known.length) : undefined };
  });
}
