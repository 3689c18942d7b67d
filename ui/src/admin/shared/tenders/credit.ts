// Paying with a customer's credit, which consists of gift vouchers.
import type { Schemas } from '$lib/api/client';
import { TENDERS_MAX } from '$admin/kit/limits';
import { type Part, restOf } from './tenders';

/** The parts to add to those that are `settled`. One place is left for another way to pay the rest. */
export function creditParts(credit: Schemas['CustomerCredit'][], due: Schemas['Money'], settled: Part[]): Part[] {
  const parts = [...settled];
  for (const { code, balance } of credit) {
    const amount = Math.min(balance.amount, restOf(due.amount, parts));
    const isUsable = balance.currency === due.currency && !parts.some(({ reference }) => reference === code);
    if (isUsable && amount > 0 && parts.length < TENDERS_MAX - 1)
      parts.push({ method: 'gift', amount, reference: code });
  }
  return parts.slice(settled.length);
}

/** The part of a voucher's balance that is neither reserved for unpaid orders nor withheld for a dispute. */
export const spendable = ({ balance, reserved, withheld }: Schemas['GiftVoucher']): number =>
  Math.max(0, balance - reserved - (withheld ?? 0));
