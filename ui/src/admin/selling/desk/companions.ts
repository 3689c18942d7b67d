// Companions' tickets at the desk. Staff may sell them without a wheelchair space, but not unawares.
import type { Schemas } from '$lib/api/client';
import { type House, WHEELCHAIR } from '$domain/seat-map/house';
import { isSpace } from '$domain/seat-map/wheelchair-need';
import { type Offer, sumOf } from '$admin/shared/desk/basket';

export const isSpaceAt = (house: House, seat: number): boolean => !!((house.attributes[seat] ?? 0) & WHEELCHAIR);

/** One space for each companion who has somebody to accompany. A companion alone joins a space that is already sold. */
export function spacesFor({ types }: Offer, counts: readonly number[]): number {
  const companions = sumOf(counts.filter((_, n) => types[n]?.companion));
  return Math.min(companions, sumOf(counts) - companions);
}

/** How many companions' tickets of a hold have no wheelchair space to go with. */
export function unaccompanied(offers: readonly Offer[], { places, areas = [] }: Schemas['Hold']): number {
  const isCompanion = ({ tier, ticket_type }: { tier: string; ticket_type?: string | null }) =>
    offers.some(
      (offer) => offer.tier === tier && offer.types.some(({ id, companion }) => companion && id === ticket_type),
    );
  const companions = places.filter(isCompanion).length + sumOf(areas.filter(isCompanion).map((one) => one.quantity));
  return Math.max(0, companions - places.filter(isSpace).length);
}
