//! What changing several dates together means for each of them.
import type { Schemas } from '$lib/api/client';
import { atClock, later, minutesBetween, wallOf } from '$admin/kit/time/wall';

type Showtime = Schemas['Showtime'];
export type Patch = Partial<Schemas['ShowtimePatch']>;
export const LIMITS = ['ends', 'order', 'buyer', 'basket', 'singles'] as const;
export type Limit = (typeof LIMITS)[number];

const DAY_MINUTES = 24 * 60;

/** Moves a date together with its end. The end of sales moves too, unless it is more than a day away and only the time of day changes. */
export function moved(of: Showtime, starts_at: string): Patch {
  const { ends_at: ends, on_sale_until: closes } = of;
  const by = minutesBetween(of.starts_at, starts_at);
  const dayOf = (at: string) => wallOf(at, of.zone ?? 'UTC').slice(0, 10);
  const follows = closes && (dayOf(starts_at) !== dayOf(of.starts_at) || Math.abs(minutesBetween(closes, of.starts_at)) <= DAY_MINUTES);
  return { starts_at, ...(ends ? { ends_at: later(ends, by) } : {}), ...(follows ? { on_sale_until: later(closes, by) } : {}) };
}

/** When a date starts if it is moved by some days. It keeps its local time unless another is given. */
export function startAfter(of: Showtime, days: number, time?: string): string {
  const zone = of.zone ?? 'UTC';
  return atClock(of.starts_at, zone, time ?? wallOf(of.starts_at, zone).slice(11), days);
}

/** `value` is as fields have it; nothing is what is usual. */
export function limitPatch(limit: Limit, value: string, of: Showtime): Patch {
  switch (limit) {
    case 'ends':
      return { on_sale_until: Number(value) ? later(of.starts_at, -Number(value)) : null };
    case 'order':
      return { max_places_per_order: Number(value) || 10 };
    case 'buyer':
      return { max_places_per_buyer: Number(value) || null };
    case 'basket':
      return { hold_ttl_seconds: Math.round((Number(value) || 5) * 60) };
    case 'singles':
      return { orphan_rule: (value || 'off') as Schemas['OrphanRule'] };
  }
}
