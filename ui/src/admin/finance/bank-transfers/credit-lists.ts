//! Reading, searching and adding up lists of credits.
import type { Schemas } from '$lib/api/client';
import { digitsOf, money, sum } from '$lib/i18n/format';
import { has } from '$admin/kit/fold';

type Page<T> = { items: T[]; next_cursor?: string | null };
type Line = Pick<Schemas['BankCredit'], 'amount' | 'doubt'>;
type Query = { limit: number; cursor?: string };

/** The most that the API gives. */
const PAGE = 100;

/** Reads pages as one, until there are `count` items or the list ends. */
export async function readAtLeast<T>(
  count: number,
  first: Query,
  read: (query: Query) => Promise<Page<T>>,
): Promise<Page<T>> {
  let page = await read(first);
  while (page.next_cursor && page.items.length < count) {
    const next = await read({ limit: Math.min(PAGE, count - page.items.length), cursor: page.next_cursor });
    page = { ...next, items: [...page.items, ...next.items] };
  }
  return page;
}

/** Reads pages until one has the item with this id. */
export async function findById<T extends { id: string }>(
  id: string,
  read: (query: Query) => Promise<Page<T>>,
): Promise<T | undefined> {
  let page = await read({ limit: PAGE });
  while (page.next_cursor && !page.items.some((item) => item.id === id)) {
    page = await read({ limit: PAGE, cursor: page.next_cursor });
  }
  return page.items.find((item) => item.id === id);
}

/** Negative for a reversal, which is money going out. */
export const signedAmount = ({ amount, doubt }: Line): Schemas['Money'] =>
  doubt === 'reversal' ? { ...amount, amount: -amount.amount } : amount;

/** Whether a credit has each word of a search in its payer, text, buyers or amount. */
export function isCreditFoundBy({ payer, text, iban, orders, amount }: Schemas['BankCredit'], search: string): boolean {
  const digits = digitsOf(amount.currency);
  const number = (amount.amount / 10 ** digits).toFixed(digits);
  const compact = [text, iban].map((value) => value.replace(/\s/g, ''));
  const buyers = orders.map(({ buyer }) => buyer);
  return has([payer, ...compact, ...buyers, number, number.replace('.', ','), money(amount)].join(' '), search);
}

/** The sum in each currency, such as "€90.00 + CHF 30.00". */
export function totals(items: Line[]): string {
  const amounts = items.map(signedAmount);
  const sumIn = (currency: string) =>
    sum(
      amounts.filter((amount) => amount.currency === currency),
      currency,
    );
  return [...new Set(amounts.map(({ currency }) => currency))].map((currency) => money(sumIn(currency))).join(' + ');
}
