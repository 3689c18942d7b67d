//! The dates that the desk offers.
import { cluster } from '$lib/api/clock';
import { endOf } from '$domain/offline/times';
import { firstEntries } from '$admin/door/scanning/entry-slots';
import { has } from '$admin/kit/fold';
import type { Listed } from '$admin/shared/showtimes/programme';

/** Latecomers can still buy for this long after the start. */
const LATE_MS = 3 * 3_600_000;

/** The next dates that can be sold, from a day on or from now, and whether there are more. */
export async function nextDates(most: number, { from = '', title = '' } = {}): Promise<{ dates: Listed[]; more: boolean }> {
  const earliest = from ? Date.parse(from) : cluster.now() - LATE_MS;
  const isOver = (date: Listed) => date.timed_entry && endOf(date) <= cluster.now();
  const dates = await firstEntries(earliest, most + 1, (date) => date.event_state !== 'draft' && has(date.title, title) && !isOver(date));
  return { dates: dates.slice(0, most), more: dates.length > most };
}

const HOUR_MS = 3_600_000;
type Times = { starts_at: string; doors_at?: string | null; ends_at?: string | null; runs_until?: string | null };

/** Whether people may be coming in. Unless the house has said when, that is from two hours before the start until twelve after. */
export function isOnNow({ starts_at, doors_at, ends_at, runs_until }: Times, now: number): boolean {
  const [start, end] = [Date.parse(starts_at), runs_until ?? ends_at];
  return now >= Math.min(start - 2 * HOUR_MS, Date.parse(doors_at ?? starts_at)) && now < (end ? Date.parse(end) : start + 12 * HOUR_MS);
}
