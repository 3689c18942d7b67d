// A balance as people and spreadsheets write it.
import type { Schemas } from '$lib/api/client';
import { digitsOf } from '$lib/i18n/format';
import { parseAmount } from '$domain/payments/amount';
import { currencyCodeOf } from '$admin/shared/spreadsheets/quantities';

/** A currency may stand on either side of the number. */
const AMOUNT = /^([\p{L}\p{Sc}]*)\.? ?(\d[\d.,'’ ]*(?:[.,][-–—]{1,2})?) ?([\p{L}\p{Sc}]*)\.?$/u;
/** A formula leaves numbers such as 46.499999999999993 and -7.1E-15, and a database writes 25.0000. */
const UNROUNDED = /^-?\d+[.,]\d{4,}$|^-?\d(\.\d+)?E-\d+$/i;
const NAMES: Record<string, string> = { EURO: 'EUR', EUROS: 'EUR', FR: 'CHF' };

const symbolOf = (currency: string) =>
  new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay: 'narrowSymbol' })
    .formatToParts(0)
    .find(({ type }) => type === 'currency')?.value;

/** Many currencies share a sign such as `$`, so it counts only if it is that of the `usual` one. */
function currencyOf(text: string, usual: string): string | undefined {
  if (!text) return usual;
  const named = NAMES[text.toUpperCase()] ?? currencyCodeOf(text.toUpperCase());
  return named || (text === symbolOf(usual) ? usual : undefined);
}

export const isAmount = (text: string): boolean => AMOUNT.test(text);

/** Returns the balance, or which of the two cells cannot be read. */
export function balanceOf(
  text: string,
  currencyText: string,
  usual: string,
): Schemas['Money'] | 'balance' | 'currency' {
  const stated = currencyOf(currencyText, usual);
  if (!stated) return 'currency';
  const rounded = UNROUNDED.test(text) ? Number(text.replace(',', '.')).toFixed(digitsOf(stated)) : text;
  const [, before = '', number = '', after = ''] = AMOUNT.exec(rounded.replace(/^-(?=[0.,]+$)/, '')) ?? [];
  const currency = currencyOf(before + after, stated);
  if (!currency || (currencyText && currency !== stated)) return 'currency';
  const amount = parseAmount(number.replace('--', '-'), currency);
  return amount === undefined ? 'balance' : { amount, currency };
}
