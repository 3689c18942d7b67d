//! What can be done with several dates at once, as a change of each: what it sets, and whom it concerns.
//! Calling off and postponing are in `dates/stopping.ts`.
import type { Schemas } from '../../api/client';
import { moved, type Patch } from '../dates/patches';
import { atClock, momentOf } from '../wall';

type Showtime = Schemas['Showtime'];
export type Kind = 'time' | 'on_sale' | 'closed' | 'opening' | 'copy' | 'postponed' | 'cancelled';
/** What is wanted, as its form has it. `opens`: at once, on a day, or so many days before each date. `refund`: whether tickets of dates that
 *  are called off are refunded at once, with their fees or without. `weeks`: how much later copies are. */
export const BLANK = { kind: 'time' as Kind, clock: '', opens: 'at' as 'now' | 'at' | 'before', at: '', days: 28, weeks: 52, reason: '', refund: 'all' as 'all' | 'fees' | 'later' };
export type Wish = typeof BLANK;

/** What is to be changed of a date; nothing if it is so already, or cannot be so any more. */
export function patchOf(date: Showtime, wish: Wish): Patch | undefined {
  const zone = date.zone ?? 'UTC';
  if (date.state === 'cancelled') return undefined;
  if (wish.kind === 'time') {
    const starts = atClock(date.starts_at, zone, wish.clock);
    return starts && Date.parse(starts) !== Date.parse(date.starts_at) ? moved(date, starts) : undefined;
  }
  if (wish.kind === 'opening') {
    const opens = { now: null, at: momentOf(wish.at, zone), before: atClock(date.starts_at, zone, wish.clock, -wish.days) }[wish.opens];
    const same = (Date.parse(date.on_sale_from ?? '') || 0) === (Date.parse(opens ?? '') || 0);
    return same ? undefined : { on_sale_from: opens };
  }
  if (wish.kind === 'closed') return date.state === 'on_sale' ? { state: 'closed' } : undefined;
  return wish.kind === 'on_sale' && date.state !== 'on_sale' ? { state: 'on_sale' } : undefined;
}

/** Whether everybody with a ticket for it is told by e-mail. */
export function tells(date: Showtime, wish: Wish, now: number): boolean {
  const patch = patchOf(date, wish);
  const ahead = Math.max(Date.parse(date.starts_at), Date.parse(patch?.starts_at ?? date.starts_at)) > now;
  return !!patch && ahead && (patch.state === 'on_sale' ? date.state === 'postponed' : !!patch.starts_at && date.state !== 'postponed');
}
