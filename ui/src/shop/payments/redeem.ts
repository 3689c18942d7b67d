// Adds a gift voucher or credit to a purchase by its code.
import { told } from '$lib/api/problem';
import type { Quote } from '$shop/basket/quote.svelte';
import { balanceOf, CODES_MAX } from './codes';
import { t } from 'texts:paying';

/** What to tell the buyer, or nothing if no gift voucher has this code. */
export async function redeem(
  quote: Quote,
  organization: string,
  code: string,
): Promise<{ isAdded: boolean; text: string } | undefined> {
  const refused = (text: string) => ({ isAdded: false, text });
  if (quote.gifts.includes(code)) return refused(t('redeem.twice'));
  const isCovered = !quote.options?.due.amount;
  if (isCovered || quote.gifts.length >= CODES_MAX) {
    if (!(await balanceOf(organization, code))) return undefined;
    return refused(isCovered ? t('redeem.covered') : t('redeem.most', { n: CODES_MAX }));
  }
  const refusal = await quote.use({ gifts: [...quote.gifts, code] });
  if (!refusal) return { isAdded: true, text: t('redeem.done') };
  if (refusal.status === 404 || refusal.status === 400) return undefined;
  return refused(refusal.reason === 'duplicate-tender' ? t('redeem.twice') : told(refusal));
}
