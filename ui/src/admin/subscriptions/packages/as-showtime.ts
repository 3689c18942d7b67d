// A subscription in the shape of one performance, so that the desk and the seat map can work with it unchanged.
import type { Schemas } from '$lib/api/client';
import type { Subscription } from '$admin/shared/subscriptions/subscription';

/** `home` is the performance on whose plan the seats are chosen. Bands without a subscription price are left out. */
export function asShowtime(subscription: Subscription, home: Schemas['Showtime']): Schemas['Showtime'] {
  const all = subscription.prices.map((price) => ({ ...price, ticket_type: price.ticket_type_id || undefined }));
  const bands = home.price_tiers
    .map((tier) => ({ tier, prices: all.filter(({ home_tier }) => home_tier === tier.id) }))
    .filter(({ prices }) => prices.length);
  return {
    ...home,
    id: subscription.id,
    state: subscription.state,
    timed_entry: false,
    on_sale_from: subscription.on_sale_from,
    presales: subscription.presales,
    max_places_per_order: subscription.max_places_per_order,
    price_tiers: bands.map(({ tier: { id, name, categories }, prices }) => ({
      id,
      name,
      categories,
      ticket_types: prices.flatMap(({ ticket_type, ticket_type_name, current_price, companion }) =>
        ticket_type ? { id: ticket_type, name: ticket_type_name, price: current_price, companion: !!companion } : [],
      ),
    })),
    prices: bands.map(({ tier, prices }) => ({
      tier: tier.id,
      from: prices.map(({ current_price }) => current_price).sort((a, b) => a.amount - b.amount)[0],
      ticket_types: prices.map(({ ticket_type, current_price: price }) => ({
        ticket_type,
        price,
        total: price,
        further: price,
      })),
    })),
  };
}

/** A hold lists the places of its first date, which may be substitutes. This puts the season's own seats there. */
export function withSeasonSeats(hold: Schemas['Hold'], { prices }: Pick<Subscription, 'prices'>): Schemas['Hold'] {
  const lines = (hold.package?.seats ?? []).map((seat) => ({
    ...seat,
    tier: prices.find(({ tier }) => tier === seat.tier)?.home_tier ?? seat.tier,
    fees: { ...seat.price, amount: 0 },
  }));
  const areas = new Map<string, Schemas['PricedArea']>();
  for (const { area, ...line } of lines) {
    const key = `${area} ${line.ticket_type}`;
    if (area) areas.set(key, { ...line, area, quantity: (areas.get(key)?.quantity ?? 0) + 1 });
  }
  const places = lines.flatMap(({ place, ...line }) => (place ? { ...line, id: place } : []));
  return { ...hold, places, areas: [...areas.values()] };
}
