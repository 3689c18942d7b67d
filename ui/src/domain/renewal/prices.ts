// A renewal includes the postponed dates that a new subscription leaves out, so it has prices of its own.
import type { Offer } from '$domain/subscriptions/offer';

export const atRenewalPrices = (offer: Offer): Offer => ({
  ...offer,
  prices: offer.prices.map((price) => ({ ...price, current_price: price.renewal_price ?? price.current_price })),
});
