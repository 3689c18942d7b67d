//! What a showtime's places cost: its tiers with their kinds of ticket, by name and by what one pays now.
import type { Schemas } from '$lib/api/client';

export type Money = { amount: number; currency: string };
/** `left` is how many the visitor can have of a type with a quota. `usual` is what others pay, if a member pays less.
    `price` is the list price, and `steps` are the prices of the next tickets. A ticket that has been given one has it as `step`. */
export type TicketType = { price?: Money; steps?: Schemas['PriceStep'][] | undefined; step?: Schemas['PriceStep']; left?: number | undefined; companion?: boolean; isSuggested?: boolean; id: string | undefined; name: string; description: string; total: Money; further: Money; usual?: { total: Money; further: Money } | undefined };
export type Tier = { id: string; name: string; from: Money | undefined; types: TicketType[] };

/** As staff listed them. A tier with one kind of ticket names it after itself. */
export function listed(showtime: Schemas['Showtime']): Tier[] {
  return showtime.price_tiers.map((tier) => {
    const now = showtime.prices.find((prices) => prices.tier === tier.id);
    const types = (now?.ticket_types ?? []).map((price) => {
      const type = tier.ticket_types?.find((one) => one.id === price.ticket_type);
      return { id: price.ticket_type ?? undefined, name: type?.name ?? tier.name, description: type?.description ?? '', price: price.price, steps: price.steps, total: price.total, further: price.further, left: price.left ?? undefined, ...(type?.companion ? { companion: true } : {}), ...(now?.suggested && now.suggested === price.ticket_type ? { isSuggested: true } : {}) };
    });
    // The first type is the default one, which has no quota and is not for companions.
    types.unshift(...types.splice(Math.max(0, types.findIndex(({ left, companion }) => left === undefined && !companion)), 1));
    return { id: tier.id, name: tier.name, from: now?.from ?? undefined, types };
  });
}

/** In the order of their price, the dearest first. */
export const tiersOf = (showtime: Schemas['Showtime']): Tier[] =>
  listed(showtime).sort((a, b) => (b.types[0]?.total.amount ?? 0) - (a.types[0]?.total.amount ?? 0));

/** The cheapest type that everybody can have. */
export const suggested = (tier: Tier | undefined): TicketType | undefined => tier?.types.find((type) => type.isSuggested && type.left !== 0) ?? tier?.types[0];
