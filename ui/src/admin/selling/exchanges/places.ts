// The places that a clerk picks in exchange for tickets.
import type { Schemas } from '$lib/api/client';
import type { TicketType } from '$domain/seat-map/tiers';

export type Seat = { id: string; label: string; tier: string; ticket_type?: string | null };
export type Places = { seats: Seat[]; areas: Schemas['AreaTicketsBody'][] };

export const countOf = ({ seats, areas }: Places): number =>
  areas.reduce((sum, { quantity }) => sum + quantity, seats.length);

export const holdBody = ({ seats, areas }: Places): Schemas['HoldBody'] => ({
  places: seats.map(({ id, ticket_type }) => (ticket_type ? { id, ticket_type } : id)),
  areas: areas.flatMap(({ area, quantity, ticket_type }) => (quantity ? { area, quantity, ticket_type } : [])),
});

/** The type for one more seat, so that a party keeps its mix. Types go by name, because ids differ between events. */
export function nextType(
  old: string[],
  picked: string[],
  offered: Pick<TicketType, 'id' | 'name'>[],
): string | undefined {
  const count = (names: string[], name: string) => names.filter((one) => one === name).length;
  return (offered.find(({ name }) => count(picked, name) < count(old, name)) ?? offered[0])?.id;
}
