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
