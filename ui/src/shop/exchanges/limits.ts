// The limits that a buyer should hear of before an exchange. The server enforces them.
import type { Schemas } from '$lib/api/client';

/** The most tickets that a buyer can hold at once. */
export const mostAtOnce = (showtime: Schemas['Showtime']): number =>
  Math.min(showtime.max_places_per_order ?? Infinity, showtime.max_places_per_buyer ?? Infinity);

/**
 * Until when the new tickets can be refunded, in milliseconds, or 0 if not at all. `inherited` has the terms of the old
 * tickets, which still apply.
 */
export function refundDeadline(
  inherited: Schemas['TicketOptions']['refund'][],
  rule: Schemas['Event']['refunds'],
  startsAt: string,
): number {
  if (!rule || inherited.some((terms) => !terms)) return 0;
  const own = Date.parse(startsAt) - rule.until_minutes_before_start * 60_000;
  return Math.min(own, ...inherited.flatMap((terms) => (terms?.until ? Date.parse(terms.until) : [])));
}
