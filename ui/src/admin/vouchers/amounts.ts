//! Sums, shares and numbers as people type them: with a comma or a point, with or without a currency's sign.
import decimals from '../../i18n/decimals.json';
import { hasTooManyDecimals } from '../../paying/amount';

const digitsOf = (currency: string): number => Number(Object.entries(decimals).find(([, all]) => all.includes(currency))?.[0] ?? 2);

/** A typed number times ten to the power of `digits`; nothing if it is none, is below nothing, or has more digits behind its point. */
function scaled(typed: string, digits: number): number | undefined {
  const text = typed.replace(/[\s'’\u00a0\u202f]/g, '').replace(/^[^\d.,]+|[^\d]+$/g, '');
  if (/^[-−]/.test(typed.trim()) || !/^\d*(?:[.,]\d+)*$/.test(text) || !/\d/.test(text)) return undefined;
  const last = Math.max(text.lastIndexOf('.'), text.lastIndexOf(','));
  const mark = text[last];
  const behind = last < 0 ? 0 : text.length - last - 1;
  // One kind of mark before three digits, or several times, is for thousands: 1.000 and 1,000,000.
  const thousands = last < 0 || (behind === 3 && digits < 3 && !(mark === '.' ? text.includes(',') : text.includes('.')) && !text.startsWith('0')) || text.split(mark as string).length > 2;
  const [whole, part] = thousands ? [text, ''] : [text.slice(0, last), text.slice(last + 1)];
  if (part.length > digits) return undefined;
  const value = Number(whole.replace(/[.,]/g, '') + part.padEnd(digits, '0'));
  return Number.isSafeInteger(value) ? value : undefined;
}

/** A sum in minor units. */
export const minor = (typed: string, currency: string): number | undefined => (hasTooManyDecimals(typed, currency) ? undefined : scaled(typed, digitsOf(currency)));
/** A percentage in basis points. */
export const basisPoints = (typed: string): number | undefined => scaled(typed, 2);
/** A whole number from 1 on; null for an empty field, nothing for what is no such number. */
export function whole(typed: string, max: number): number | null | undefined {
  const text = typed.trim();
  const value = Number(text);
  return !text ? null : /^\d+$/.test(text) && value >= 1 && value <= max ? value : undefined;
}

/** As a field has it: without thousands, with as many digits as there are. */
export const typed = (value: number, digits: number, point: string): string => (value / 10 ** digits).toFixed(digits).replace(/(\.\d*?)0+$/, '$1').replace(/\.$/, '').replace('.', point);
/** The same for a sum, with all its digits. */
export const typedSum = ({ amount, currency }: { amount: number; currency: string }, point: string): string => (amount / 10 ** digitsOf(currency)).toFixed(digitsOf(currency)).replace('.', point);
