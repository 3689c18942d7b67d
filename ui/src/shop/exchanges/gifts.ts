// The credit and gift vouchers that pay the difference of an exchange.
import { readRecords } from '$shop/account/session';
import type { Schemas } from '$lib/api/client';
import { isKnown } from '$lib/api/kept';
import { CODES_MAX } from '$shop/payments/codes';

export type Gift = { code: string; balance: Schemas['Money']; withheld?: Schemas['Money'] | null; isCredit?: boolean };

/** What each pays of the difference, in turn, and what is then due. Those that are not needed are left out. */
export function sharesOf(gifts: Gift[], difference: number): { shares: (Gift & { amount: number })[]; due: number } {
  let due = Math.max(0, difference);
  const shares = gifts.slice(0, CODES_MAX).flatMap((gift) => {
    const amount = Math.min(gift.balance.amount, due);
    due -= amount;
    return amount ? { ...gift, amount } : [];
  });
  return { shares, due };
}

/** The credit of the proved address. If it cannot be read, they can still type its code. */
export async function readAccountCredit(organization: string): Promise<Gift[]> {
  if (!isKnown()) return [];
  const records = await readRecords().catch(() => []);
  return records.find((record) => record.organization === organization)?.credit ?? [];
}
