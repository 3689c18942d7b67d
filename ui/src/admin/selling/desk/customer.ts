// Whom a sale is for, when the clerk picks a customer or comes from their page.
import { problemOf } from '$lib/api/problem';
import { type Caller, callerFor, callerOf } from '$admin/shared/customers/caller';
import { type Customer, readCustomer } from '$admin/shared/customers/customer';
import { holdRight, readRight } from '$admin/subscriptions/renewal/renewal';
import { type Chosen, seatsOf, type Typed } from '$admin/shared/desk/basket';
import { chosenAt } from './finding';
import type { Sale } from './sale.svelte';

export const forCustomer = (id: string | null | undefined): string => (id ? `?customer=${encodeURIComponent(id)}` : '');

export function setBuyer(sale: Sale, buyer: Caller): void {
  if (sale.buyer.customer !== buyer.customer) sale.refused = undefined;
  sale.changeBuyer(buyer);
}

export const setCustomer = (sale: Sale, customer?: Customer): void =>
  setBuyer(sale, callerFor(customer, sale.buyer.language));

/** A seat gets the default type if its own is not offered here, or is hidden, as free tickets for the press are. */
function countTypes(sale: Sale, seats: Chosen[]): Typed {
  const counts = sale.offers.map((offer): [string, number[]] => {
    const types = sale.desk.showtime.price_tiers.find(({ id }) => id === offer.tier)?.ticket_types ?? [];
    const hidden = new Set<unknown>(types.filter((type) => type.hidden).map(({ id }) => id));
    const wanted = seatsOf(offer, seats).map(({ type }) =>
      offer.types.findIndex(({ id }) => id === type && !hidden.has(id)),
    );
    return [offer.key, offer.types.map((_, n) => wanted.filter((at) => Math.max(at, 0) === n).length)];
  });
  return Object.fromEntries(counts);
}

export async function openRenewal(sale: Sale, id: string): Promise<void> {
  try {
    const right = await readRight(id);
    const language = right.language || sale.buyer.language;
    const buyer = right.customer
      ? { ...callerFor(await readCustomer(right.customer), language), language }
      : callerOf({ name: right.name, email: right.email ?? '' }, language);
    await sale.renew(buyer, () => holdRight(id));
  } catch (error) {
    sale.refused = problemOf(error);
  }
}

export async function openFor(sale: Sale, id: string, wantsUsualSeats: boolean): Promise<void> {
  try {
    const customer = await readCustomer(id);
    // Seats that were left on the desk for somebody else must not be sold to this customer.
    if (sale.buyer.customer && sale.buyer.customer !== customer.id) sale.startOver();
    setCustomer(sale, customer);
    const { house } = sale.desk;
    const seats = customer.usual_seats?.places.map((place) => house.ids.indexOf(place)) ?? [];
    if (!wantsUsualSeats || sale.reservation || !seats.length || seats.includes(-1)) return;
    sale.clearSeats();
    const types = customer.usual_seats?.ticket_types ?? {};
    sale.chosen = seats.map((seat) => chosenAt(house, seat)).map((seat) => ({ ...seat, type: types[seat.id] }));
    sale.typed = countTypes(sale, sale.chosen);
    await sale.find();
  } catch (error) {
    sale.refused = problemOf(error);
  }
}
