//! What the widget keeps in the storage of the site that embeds it: a basket for each date, and which date is open. No cookies.
import { device, store, stored, visit } from '$lib/api/storage';
import type { Named } from '$domain/seat-map/cart';

/** `hold.until` is by this device's clock. `unanswered` is a request for a hold that may have succeeded, with its idempotency key.
    `isHeld` says that `chosen` has no changes of its own, so it follows the hold when that is changed at the checkout. */
export type Basket = { chosen: Named; isHeld?: boolean; hold?: { id: string; token: string; until: number }; unanswered?: { body: string; key: string } };

const BASKET = 'usher.widget.basket.';
/** Longer than a hold lasts. */
const KEPT_MS = 86_400_000;

export const basketOf = (showtime: string): Basket => stored<Basket>(BASKET + showtime, { chosen: { places: [] } });
export const storedDates = (): string[] => device.named(BASKET).map((key) => key.slice(BASKET.length));
export const isHolding = (showtime: string): boolean => (basketOf(showtime).hold?.until ?? 0) > Date.now();

export function keepBasket(showtime: string, basket: Basket): void {
  if (basket.hold || basket.chosen.places.length || basket.chosen.areas?.length) store(BASKET + showtime, { ...basket, at: Date.now() });
  else device.set(BASKET + showtime);
}

export function forgetOldBaskets(): void {
  for (const key of device.named(BASKET)) if (!(stored(key, { at: 0 }).at > Date.now() - KEPT_MS)) device.set(key);
}

/** The date that is open in this tab: empty for the list of dates, nothing on a first visit. */
export const openDate = (event: string): string | undefined => visit.get(`usher.widget.date.${event}`);
export const keepOpenDate = (event: string, showtime: string): void => void visit.set(`usher.widget.date.${event}`, showtime);

/** Timed entry: the day whose times are shown in this tab. */
export const openDay = (event: string): string | undefined => visit.get(`usher.widget.day.${event}`);
export const keepOpenDay = (event: string, day: string): void => void visit.set(`usher.widget.day.${event}`, day);
