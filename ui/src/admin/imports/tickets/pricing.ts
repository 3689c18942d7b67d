//! Works out the ticket types and prices of new dates from what was paid. Pure.
import type { Schemas } from '$lib/api/client';
import { parseAmount } from '$domain/payments/amount';
import { LABEL_CHARS_MAX, TICKET_TYPES_MAX } from '$admin/kit/limits';
import { idOf } from '$admin/catalogue/prices/sheet';
import { type Entry, isTicket } from '$admin/shared/spreadsheets/columns';
import { type Categories } from './seating';
import { grouped, keyOf } from './shows';

export const CURRENCIES = ['EUR', 'CHF', 'GBP', 'TRY', 'USD', 'CAD', 'AUD', 'CZK', 'DKK', 'HUF', 'JPY', 'NOK', 'PLN', 'SEK'];
const SIGNS: Record<string, string> = { '€': 'EUR', '£': 'GBP', '₺': 'TRY', TL: 'TRY', $: 'USD' };

/** The currency that the file writes beside its prices. */
export function currencyIn(entries: Entry[]): string | undefined {
  const signs = new Set(entries.map(({ price, currency }) => currency || (/[A-Z]{2,3}|\p{Sc}/u.exec(price)?.[0] ?? '')));
  return [...signs].map((sign) => SIGNS[sign] ?? sign).find((code) => Intl.supportedValuesOf('currency').includes(code));
}
export const paidOf = (text: string, currency: string): number | undefined => parseAmount(text.replace(/^\p{L}{0,2}\p{Ll}\.|[\p{L}\p{Sc}*]/gu, '').trim().replace(/([.,]\d\d)00+$/, '$1'), currency);

type Paid = { category: string; type: string; amount: number };
/** The most frequent amount, or the higher of two. Free tickets only count if there are no others. */
function usual(all: Paid[]): number {
  const amounts = [...grouped(all.filter(({ amount }) => amount), ({ amount }) => String(amount)).values()];
  return amounts.sort((a, b) => b.length - a.length || b[0].amount - a[0].amount)[0]?.[0].amount ?? 0;
}

/** `unpriced` categories are not on sale. `lacking` says that tickets were sold in a category for which the file has no price. */
export type Priced = { tiers: Schemas['PriceTier'][]; unpriced: string[]; lacking: boolean };
export type Pricing = { currency: string; type: string; fallback: number | undefined };

/** Prices for the dates of one event on one plan. What was not sold on a date costs what it does on the others. */
export function pricesOf(dates: Entry[][], categories: Pick<Categories, 'all' | 'of'>, { currency, type: standard, fallback }: Pricing): Priced[] {
  const typeOf = (entry: Entry, category: string) => (entry.ticket_type || (keyOf(entry.category) === keyOf(category) ? '' : entry.category) || standard).slice(0, LABEL_CHARS_MAX);
  const paid = dates.map((entries) => entries.flatMap((entry): Paid[] => {
    const amount = paidOf(entry.price, currency);
    return amount === undefined ? [] : categories.of(entry).map((category) => ({ category, type: typeOf(entry, category), amount: Math.round(amount / entry.covers) }));
  }));
  const all = paid.flat();
  const known = new Set(all.map(({ category }) => category));
  const lacking = dates.flat().filter(isTicket).flatMap((entry) => categories.of(entry).filter((name) => !known.has(name)).map((category) => ({ category, type: typeOf(entry, category), amount: fallback ?? 0 })));
  const counted = fallback === undefined ? all : all.concat(lacking);
  const isFree = !counted.some(({ amount }) => amount);
  const key = ({ category, type }: Paid) => `${category}\n${keyOf(type)}`;
  const id = (name: string, taken: string[]) => taken[taken.push(idOf(name, taken)) - 1] as string;

  const ids: string[] = [];
  const groups = [...grouped(counted, ({ category }) => category)].map(([name, sold]) => {
    const taken: string[] = [];
    // Tickets of rarer types than a price group has room for are imported as the first type.
    const types = [...grouped(sold, key)].sort(([, a], [, b]) => b.length - a.length).slice(0, TICKET_TYPES_MAX).map(([at, same]) => ({ at, id: id(same[0].type, taken), name: same[0].type, amount: usual(same) }));
    // Buyers get the first type unless they choose another, so it should be the full price.
    return { id: id(name, ids), name, types: types.sort((a, b) => b.amount - a.amount) };
  });
  const unpriced = categories.all.filter((category) => !groups.some(({ name }) => name === category));
  return paid.map((own) => {
    const sold = grouped(own, key);
    const tiers = groups.map(({ types, ...group }) => ({
      ...group, categories: [group.name],
      // Complimentary tickets must not go on public sale.
      ticket_types: types.map(({ at, amount, ...type }) => ({ ...type, price: { amount: usual(sold.get(at) ?? []) || amount, currency }, hidden: !amount && !isFree })),
    }));
    // A date needs a price group. One without categories sells nothing, and the prices page shows it as missing.
    return { tiers: tiers.length ? tiers : [{ id: 'price', name: standard, price: { amount: 0, currency }, categories: [] }], unpriced, lacking: lacking.length > 0 };
  });
}
