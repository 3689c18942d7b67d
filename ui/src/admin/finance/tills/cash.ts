//! Counting cash: the notes and coins of common currencies, and what a count adds up to.
import { digitsOf } from '$lib/i18n/format';
import { amountOf } from '$admin/kit/money/amounts';

/** In whole units, the largest first. Cash in any other currency is entered as one total. */
const NOTES_AND_COINS: Record<string, number[]> = {
  EUR: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  GBP: [50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  USD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.25, 0.1, 0.05, 0.01],
  CHF: [1000, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05],
  TRY: [200, 100, 50, 20, 10, 5, 1, 0.5, 0.25, 0.1, 0.05],
  CAD: [100, 50, 20, 10, 5, 2, 1, 0.25, 0.1, 0.05],
  AUD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05],
  NZD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1],
  SEK: [1000, 500, 200, 100, 50, 20, 10, 5, 2, 1],
  NOK: [1000, 500, 200, 100, 50, 20, 10, 5, 1],
  DKK: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5],
  PLN: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  CZK: [5000, 2000, 1000, 500, 200, 100, 50, 20, 10, 5, 2, 1],
  HUF: [20_000, 10_000, 5000, 2000, 1000, 500, 200, 100, 50, 20, 10, 5],
  JPY: [10_000, 5000, 2000, 1000, 500, 100, 50, 10, 5, 1],
};
const USUAL_STEPS = [1, 5, 10, 50, 100];

export type Counted = { value: number; count: number };
/** A count as it was typed: how many of each note and coin, and any other cash as an amount. */
export type Typed = { pieces: Record<number, string>; other: string };

export const emptyCount = (): Typed => ({ pieces: {}, other: '' });
export const isBlank = ({ pieces, other }: Typed): boolean => ![...Object.values(pieces), other].some((text) => text.trim());

/** In minor units. */
export const denominations = (currency: string): number[] => (NOTES_AND_COINS[currency] ?? []).map((value) => Math.round(value * 10 ** digitsOf(currency)));

/** An empty field is none; anything but a whole number is undefined. */
export const piecesOf = (text = ''): number | undefined => (/^\d{0,5}$/.test(text.trim()) ? Number(text) : undefined);

/** The count as the API takes it; undefined while any field is invalid. */
export function countedOf({ pieces, other }: Typed, currency: string): Counted[] | undefined {
  const counts = new Map<number, number>();
  for (const value of denominations(currency)) {
    const count = piecesOf(pieces[value]);
    if (count === undefined) return undefined;
    counts.set(value, count);
  }
  const rest = other.trim() ? amountOf(other, currency) : 0;
  if (rest === undefined) return undefined;
  if (rest) counts.set(rest, (counts.get(rest) ?? 0) + 1);
  return [...counts].filter(([, count]) => count).map(([value, count]) => ({ value, count }));
}

export const cashOf = (counted: Counted[]): number => counted.reduce((sum, { value, count }) => sum + value * count, 0);

/** Tells notes and coins from cash that was entered as a total, which the API takes as one piece of that value. */
export function splitCount(counted: Counted[], currency: string): { pieces: Counted[]; other: number } {
  const isPiece = ({ value, count }: Counted) => count > 1 || denominations(currency).includes(value);
  return { pieces: counted.filter(isPiece), other: cashOf(counted.filter((one) => !isPiece(one))) };
}

/** The steps that cash can be rounded to, including those that are already in use. */
export const roundingSteps = (...inUse: number[]): number[] => [...new Set([...USUAL_STEPS, ...inUse])].sort((a, b) => a - b);
