import type { Schemas } from '$lib/api/client';
import { linesOf } from '$domain/order-lines/lines';

/** The order's own lines of which something is left to refund. */
export const refundableLines = (order: Schemas['Order']): Schemas['OrderLine'][] =>
  ['paid', 'partly_refunded'].includes(order.state)
    ? linesOf(order).filter(({ quantity, refunded }) => refunded < quantity)
    : [];
