//! Amounts as people type them, with commas or points, and as fields show them.
import { digitsOf } from '$lib/i18n/format';
import { language } from '$lib/i18n/words.svelte';

export { amountOf } from '$domain/payments/amount';

/** An amount as a field has it: without its currency, with the reader's own point. */
export function textOf(amount: number, currency: string): string {
  const digits = digitsOf(currency);
  return new Intl.NumberFormat(language(), { minimumFractionDigits: digits, maximumFractionDigits: digits, useGrouping: false }).format(amount / 10 ** digits);
}

/** Hundredths of a per cent of what was typed: `7,5`, `7.5 %` and the Turkish `%7,5` are 750. */
export function rateOf(text: string): number | undefined {
  const found = /^%?(\d{1,3})(?:[.,](\d{0,2}))?%?$/.exec(text.replace(/\s/g, ''));
  const rate = found ? Number(found[1]) * 100 + Number((found[2] ?? '').padEnd(2, '0')) : Number.NaN;
  return rate <= 10_000 ? rate : undefined;
}
export const rateText = (rate: number): string => new Intl.NumberFormat(language(), { maximumFractionDigits: 2, useGrouping: false }).format(rate / 100);
