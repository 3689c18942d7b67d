//! A hold as a list of single tickets, and the request that holds such a list.
import type { Schemas } from '$lib/api/client';

/** A seat, or one place in an area. `key` stays the same while its ticket type changes. */
export type HeldTicket = Schemas['PricedTicket'] & {
  key: string;
  label: string;
  seat?: string;
  area?: string;
  attributes?: string[];
};

/** In the order in which an order numbers its tickets: seats first, then areas. */
export function ticketsOf(hold: Pick<Schemas['Hold'], 'places' | 'areas'>): HeldTicket[] {
  const tickets: HeldTicket[] = hold.places.map((place) => ({ ...place, key: `seat-${place.id}`, seat: place.id }));
  for (const area of hold.areas ?? []) {
    const before = tickets.filter((ticket) => ticket.area === area.area).length;
    for (let n = 0; n < area.quantity; n++) tickets.push({ ...area, key: `area-${area.area}-${before + n}` });
  }
  return tickets;
}

export function requestFor(tickets: HeldTicket[]) {
  const places: { id: string; ticket_type: string | null }[] = [];
  const areas: { area: string; quantity: number; ticket_type: string | null }[] = [];
  for (const { seat, area, ticket_type = null } of tickets) {
    const same = areas.find((other) => other.area === area && other.ticket_type === ticket_type);
    if (area === undefined) places.push({ id: seat ?? '', ticket_type });
    else if (same) same.quantity += 1;
    else areas.push({ area, quantity: 1, ticket_type });
  }
  return { places, areas };
}

/** What the ticket costs with its fees and taxes, and with the hold's promo code. */
export const priceOf = ({ price, discount, fees, tax }: Schemas['PricedTicket']): Schemas['Money'] => ({
  ...price,
  amount: price.amount - (discount?.amount ?? 0) + fees.amount + (tax?.amount ?? 0),
});

/** The name of each ticket's type, which is empty where there is no choice. */
export const peopleIn = (hold: Schemas['Hold']): string[] =>
  hold.package?.seats.map(({ ticket_type_name }) => ticket_type_name) ??
  ticketsOf(hold).map(
    ({ ticket_type, ticket_types }) => ticket_types?.find(({ id }) => id === ticket_type)?.name ?? '',
  );

export const sumOfLines = (lines: Schemas['OrderLine'][] = []): number =>
  lines.reduce((sum, { total }) => sum + total.amount, 0);

/** A hold's total without its extras. */
export const ticketsTotal = ({ total, extras }: Pick<Schemas['Hold'], 'total' | 'extras'>): Schemas['Money'] => ({
  ...total,
  amount: total.amount - sumOfLines(extras),
});

/** The extras among these lines, in the form that a request takes. */
export const extrasOf = (lines: Schemas['OrderLine'][] = []): Schemas['WantedExtra'][] =>
  lines.flatMap(({ extra, variant = null, quantity, refunded }) =>
    extra ? { id: extra, variant, quantity: quantity - refunded } : [],
  );
