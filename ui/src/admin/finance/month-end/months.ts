//! Months as the API writes them (`2026-12`), and the sums that the month end works out itself.
import type { Schemas } from '$lib/api/client';

export type Month = Schemas['Month'];
export type Section = Month['sections'][number];
export type Check = Month['checks'][number];

export function addMonths(month: string, count: number): string {
  const first = new Date(`${month}-01T00:00:00Z`);
  first.setUTCMonth(first.getUTCMonth() + count);
  return first.toISOString().slice(0, 7);
}

export const lastDay = (month: string): string =>
  new Date(Date.parse(`${addMonths(month, 1)}-01T00:00:00Z`) - 1).toISOString().slice(0, 10);

/** Whether each of these checks was made and passed. */
export const hasPassed = ({ checks }: Pick<Month, 'checks'>, ...kinds: Check['kind'][]): boolean =>
  kinds.every((kind) => checks.some((check) => check.kind === kind && check.status === 'passed'));

export const sum = (amounts: number[]): number => amounts.reduce((total, amount) => total + amount, 0);

/** The report of a month's days, grouped by `by`. */
export const reportUrl = ({ month, time_zone }: Pick<Month, 'month' | 'time_zone'>, by: string): string =>
  `/admin/reports?${new URLSearchParams({ by, from: `${month}-01`, until: lastDay(month), time_zone })}`;
