import type { Schemas } from '$lib/api/client';
import { refundableLines } from '$admin/selling/order-lines/refundable-lines';

/** The memberships and unused extras that a customer still has after a chargeback. */
export const keptLines = (order: Schemas['Order']): Schemas['OrderLine'][] =>
  refundableLines(order).filter((line) => line.membership ?? (line.extra && !line.collected_at));
