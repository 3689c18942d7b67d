// An exchange appends items and tickets to an order and leaves the old ones in it.
import type { Schemas } from '$lib/api/client';
import { priceOf, ticketsOf } from '$domain/basket/tickets';

/** The order's items without the places that were exchanged, and without items that have none left. */
export function currentItems({ items, tickets }: Pick<Schemas['Order'], 'items' | 'tickets'>): Schemas['OrderItem'][] {
  if (!tickets.some(({ exchanged }) => exchanged)) return items;
  // Tickets are issued in the order of the items: seats first, then areas.
  const rest = [...tickets];
  const countCurrent = (issued: number) => rest.splice(0, issued).filter(({ exchanged }) => !exchanged).length;
  return items.flatMap((item) => {
    const places = item.places.filter(() => countCurrent(1));
    const areas = (item.areas ?? [])
      .map((area) => ({ ...area, quantity: countCurrent(area.quantity) }))
      .filter(({ quantity }) => quantity);
    return places.length || areas.length ? { ...item, places, areas } : [];
  });
}

/** What each ticket cost, by its id. */
export function pricesOf({
  items,
  tickets,
}: Pick<Schemas['Order'], 'items' | 'tickets'>): Map<string, Schemas['Money']> {
  const prices = items.flatMap(ticketsOf).map(priceOf);
  return new Map(
    tickets.flatMap(({ id }, n) => (prices[n] && prices.length === tickets.length ? [[id, prices[n]]] : [])),
  );
}

/** The id of the subscription that a ticket belongs to, if any. */
export const packageOf = (
  order: Pick<Schemas['Order'], 'season_tickets'>,
  ticket: Schemas['Ticket'],
): string | undefined =>
  order.season_tickets?.find(({ season_ticket }) => season_ticket === ticket.season_ticket)?.package;

/** The names of an order's subscriptions, by their ids. */
export const packagesIn = (order: Pick<Schemas['Order'], 'season_tickets'>): Map<string, string> =>
  new Map(order.season_tickets?.map((one) => [one.package, one.package_name]));

export const isOnResale = ({ resale }: Schemas['Ticket']): boolean => resale === 'offered' || resale === 'wanted_back';
