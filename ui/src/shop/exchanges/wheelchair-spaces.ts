// The wheelchair spaces among the tickets that are given up, which the new tickets need too.
import type { Schemas } from '$lib/api/client';
import { isSpace } from '$domain/seat-map/wheelchair-need';
import type { Booking } from './booking';
import type { Place } from './places';

export function attributesOf({ items }: Schemas['Order'], ticket: Schemas['Ticket']): string[] {
  const places = items.flatMap((item) => (item.showtime === ticket.showtime ? item.places : []));
  return ticket.seat?.attributes ?? places.find(({ id }) => id === ticket.place)?.attributes ?? [];
}

export const spacesAmong = (order: Schemas['Order'], tickets: Schemas['Ticket'][]): number =>
  tickets.filter((ticket) => isSpace({ attributes: attributesOf(order, ticket) })).length;

/** Whether the order has a space at that performance which is not given up. */
export function keepsSpace({ order, tickets }: Booking, showtime: string): boolean {
  const stays = (one: Schemas['Ticket']) => one.state === 'valid' && !tickets.some(({ id }) => id === one.id);
  return (
    spacesAmong(
      order,
      order.tickets.filter((one) => one.showtime === showtime && stays(one)),
    ) > 0
  );
}

export const companionsAmong = ({ price_tiers }: Schemas['Showtime'], places: Place[]): number =>
  places.filter(({ tier, ticket_type }) =>
    price_tiers
      .find(({ id }) => id === tier)
      ?.ticket_types?.some(({ id, companion }) => companion && id === ticket_type),
  ).length;
