// The limits that a buyer should hear of before an exchange. The server enforces them.
import type { Schemas } from '../../api/client';

/** The most tickets that a buyer can hold at once. */
export const mostAtOnce = (showtime: Schemas['Showtime']): number =>
  Math.min(showtime.max_places_per_order ?? Infinity, showtime.max_places_per_buyer ?? Infinity);
