//! The API calls every return of tickets a refund, also when no money goes back. Pages must tell the two apart.
import type { Schemas } from '$lib/api/client';
import { paidBack } from './refund';

type Order = Pick<Schemas['Order'], 'state' | 'refunds' | 'unpaid'>;

/** The state to show where "refunded" would be untrue: the money was never paid, was charged back, or is still due. */
export function cancelledState({ state, refunds, unpaid }: Order): 'cancelled' | 'partly_cancelled' | undefined {
  const isUnrefunded = refunds.some((one) => !one.exchange && (one.deducted ?? one.charged_back ?? one.to_pay_out));
  if (!unpaid?.amount && !isUnrefunded) return undefined;
  return state === 'refunded' ? 'cancelled' : state === 'partly_refunded' ? 'partly_cancelled' : undefined;
}

/** Whether something was taken off the invoice, and no refund gave anything back. */
export const isOnlyDeducted = ({ refunds }: Pick<Order, 'refunds'>): boolean =>
  refunds.some(({ deducted }) => deducted) &&
  refunds.every(({ amount, deducted }) => amount.amount === (deducted?.amount ?? 0));

/** Whether all that came back went to gift vouchers that the buyer can spend. */
export const isOnlyCredited = (refunds: Order['refunds']): boolean =>
  refunds.some(({ credited }) => credited?.length) &&
  refunds.every((one) => !paidBack(one).amount && !one.charged_back && !one.credited?.some(({ hidden }) => hidden));

/** How a refund of `amount` would be divided, and what would be left to pay. All in minor units. */
export function splitRefund(amount: number, unpaid: number): { deducted: number; paidBack: number; left: number } {
  const deducted = Math.min(amount, unpaid);
  return { deducted, paidBack: amount - deducted, left: unpaid - deducted };
}
