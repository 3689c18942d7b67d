// Ticket types with a quota or an early price at the desk.
import type { Schemas } from '$lib/api/client';
import { listed } from '$domain/seat-map/tiers';
import type { Offer } from '$admin/shared/desk/basket';

type Showtime = Schemas['Showtime'];

/** What is left of each quota, by ticket type. All price bands share it. */
export function quotasLeft({ prices }: Pick<Showtime, 'prices'>): Map<string | undefined, number> {
  const types = prices.flatMap((band) => band.ticket_types);
  return new Map(
    types.flatMap(({ ticket_type, left }) => (typeof left === 'number' ? [[ticket_type ?? undefined, left]] : [])),
  );
}

/** The house has the prices of the moment when the desk was opened. */
export function withPricesOf(showtime: Showtime, offer: Offer): Offer {
  const now = listed(showtime).find(({ id }) => id === offer.tier)?.types;
  return { ...offer, types: offer.types.map((type) => now?.find(({ id }) => id === type.id) ?? type) };
}

/** A seat that is only clicked gets the first type, which must not be a hidden one, be for companions or use up a quota. */
export function withDefaultFirst(offer: Offer, { price_tiers }: Pick<Showtime, 'price_tiers'>): Offer {
  const types = price_tiers.find(({ id }) => id === offer.tier)?.ticket_types;
  const usual = types?.find(({ hidden, quota, companion }) => !hidden && !companion && typeof quota !== 'number')?.id;
  return { ...offer, types: offer.types.toSorted((a, b) => Number(b.id === usual) - Number(a.id === usual)) };
}
