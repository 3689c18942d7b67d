// When a door admits to an entry slot, by the server's rules, and how long it keeps names.
import type { Schemas } from '$lib/api/client';

export type Slot = Pick<Schemas['Showtime'], 'id' | 'starts_at' | 'ends_at' | 'on_sale_until'>;

const HOUR_MS = 3_600_000;
const EARLY_MS = 15 * 60_000;

/** Whoever buys at the last moment after the start still has to reach the door. */
export function endOf({ starts_at, ends_at, on_sale_until }: Omit<Slot, 'id'>, usualLength = HOUR_MS): number {
  const end = ends_at ? Date.parse(ends_at) : Date.parse(starts_at) + usualLength;
  const lastSale = Date.parse(on_sale_until ?? starts_at);
  return lastSale > Date.parse(starts_at) ? Math.max(end, lastSale + EARLY_MS) : end;
}

export function outOfTime(slot: Slot, now: number): 'too_early' | 'too_late' | undefined {
  if (now + EARLY_MS < Date.parse(slot.starts_at)) return 'too_early';
  return now >= endOf(slot) ? 'too_late' : undefined;
}

/** Names stay for an hour after the end, because performances overrun. */
export const namesUntil = (slots: Slot[]): number =>
  Math.max(...slots.map((slot) => endOf(slot, 5 * HOUR_MS))) + HOUR_MS;
