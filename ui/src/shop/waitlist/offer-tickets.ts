//! The tickets of an offer one by one, so that each can get its own ticket type or be left out.
import type { Schemas } from '$lib/api/client';

export type OfferedTicket = Schemas['PricedPlace'] | Schemas['PricedArea'];

export const ticketsOf = ({ places, areas = [] }: Pick<Schemas['Hold'], 'places' | 'areas'>): OfferedTicket[] => [
  ...places,
  ...areas.flatMap((area) => Array.from({ length: area.quantity }, () => ({ ...area, quantity: 1 }))),
];

/** The body of the request that changes a hold to these tickets. */
export function holdBody(tickets: OfferedTicket[]): Schemas['HoldBody'] {
  const places: Schemas['WantedPlace'][] = [];
  const areas: Schemas['AreaTicketsBody'][] = [];
  for (const ticket of tickets) {
    const type = ticket.ticket_type ?? null;
    if ('area' in ticket) {
      const same = areas.find((one) => one.area === ticket.area && one.ticket_type === type);
      if (same) same.quantity += 1;
      else areas.push({ area: ticket.area, quantity: 1, ticket_type: type });
    } else places.push({ id: ticket.id, ticket_type: type });
  }
  return { places, areas };
}
