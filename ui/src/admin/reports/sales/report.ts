//! What the sales page asks for, and the sums it shows.
import type { Schemas } from '$lib/api/client';
import { addDays } from '$admin/kit/time/wall';

export type Day = Schemas['Sales']['days'][number];
/** `compare` has the events to compare with, separated by commas, or `none`. `measure` is `tickets` instead of the share of capacity. */
export type Filter = { days: number; event: string; showtime: string; compare?: string; measure?: string };

export const PERIODS = [7, 30, 90, 365];
const DEFAULT_PERIOD = 30;

export function filterOf(query: string): Filter {
  const params = new URLSearchParams(query);
  const days = Number(params.get('days'));
  return { days: PERIODS.includes(days) ? days : DEFAULT_PERIOD, event: params.get('event') ?? '', showtime: params.get('showtime') ?? '', compare: params.get('compare') ?? undefined, measure: params.get('measure') ?? undefined };
}

export function urlOf({ days, event, showtime, compare = '', measure = '' }: Filter): string {
  const params = new URLSearchParams(Object.entries({ days: days === DEFAULT_PERIOD ? '' : String(days), event, showtime, compare, measure }).filter(([, value]) => value));
  return `/admin/sales${params.size ? `?${params}` : ''}`;
}

/** The period that ends today together with the one before it, so that one request covers both. */
export const rangeOf = (today: string, days: number) => ({ from: addDays(today, 1 - 2 * days), until: today });

export const takingsIn = (currency: string) => (day: Day): number => day.takings.find((money) => money.currency === currency)?.amount ?? 0;
export const total = (days: Day[], value: (day: Day) => number): number => days.reduce((sum, day) => sum + value(day), 0);

/** The currencies in which money was taken. Each gets its own figure and chart: they cannot be added up. */
export const currenciesOf = (days: Day[]): string[] => [...new Set(days.flatMap((day) => day.takings.filter(({ amount }) => amount).map(({ currency }) => currency)))].sort();

/** The relative change, such as 0.25 for a quarter more; nothing if there is no earlier value to compare with. */
export const growth = (current: number, previous: number): number | undefined => (previous ? (current - previous) / previous : undefined);
