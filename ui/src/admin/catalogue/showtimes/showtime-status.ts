import type { Schemas } from '$lib/api/client';
import { isSelling, statusAt, wayOf } from '$domain/showtimes/sale-status';

type Showtime = Schemas['Showtime'];

/** A performance's state, with `on_sale` only while customers can book it. */
export function statusOf(
  showtime: Showtime,
  isPublished: boolean,
  now: number,
): NonNullable<Showtime['state']> | 'hidden' | 'later' {
  if (showtime.state !== 'on_sale') return showtime.state ?? 'draft';
  if (!isPublished) return 'hidden';
  const status = statusAt(showtime.sale, now);
  if (wayOf(status) === 'later') return 'later';
  return isSelling(status) ? 'on_sale' : 'closed';
}

/** The edits that publishing makes: upcoming drafts go on sale if they have prices. */
export const draftsToSell = (showtimes: Showtime[], now: number): Schemas['ShowtimeEdit'][] =>
  showtimes
    .filter((one) => one.state === 'draft' && Date.parse(one.ends_at ?? one.starts_at) > now)
    .filter((one) => one.price_tiers.some((tier) => tier.categories.length))
    .sort((a, b) => a.starts_at.localeCompare(b.starts_at))
    .map(({ id }) => ({ id, patch: { state: 'on_sale' } }));
