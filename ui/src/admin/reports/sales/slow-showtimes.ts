// The performances that most need selling, of all events together.
import { type Entry, entriesOf } from '$admin/catalogue/showtimes/slot-days';
import { type Listed, pages } from '$admin/shared/showtimes/programme';
import { filled, standing } from '$admin/catalogue/programme/ways';

const FOUR_WEEKS_MS = 28 * 86_400_000;

/** The four weeks begin with the next performance on sale, so that there is a list between seasons too. */
export async function readComingWeeks(now: number): Promise<Listed[]> {
  const dates: Listed[] = [];
  let until = Infinity;
  for await (const page of pages({ from: new Date(now).toISOString(), state: 'on_sale' })) {
    for (const date of page) {
      const start = Date.parse(date.starts_at);
      if (start >= until) return dates;
      if (!['on_sale', 'full'].includes(standing(date, now))) continue;
      until = Math.min(until, start + FOUR_WEEKS_MS);
      dates.push(date);
    }
  }
  return dates;
}

/** The time slots of a day count as one performance. */
export const emptiestFirst = (dates: Listed[], now: number): Entry[] =>
  entriesOf(dates, now).sort((a, b) => filled(a) - filled(b));
