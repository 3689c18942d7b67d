// The places that a clerk picks in exchange for tickets, or in addition to them.
import type { Schemas } from '$lib/api/client';
import { COMPANION, type House, WHEELCHAIR } from '$domain/seat-map/house';
import type { TicketType } from '$domain/seat-map/tiers';
import { placesIn } from '$admin/shared/desk/places';
import { groupBy, placesOf, type Ticket } from '$admin/shared/orders/ticket-groups';

export type Seat = { id: string; label: string; tier: string; ticket_type?: string | null };
export type Places = { seats: Seat[]; areas: Schemas['AreaTicketsBody'][] };

export const countOf = ({ seats, areas }: Places): number =>
  areas.reduce((sum, { quantity }) => sum + quantity, seats.length);

export const holdBody = ({ seats, areas }: Places): Schemas['HoldBody'] => ({
  places: seats.map(({ id, ticket_type }) => (ticket_type ? { id, ticket_type } : id)),
  areas: areas.flatMap(({ area, quantity, ticket_type }) => (quantity ? { area, quantity, ticket_type } : [])),
});

/** `Stalls G 10, 11 · 2 × Floor · 4 × Adult` */
export const describeTickets = (tickets: Ticket[], typeOf: (ticket: Ticket) => string): string =>
  [
    placesIn([placesOf(tickets)], Infinity),
    ...groupBy(tickets.filter(typeOf), typeOf).map((alike) => `${alike.length} × ${typeOf(alike[0])}`),
  ].join(' · ');

/** The type for one more seat, so that a party keeps its mix and grows by its commonest type.
    Types go by name, because ids differ between events. */
export function nextType(
  old: string[],
  picked: string[],
  offered: Pick<TicketType, 'id' | 'name'>[],
): string | undefined {
  const count = (names: string[], name: string) => names.filter((one) => one === name).length;
  const [commonest] = offered.toSorted((a, b) => count(old, b.name) - count(old, a.name));
  return (offered.find(({ name }) => count(picked, name) < count(old, name)) ?? commonest)?.id;
}

/** One more place like these tickets: in their area, or else the nearest free seat in their price band. */
export function oneMore(house: House, tickets: Schemas['Ticket'][]): Places {
  const [{ area, tier = '', place_tier, ticket_type: type } = {}] = tickets;
  const band = house.tiers.findIndex(({ id }) => id === (place_tier ?? tier));
  const ticket_type = house.tiers[band]?.types.find(({ id }) => id === type)?.id;
  if (area) return { seats: [], areas: [{ area, quantity: 1, ticket_type }] };

  const own = tickets.map(({ place }) => house.ids.indexOf(place ?? '')).filter((seat) => seat >= 0);
  const gap = (along: ArrayLike<number>, a: number, b: number) => (along[a] ?? 0) - (along[b] ?? 0);
  let [nearest, least] = [-1, Infinity];
  for (let seat = 0; seat < house.count; seat++) {
    const isReserved = (house.attributes[seat] ?? 0) & (WHEELCHAIR | COMPANION);
    if (house.tier[seat] !== band || !house.isFree(seat) || isReserved) continue;
    const distance = Math.min(...own.map((one) => Math.hypot(gap(house.x, seat, one), gap(house.y, seat, one))));
    if (distance < least) [nearest, least] = [seat, distance];
  }
  const [id, label = ''] = [house.ids[nearest], house.labels[nearest]];
  return { seats: id ? [{ id, label, tier: place_tier ?? tier, ticket_type }] : [], areas: [] };
}
