// An order is one sale and the tickets that were added later, and each of these purchases has its own payments.
import type { Schemas } from '$lib/api/client';
import { priceOf } from './ticket-groups';

type Order = Schemas['Order'];

const SALE = 'sale';

/** The purchase that an exchange belongs to: itself if it only added tickets, and else that of its old tickets. */
export function purchaseOfExchange(order: Order, id: string | null | undefined): string {
  const exchange = order.exchanges?.find((one) => one.id === id);
  if (!exchange) return SALE;
  return exchange.tickets[0] ? purchaseOf(order, exchange.tickets[0]) : exchange.id;
}

export const purchaseOf = (order: Order, ticket: string): string =>
  purchaseOfExchange(order, order.exchanges?.find(({ new_tickets }) => new_tickets.includes(ticket))?.id);

/** The tickets whose money a refund gives back. */
export function refundedTickets(order: Order, refund: Schemas['Refund']): string[] {
  const { exchange, tickets = [] } = order.refunds.find(({ id }) => id && id === refund.part_of) ?? refund;
  return order.exchanges?.find(({ id }) => id === exchange)?.tickets ?? tickets;
}

/** Divides an amount between the purchases of these tickets, by their prices. The shares are rounded up. */
export function sharesOf(order: Order, tickets: string[], amount: number): Map<string, number> {
  const prices = new Map<string, number>();
  for (const ticket of tickets.flatMap((id) => order.tickets.find((one) => one.id === id) ?? [])) {
    const purchase = purchaseOf(order, ticket.id);
    prices.set(purchase, (prices.get(purchase) ?? 0) + priceOf(order, ticket));
  }
  const total = [...prices.values()].reduce((sum, price) => sum + price, 0);
  const share = (price: number) => Math.ceil(total ? (amount * price) / total : amount);
  return new Map([...prices].map(([purchase, price]) => [purchase, share(price)]));
}
