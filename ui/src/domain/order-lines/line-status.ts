// What has become of an order's lines, and of the orders that add to it.
import type { Schemas } from '$lib/api/client';
import { isOnResale } from '$domain/orders/items';

type Line = Schemas['OrderLine'];
type Order = Schemas['Order'];
export type Status = 'unpaid' | 'cancelled' | 'refunded' | 'collected' | 'to_collect' | 'instead';

/** `state` is that of the line's own order. */
export function statusOf(line: Line, state: string): Status | undefined {
  if (state === 'pending') return 'unpaid';
  if (state === 'cancelled' || state === 'failed') return 'cancelled';
  if (line.refunded >= line.quantity || (state === 'refunded' && !line.instead_of)) return 'refunded';
  if (line.kind === 'extra') return line.collected_at ? 'collected' : 'to_collect';
  return line.instead_of ? 'instead' : undefined;
}

/** The extras of later orders that are refunded by themselves once these tickets are, because no other is left. */
export function goingWith(order: Pick<Order, 'additions' | 'tickets'>, ticketIds: string[]): Line[] {
  const losesAll = (showtime: Line['showtime']) => {
    const own = order.tickets.filter(
      (ticket) => ticket.showtime === showtime && (ticket.state === 'valid' || isOnResale(ticket)),
    );
    return own.length > 0 && own.every(({ id }) => ticketIds.includes(id));
  };
  return (order.additions ?? []).flatMap(({ lines, state }) =>
    lines
      .filter((line) => statusOf(line, state) === 'to_collect' && losesAll(line.showtime))
      .map((line) => ({ ...line, quantity: line.quantity - line.refunded })),
  );
}

/** Whether all the money that went back for a line was donated. */
export function wasDonated({ refunds }: Pick<Order, 'refunds'>, { line }: Line): boolean {
  const own = refunds.filter(({ lines = [] }) => lines.some((one) => one.line === line));
  return own.length > 0 && own.every(({ donated }) => donated);
}

/** The extras that wait at a performance, including those that were bought later. */
export function toCollect(order: Pick<Order, 'lines' | 'state' | 'additions'>, showtime: string): Line[] {
  return [order, ...(order.additions ?? [])].flatMap(({ lines = [], state }) =>
    lines
      .filter((line) => line.showtime === showtime && statusOf(line, state) === 'to_collect')
      .map((line) => ({ ...line, quantity: line.quantity - line.refunded })),
  );
}
