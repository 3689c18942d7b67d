//! Seats that the page finds by itself: for a second price in the same sale, and as alternatives to those that are held.
import { areTogether, bestSeats } from '$domain/seat-map/best';
import { COMPANION, type House, WHEELCHAIR } from '$domain/seat-map/house';
import { type Chosen, moved, type Offer, sumOf } from '$admin/shared/desk/basket';
import { spacesFor } from './companions';

export type Alternative = { offer: Offer; counts: number[]; seats: number[] };

const ALTERNATIVES = 3;
/** Larger parties rarely fit into one row, and searching for them takes long. */
const PARTY_MAX = 12;

export const chosenAt = (house: House, seat: number): Chosen => ({ seat, id: house.ids[seat] ?? '', tier: house.tiers[house.tier[seat] ?? -1]?.id ?? '' });

/** The best seats of an offer, leaving out some that are spoken for but may still look free. */
export function bestOf(house: House, offer: Offer, quantity: number, besides: ReadonlySet<number>, chairs = 0): number[] {
  const without: House = Object.assign(Object.create(house), { isFree: (seat: number) => !besides.has(seat) && house.isFree(seat) });
  return bestSeats(without, { quantity, chairs, tiers: new Set([house.tiers.findIndex((tier) => tier.id === offer.tier)]) }, 0);
}

/** Seats for a party that has grown to `quantity`: those it has and their neighbours. Without such neighbours the server
    finds the rest, or all of them if the party `mayMove`. */
export function withNeighbours(house: House, offer: Offer, seats: Chosen[], quantity: number, mayMove: boolean): Chosen[] {
  const numbers = seats.map(({ seat }) => seat);
  if (!seats.length || seats.length >= quantity) return seats;
  const isUsable = (seat: number) => numbers.includes(seat) || (house.isFree(seat) && chosenAt(house, seat).tier === offer.tier && !((house.attributes[seat] ?? 0) & (WHEELCHAIR | COMPANION)));
  for (let first = Math.min(...numbers); first > Math.max(...numbers) - quantity; first--) {
    const row = Array.from({ length: quantity }, (_, n) => first + n);
    if (areTogether(house, row) && row.every(isUsable)) return row.map((seat) => seats.find((one) => one.seat === seat) ?? chosenAt(house, seat));
  }
  return mayMove ? [] : seats;
}

/** Other seats side by side for the same party: at the same price first, then at the others. */
export function alternatives(house: House, offers: readonly Offer[], from: Offer, counts: readonly number[], held: ReadonlySet<number>): Alternative[] {
  const quantity = sumOf(counts);
  if (quantity > PARTY_MAX) return [];
  const found: Alternative[] = [];
  for (const offer of [from, ...offers.filter((other) => other.key !== from.key && !other.area)]) {
    const seats = found.length < ALTERNATIVES && offer.free >= quantity ? bestOf(house, offer, quantity, held, spacesFor(from, counts)) : [];
    if (!seats.length || !areTogether(house, seats)) continue;
    found.push({ offer, counts: moved(counts, from, offer), seats });
  }
  return found;
}
