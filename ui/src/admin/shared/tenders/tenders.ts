//! The arithmetic of paying: splitting an amount between ways to pay, cash rounding and change. Amounts are in minor units.

export type Method = 'cash' | 'card' | 'transfer' | 'invoice' | 'gift' | 'register';
/** `free` gives the tickets away, so it cannot be combined with another way. */
export type Way = Method | 'free';
export type Part = { method: Method; amount: number; reference?: string };

/** Rounds half up to a multiple of the smallest coin, as the server does. */
export const roundCash = (amount: number, step: number): number => (step > 1 ? Math.floor((2 * amount + step) / (2 * step)) * step : amount);

export const restOf = (due: number, parts: readonly Part[]): number => parts.reduce((rest, part) => rest - part.amount, due);

/** The parts so far, and one more for whatever is left. */
export function withRest(due: number, parts: readonly Part[], method: Method, reference = ''): Part[] {
  const amount = restOf(due, parts);
  return amount > 0 ? [...parts, { method, amount, ...(reference ? { reference } : {}) }] : [...parts];
}

/** The cash that changes hands and how much of it is rounding; nothing if no part is cash. */
export function cashOf(parts: readonly Part[], step: number): { amount: number; rounding: number } | undefined {
  const exact = parts.find((part) => part.method === 'cash')?.amount;
  if (exact === undefined) return undefined;
  const amount = roundCash(exact, step);
  return { amount, rounding: amount - exact };
}

/** Whether a way is still available: cash can be used once, and free tickets only on their own. */
export const isOpen = (way: Way, parts: readonly Part[]): boolean =>
  way === 'free' ? !parts.length : way !== 'cash' || !parts.some((part) => part.method === 'cash');

/** The methods that are left if payments on site are taken at another register. A refund can still go to a gift voucher. */
export function withOtherRegister(ways: readonly Way[], isPayout: boolean): Way[] {
  const left = ways.filter((way) => isPayout || way !== 'gift');
  return [...new Set(left.map((way) => (way === 'cash' || way === 'card' ? 'register' : way)))];
}
