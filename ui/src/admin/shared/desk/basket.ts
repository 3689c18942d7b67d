//! What a clerk asks for at the desk, and the request that holds it. Numbers are typed into a grid of prices and ticket types.
//! Seats chosen on the plan count towards those numbers, and the best available seats make up the rest.
import type { Schemas } from '$lib/api/client';
import type { House, TicketType } from '$domain/seat-map/house';

/** A row of the grid: the seats of one price, or a standing area. */
export type Offer = { key: string; tier: string; name: string; area?: string; free: number; types: TicketType[] };

/** The numbers typed, by offer, in the order of its ticket types. */
export type Typed = Readonly<Record<string, readonly number[]>>;
/** A seat chosen on the plan. `type` is the ticket type that it has in a hold. */
export type Chosen = { seat: number; id: string; tier: string; type?: string | undefined };

export function offersOf(house: House): Offer[] {
  const seats = new Map<number, { all: number; free: number }>();
  for (let i = 0; i < house.count; i++) {
    const tier = house.tier[i] as number;
    const of = seats.get(tier) ?? { all: 0, free: 0 };
    of.all += 1;
    of.free += house.states[i] === 0 ? 1 : 0;
    seats.set(tier, of);
  }
  const best = house.tiers.flatMap((tier, at): Offer[] => {
    const of = seats.get(at);
    return of ? [{ key: `t${tier.id}`, tier: tier.id, name: tier.name, free: of.free, types: tier.types }] : [];
  });
  const areas = house.areas.flatMap((area): Offer[] => {
    const tier = house.tiers[area.tier];
    return tier ? [{ key: `a${area.id}`, tier: tier.id, name: area.name, area: area.id, free: house.areaFree[area.index] ?? 0, types: tier.types }] : [];
  });
  return [...best, ...areas].filter((offer) => offer.types.length);
}

export const seatsOf = (offer: Offer, chosen: readonly Chosen[]): Chosen[] => (offer.area ? [] : chosen.filter((seat) => seat.tier === offer.tier));
export const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

/** How many of each ticket type. Chosen seats beyond the numbers typed get the first type. */
export function countsOf(offer: Offer, typed: Typed, chosen: readonly Chosen[]): number[] {
  const counts = offer.types.map((_, n) => typed[offer.key]?.[n] ?? 0);
  const extra = Math.max(0, seatsOf(offer, chosen).length - sumOf(counts));
  return counts.map((count, n) => (n ? count : count + extra));
}

/** The numbers that describe a hold. A ticket type that is no longer offered counts as the first. */
export function typedOf(offers: readonly Offer[], { places, areas = [] }: Pick<Schemas['Hold'], 'places' | 'areas'>): Typed {
  return Object.fromEntries(offers.map(({ key, area, tier, types }) => {
    const tickets = area ? areas.filter((one) => one.area === area) : places.filter((one) => one.tier === tier).map((one) => ({ ...one, quantity: 1 }));
    const column = (type: string | null | undefined) => Math.max(0, types.findIndex(({ id }) => id === type));
    return [key, types.map((_, n) => sumOf(tickets.filter((one) => column(one.ticket_type) === n).map(({ quantity }) => quantity)))];
  }));
}

/** The chosen seats, and as many of those already held as it takes to make up the numbers typed. */
export function withHeld(offers: readonly Offer[], typed: Typed, chosen: readonly Chosen[], held: readonly Chosen[]): Chosen[] {
  const others = held.filter(({ id }) => !chosen.some((seat) => seat.id === id));
  return [...chosen, ...offers.flatMap((offer) => seatsOf(offer, others).slice(0, sumOf(countsOf(offer, typed, chosen)) - seatsOf(offer, chosen).length))];
}

/** The names of the grid's columns. A price with only one ticket type has no name for it, and goes in the first column. */
export function columnsOf(offers: readonly Offer[]): string[] {
  const names = [...new Set(offers.flatMap((offer) => offer.types.flatMap((type) => (type.id ? [type.name] : []))))];
  // A subscription may add its own types to such a price, which then needs the first column to itself.
  const isMixed = offers.some(({ types }) => types.length > 1 && types.some(({ id }) => !id));
  return names.length && !isMixed ? names : ['', ...names];
}

/** The same numbers for another offer: ticket types are matched by name, or else become its first. */
export function moved(counts: readonly number[], from: Offer, to: Offer): number[] {
  const target = from.types.map((type) => Math.max(0, to.types.findIndex((other) => other.name === type.name)));
  return to.types.map((_, n) => sumOf(counts.filter((_count, k) => target[k] === n)));
}

/** What tickets cost before any promo code, with the fees per order counted once. */
export function estimate(tickets: readonly { type: TicketType; quantity: number }[]): number {
  const wanted = tickets.filter(({ quantity }) => quantity);
  const once = Math.max(0, ...wanted.map(({ type }) => type.total.amount - type.further.amount));
  return once + sumOf(wanted.map(({ type, quantity }) => type.further.amount * quantity));
}

/** The body of the request for one hold. The server finds the best seats for one price only, which is the one with the most
    tickets; `pick` finds them for the others. Nothing if it cannot find enough. `spaces` says how many of an offer's
    open tickets need a wheelchair space, and `pick` returns those first. */
export function asked(offers: readonly Offer[], typed: Typed, chosen: readonly Chosen[], pick: (offer: Offer, quantity: number, spaces: number) => string[], spaces: (offer: Offer) => number = () => 0) {
  const place = (id: string, type: TicketType | undefined) => (type?.id ? { id, ticket_type: type.id } : id);
  const rows = offers.map((offer) => {
    const counts = countsOf(offer, typed, chosen);
    const types = offer.types.flatMap((type, n) => Array<TicketType>(counts[n] ?? 0).fill(type));
    const seats = seatsOf(offer, chosen);
    // A held seat keeps its ticket type if that is still wanted, because it then keeps its price too.
    const kept = seats.map(({ type }) => {
      const at = type ? types.findIndex(({ id }) => id === type) : -1;
      return at < 0 ? undefined : types.splice(at, 1)[0];
    });
    const places = seats.map(({ id }, n) => place(id, kept[n] ?? types.shift()));
    return { offer, counts, places, open: offer.area ? [] : types };
  });
  const areas = rows.flatMap(({ offer: { area, types }, counts }) =>
    types.flatMap(({ id }, n) => (area && counts[n] ? [{ area, quantity: counts[n], ...(id ? { ticket_type: id } : {}) }] : [])));
  const places = rows.flatMap((row) => row.places);
  const unplaced = rows.filter((row) => row.open.length).sort((a, b) => b.open.length - a.open.length);
  // The server counts best seats by the ids of their types, so a type without one cannot be mixed with others.
  const most = unplaced.find(({ open }) => new Set(open.map(({ id }) => !id)).size === 1);
  for (const { offer, open } of unplaced.filter((row) => row !== most)) {
    const found = pick(offer, open.length, Math.min(open.length, spaces(offer)));
    open.sort((a, b) => Number(!!a.companion) - Number(!!b.companion));
    if (found.length < open.length) return undefined;
    places.push(...found.map((id, n) => place(id, open[n])));
  }
  if (!most) return { places, areas };
  const types = most.offer.types.flatMap((type) => {
    const quantity = most.open.filter((one) => one === type).length;
    return type.id && quantity ? [{ id: type.id, quantity }] : [];
  });
  const accessible = Math.min(most.open.length, spaces(most.offer));
  return { places, areas, best_available: { quantity: most.open.length, tier: most.offer.tier, ...(accessible ? { accessible } : {}), ...(types.length ? { ticket_types: types } : {}) } };
}
