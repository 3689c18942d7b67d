//! Which date an event's page offers first.
import type { Schemas } from '$lib/api/client';
import { buyable, isSoldOut, lowest, opensIn } from '$domain/showtimes/sale';

type Showtime = Schemas['Showtime'];

/** Lower is better. The node ranks alike (`api/src/catalogue/programme/tickets.rs`). */
function rank(showtime: Showtime, now: number): number {
  const opensLater = showtime.state === 'on_sale' && opensIn(showtime, now) > 0;
  if (!opensLater && !buyable(showtime, now)) return 4;
  if (isSoldOut(showtime)) return 3;
  if (opensLater) return 2;
  return lowest(showtime) ? 0 : 1;
}

/** The earliest date that can be booked, or else the one that comes closest to that. `coming` is sorted by start. */
export const nextDate = (coming: Showtime[], now: number): Showtime | undefined =>
  [...coming].sort((a, b) => rank(a, now) - rank(b, now))[0];
