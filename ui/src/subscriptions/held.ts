// What the basket loads for a subscription's hold.
import type { Schemas } from '../api/client';
import { ownPlaces } from '../seats/cart';
import { datesLine, venuesLine } from './describe';
import Held from './Held.svelte';
import { readOffer } from './offer';
import Refusal from './Refusal.svelte';
import Terms from './Terms.svelte';

export type HeldSeason = NonNullable<Awaited<ReturnType<typeof loadHeld>>>;

export async function loadHeld(hold: Schemas['Hold']) {
  if (!hold.package) return undefined;
  const { id, seats, dates } = hold.package;
  const offer = await readOffer(id);
  const onHomePlan = (tier: string) => offer.prices.find((price) => price.tier === tier)?.home_tier ?? tier;
  return {
    offer,
    /** The request that holds the same places again. */
    places: ownPlaces(hold),
    seats: seats.filter(({ place }) => place).map((seat) => ({ ...seat, tier: onHomePlan(seat.tier) })),
    get dates() {
      return datesLine(dates);
    },
    get venues() {
      return venuesLine(dates);
    },
    Held,
    Refusal,
    Terms,
  };
}
