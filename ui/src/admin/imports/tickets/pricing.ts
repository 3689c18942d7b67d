//! Reads the amounts and the currency of a file. Pure.
import { parseAmount } from '$domain/payments/amount';
import type { Entry } from '$admin/shared/spreadsheets/columns';

export const CURRENCIES = ['EUR', 'CHF', 'GBP', 'TRY', 'USD', 'CAD', 'AUD', 'CZK', 'DKK', 'HUF', 'JPY', 'NOK', 'PLN', 'SEK'];
const SIGNS: Record<string, string> = { '€': 'EUR', '£': 'GBP', '₺': 'TRY', TL: 'TRY', $: 'USD' };

/** The currency that the file writes beside its prices. */
export function currencyIn(entries: Entry[]): string | undefined {
  const signs = new Set(entries.map(({ price, currency }) => currency || (/[A-Z]{2,3}|\p{Sc}/u.exec(price)?.[0] ?? '')));
  return [...signs].map((sign) => SIGNS[sign] ?? sign).find((code) => Intl.supportedValuesOf('currency').includes(code));
}
export const paidOf = (text: string, currency: string): number | undefined => parseAmount(text.replace(/^\p{L}{0,2}\p{Ll}\.|[\p{L}\p{Sc}*]/gu, '').trim().replace(/([.,]\d\d)00+$/, '$1'), currency);
