// When a door admits to an entry slot, by the server's rules, and how long it keeps names.
import type { Schemas } from '$lib/api/client';

export type Slot = Pick<Schemas['Showtime'], 'id' | 'starts_at' | 'ends_at'>;

const HOUR_MS = 3_600_000;
const EARLY_MS = 15 * 60_000;

export const endOf = ({ starts_at, ends_at }: Slot, usualLength = HOUR_MS): number =>
  ends_at ? Date.parse(ends_at) : Date.parse(starts_at) + usualLength;

export function outOfTime(slot: Slot, now: number): 'too_early' | 'too_late' | undefined {
  if (now + EARLY_MS < Date.parse(slot.starts_at)) return 'too_early';
  return now >= endOf(slot) ? 'too_late' : undefined;
}

/** Names stay for an hour after the end, because performances overrun. */
export const namesUntil = (slots: Slot[]): number =>
  Math.max(...slots.map((slot) => endOf(slot, 5 * HOUR_MS))) + HOUR_MS;
