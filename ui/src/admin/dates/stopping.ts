//! The rules for calling off and postponing dates, shared by the programme and an event's list of dates.
import type { Refunding, Showtime } from './changing';
import { moved, type Patch } from './patches';

/** What staff confirmed. `starts` holds the new start of each date by its id: an absolute time, so a retry cannot move a date twice. */
export type Stopping = { kind: 'postponed' | 'cancelled'; reason: string; starts?: Record<string, string>; refund?: Refunding };

export const canStop = (date: Pick<Showtime, 'state'>): boolean => date.state !== 'cancelled';

/** The change for one date, or nothing if there is nothing left to change. A postponed date goes back on sale once it has a new start. */
export function stopPatch(date: Showtime, { kind, reason, starts }: Stopping): Patch | undefined {
  if (!canStop(date)) return undefined;
  const start = starts?.[date.id];
  if (start) {
    if (Date.parse(start) === Date.parse(date.starts_at)) return undefined;
    return { ...moved(date, start), ...(date.state === 'postponed' ? { state: 'on_sale' } : {}), ...(reason ? { reason } : {}) };
  }
  return date.state === kind && (!reason || reason === date.reason) ? undefined : { state: kind, reason };
}
