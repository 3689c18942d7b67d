//! An amount as people type it, with a comma or a point.
import { digitsOf } from '$lib/i18n/format';
import { language } from '$lib/i18n/words.svelte';

export const AMOUNT_MAX = 1_000_000_000;

/** Minor units of an amount in any notation, as in an imported file; nothing if it is no amount. The last comma or point stands before the decimals if the currency can
    have as many as follow it; one that is followed by three digits otherwise parts thousands. */
export function parseAmount(text: string, currency: string, max = AMOUNT_MAX): number | undefined {
  const digits = digitsOf(currency);
  const plain = text.replace(/[\s  '’]/g, '').replace(/^(\p{Sc}|[A-Z]{3})|(\p{Sc}|[A-Z]{3})$/gu, '').replace(/[.,][-–—]$/, '');
  const found = /^(\d{1,3}(?:([.,])\d{3})+|\d+)(?:([.,])(\d*))?$/.exec(plain);
  if (!found) return undefined;
  let [, whole = '', parts, point, decimals = ''] = found;
  // A single mark before three digits, where three decimals are usual: 1.250 dinars.
  if (parts && !point && digits === 3 && whole.split(parts).length === 2) [whole = '', decimals = ''] = whole.split(parts);
  else if (parts && (parts === point || new Set(whole.replace(/\d/g, '')).size > 1)) return undefined;
  if (decimals.length > digits) return undefined;
  const amount = Number(whole.replace(/[.,]/g, '')) * 10 ** digits + Number(decimals.padEnd(digits, '0') || 0);
  return amount <= max ? amount : undefined;
}

/** Whether the language's decimal mark is followed by three digits, which could be taken for thousands: 12.500 in English. */
export function hasTooManyDecimals(text: string, currency: string, tag: string = language()): boolean {
  const [, mark, decimals = ''] = /([.,])(\d+)\D*$/.exec(text.replace(/[\s'’]/g, '')) ?? [];
  return mark === (0.5).toLocaleString(tag)[1] && decimals.length > Math.max(2, digitsOf(currency));
}

/** Minor units of what was typed on a page; nothing if it is no amount. */
export const amountOf = (text: string, currency: string, max = AMOUNT_MAX, tag?: string): number | undefined =>
  hasTooManyDecimals(text, currency, tag) ? undefined : parseAmount(text, currency, max);

/** Minor units of what a customer typed, or why it is refused. */
export function readAmount(text: string, currency: string, tag?: string): number | 'decimals' | 'too_large' | 'wrong' {
  const amount = amountOf(text, currency, Infinity, tag);
  if (amount === undefined) return hasTooManyDecimals(text, currency, tag) ? 'decimals' : 'wrong';
  return amount > AMOUNT_MAX ? 'too_large' : amount;
}

/** Minor units as they would be typed. */
export const amountText = (amount: number, currency: string): string => (amount / 10 ** digitsOf(currency)).toFixed(digitsOf(currency));
