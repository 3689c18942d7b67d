// What the basket loads for a subscription's hold.
import type { Booking } from '$lib/api/as-ticket-holder';
import type { Schemas } from '$lib/api/client';
import { ownPlaces } from '$domain/seat-map/cart';
import { datesLine, venuesLine } from './subscription-text';
import BasketSubscriptionItem from './BasketSubscriptionItem.svelte';
import { type Offer, readOffer } from '$domain/subscriptions/offer';
import SubscriptionRefusalNotice from './SubscriptionRefusalNotice.svelte';
import SubscriptionTerms from './SubscriptionTerms.svelte';

export type HeldSeason = ReturnType<typeof describeHeld>;

/** The result describes any hold of this subscription, because holding again may bring other seats and dates. */
export async function loadHeld(id: string, booking: Booking): Promise<(hold: Schemas['Hold']) => HeldSeason> {
  const offer = await readOffer(id, booking);
  return (hold) => describeHeld(offer, hold);
}

function describeHeld(offer: Offer, hold: Schemas['Hold']) {
  const seats = hold.package?.seats ?? [];
  // Only a renewal holds a postponed date.
  const isPostponed = (id: string) =>
    offer.dates.some(({ showtime, status }) => showtime === id && status === 'postponed');
  const dates = (hold.package?.dates ?? []).map((date) => ({ ...date, postponed: isPostponed(date.showtime) }));
  const onHomePlan = (tier: string) => offer.prices.find((price) => price.tier === tier)?.home_tier ?? tier;
  return {
    offer,
    evenings: dates,
    /** The request that holds the same places again. */
    places: ownPlaces(hold),
    seats: seats.filter(({ place }) => place).map((seat) => ({ ...seat, tier: onHomePlan(seat.tier) })),
    get dates() {
      return datesLine(dates);
    },
    get venues() {
      return venuesLine(dates);
    },
    Held: BasketSubscriptionItem,
    Refusal: SubscriptionRefusalNotice,
    Terms: SubscriptionTerms,
  };
}
