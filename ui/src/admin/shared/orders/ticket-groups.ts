// Arranges an order's tickets so that a large order takes only a few lines.
import type { Schemas } from '$lib/api/client';
import { byNumber } from '$domain/showtimes/rows';

export type Ticket = Schemas['Ticket'];
export type Group = [Ticket, ...Ticket[]];
/** The price bands of each performance. */
export type Bands = Record<string, Schemas['PriceTier'][]>;

export const UNGROUPED_MAX = 12;

export function groupBy<T>(items: T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = JSON.stringify([keyOf(item)]);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups.values()];
}

export const byBandAndType = (tickets: Ticket[]): Group[] =>
  groupBy(
    tickets.toSorted((a, b) => byNumber(a.label, b.label)),
    ({ tier, ticket_type, exchanged, resale }) => [tier, ticket_type, exchanged, resale],
  );
export const byRow = (tickets: Ticket[]): Group[] =>
  groupBy(tickets, ({ seat, label }) => (seat ? [seat.section, seat.row] : label));
export const onlyValid = (tickets: Ticket[]): Ticket[] => tickets.filter(({ state }) => state === 'valid');
export const isOnResale = ({ resale }: Ticket): boolean => resale === 'offered' || resale === 'wanted_back';
/** A ticket that waits for resale is void, but can still be taken back or refunded. */
export const isSelectable = (ticket: Ticket): boolean => ticket.state === 'valid' || isOnResale(ticket);
export const isTransferable = ({ state, inside_since, left_at }: Ticket): boolean =>
  state === 'valid' && !inside_since && !left_at;

/** An order's tickets without those that were exchanged for others. */
export const currentTickets = ({ tickets }: Schemas['Order']): Ticket[] =>
  tickets.filter(({ exchanged }) => !exchanged);

/** One item for each performance that the order is still for. */
export function currentPerformances(order: Schemas['Order']): Schemas['OrderItem'][] {
  const current = new Set(currentTickets(order).map(({ showtime }) => showtime));
  const items = order.items.filter(({ showtime }) => !current.size || current.has(showtime));
  return groupBy(items, ({ showtime }) => showtime).map(([first]) => first);
}

/** Tickets in the shape of a hold's places. */
export const placesOf = (tickets: Pick<Ticket, 'place' | 'label'>[]) => ({
  places: tickets.filter(({ place }) => place),
  areas: tickets.filter(({ place }) => !place).map(({ label }) => ({ label, quantity: 1 })),
});

export const singleTickets = (tickets: Ticket[]): Ticket[] => tickets.filter(({ season_ticket }) => !season_ticket);

/** The performances that an order is for, besides those of its subscriptions. */
export function singlePerformances(order: Schemas['Order']): Schemas['OrderItem'][] {
  const singles = new Set(singleTickets(currentTickets(order)).map(({ showtime }) => showtime));
  return currentPerformances(order).filter((item) =>
    order.season_tickets?.length && order.tickets.length ? singles.has(item.showtime) : !item.package,
  );
}

export const subscriptionsOf = ({
  season_tickets = [],
}: Schemas['Order']): { id: string; name: string; isPass: boolean }[] =>
  groupBy(season_tickets, (seat) => seat.package).map(([seat]) => ({
    id: seat.package,
    name: seat.package_name,
    isPass: !!seat.pass,
  }));

/** An order's current places in the shape of holds, with the seat of a season ticket only once.
    An order without a valid ticket is known by the places that it had last. */
export function withSeasonSeatsOnce(order: Schemas['Order']) {
  const valid = onlyValid(order.tickets);
  const singles = placesOf(singleTickets(valid.length ? valid : currentTickets(order)));
  return [
    placesOf(order.season_tickets ?? []),
    ...(order.tickets.length ? [singles] : order.items.filter((item) => !item.package)),
  ];
}

export const typesFor = (bands: Bands, { showtime, tier, place_tier }: Ticket): Schemas['TicketType'][] =>
  bands[showtime]?.find(({ id }) => id === (place_tier ?? tier))?.ticket_types ?? [];

/** Adds the ticket types that only the order's subscriptions have, so that their tickets can be named. */
export function withSeasonTypes(bands: Bands, { season_tickets = [], total }: Schemas['Order']): Bands {
  const own = season_tickets.flatMap(({ ticket_type: id, ticket_type_name: name }) =>
    id ? { id, name, price: { ...total, amount: 0 } } : [],
  );
  const added = (band: Schemas['PriceTier']) => ({ ...band, ticket_types: [...(band.ticket_types ?? []), ...own] });
  return Object.fromEntries(Object.entries(bands).map(([showtime, all]) => [showtime, all.map(added)]));
}

export function namesOf(
  bands: Bands,
  ticket: Pick<Ticket, 'showtime' | 'tier' | 'ticket_type'>,
): { band: string; type: string } {
  const band = bands[ticket.showtime]?.find(({ id }) => id === ticket.tier);
  return { band: band?.name ?? '', type: band?.ticket_types?.find(({ id }) => id === ticket.ticket_type)?.name ?? '' };
}

/** What a ticket was bought as. Tickets are issued in the order of the items, and keep their band if they are moved. */
export function lineOf({ items, tickets }: Schemas['Order'], ticket: Ticket): Schemas['PricedTicket'] | undefined {
  const isAlike = ({ tier, ticket_type }: Pick<Ticket, 'tier' | 'ticket_type'>) =>
    tier === ticket.tier && (ticket_type ?? '') === (ticket.ticket_type ?? '');
  const isThen = ({ showtime }: { showtime: string }) => showtime === ticket.showtime;
  let earlier = tickets.filter((one) => isThen(one) && isAlike(one)).findIndex(({ id }) => id === ticket.id);
  for (const { places, areas = [] } of items.filter(isThen)) {
    const alike = [...places, ...areas].filter(isAlike);
    for (const line of alike) {
      earlier -= 'quantity' in line ? line.quantity : 1;
      if (earlier < 0) return [line, ...alike].find(({ label }) => label === ticket.label) ?? line;
    }
  }
  return undefined;
}

/** Before discounts and fees, or for a season ticket its share of the subscription's price. */
export function priceOf(order: Schemas['Order'], ticket: Ticket): number {
  const line = lineOf(order, ticket);
  if (!line) return 0;
  return line.price.amount - (ticket.season_ticket ? (line.discount?.amount ?? 0) - line.fees.amount : 0);
}

export const memberBenefitOf = (order: Schemas['Order'], ticket: Ticket): string | undefined =>
  lineOf(order, ticket)?.member_benefit ?? undefined;

/** Whether a ticket that has a price was given away. */
export function isFree(order: Schemas['Order'], ticket: Ticket): boolean {
  const line = lineOf(order, ticket);
  const isComplimentary = order.payments[0]?.kind === 'comp' && !order.exchanges?.length;
  return !!line?.price.amount && (isComplimentary || line.discount?.amount === line.price.amount);
}
