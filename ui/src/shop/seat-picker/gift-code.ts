// A gift voucher's code that was typed as a promo code. It is loaded only when that happens.
import { refusalOf } from '$lib/api/problem';
import { balanceOf, codeIn, keepCodes, keptCodes } from '$shop/payments/codes';

/** Keeps a code for the checkout if its gift voucher has money on it, and says so. Refuses credit that is on hold. */
export async function keepIfGift(organization: string, typed: string): Promise<boolean> {
  const code = codeIn(typed);
  const found = await balanceOf(organization, code);
  if (found?.withheld && !found.balance.amount)
    throw await refusalOf({ code: 'conflict', status: 409, reason: 'gift-withheld' });
  if (!found?.balance.amount) return false;
  keepCodes([...new Set([...keptCodes(), code])]);
  return true;
}
