import { addDays } from '$admin/kit/time/wall';

export type Days = { from: string; until: string };

const DAYS_MAX = 366;

/** The last 366 days of a report's period, whose ends may be open. The server lists no more at once. */
export function listedDays({ from, until }: Days, today: string): Days {
  const last = until || (from > today ? from : today);
  const earliest = addDays(last, 1 - DAYS_MAX);
  return { from: from > earliest ? from : earliest, until: last };
}
