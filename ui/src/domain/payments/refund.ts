//! How a refund is split.
import type { Schemas } from '$lib/api/client';

/** The part that goes back to the card or account: not what gift vouchers were credited with, or a chargeback returned. */
export function paidBack({
  amount,
  credited = [],
  charged_back,
}: Pick<Schemas['Refund'], 'amount' | 'credited' | 'charged_back'>): Schemas['Money'] {
  const otherwise = credited.reduce((sum, credit) => sum + credit.amount.amount, charged_back?.amount ?? 0);
  return { ...amount, amount: amount.amount - otherwise };
}
