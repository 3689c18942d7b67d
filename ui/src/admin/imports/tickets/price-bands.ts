// The prices of new performances. What was paid for a ticket may be a discount or include fees, so it is only a
// suggestion: the public gets no price that staff have not confirmed, or that a programme does not state.
import type { Schemas } from '$lib/api/client';
import { amountOf } from '$domain/payments/amount';
import { idOf } from '$admin/catalogue/prices/sheet';
import { LABEL_CHARS_MAX, TICKET_TYPES_MAX } from '$admin/kit/limits';
import { type Entry, isTicket } from '$admin/shared/spreadsheets/columns';
import { paidOf } from './pricing';
import type { Categories } from './seating';
import { grouped, keyOf } from './shows';

/** The full price as staff typed it, and the names of the other ticket types that they offer to the public. */
export type Confirmed = { price?: string; offered?: string[] };
/** `type` is the name of a ticket type that has none. */
export type Pricing = { currency: string; type: string; confirmed: Record<string, Confirmed> };
/** A type without an `amount` is one for which the file has no price. */
type Type = { name: string; amount: number | undefined };
/** A price band whose full price staff have to give. Performances with the same suggestion share one. */
export type Band = {
  key: string;
  category: string;
  /** The name of the full price. */
  name: string;
  suggested: number | undefined;
  /** What was paid under that name, the most frequent first. */
  paid: { amount: number; count: number }[];
  others: Type[];
};
/** `unpriced` categories have no line in the file, and are not on sale. */
export type Priced = { tiers: Schemas['PriceTier'][]; bands: Band[]; unpriced: string[] };

type Line = Type & { category: string; count: number; isStated: boolean };
type Offer = { name: string; amount: number; hidden: boolean };

/** Any other name may be a discount's. */
const FULL_PRICE = new RegExp(
  `^(${`adults? full standard regular normal general generaladmission admission ticket voll vollzahler regulär
    erwachsener? eintritt karte tam yetişkin bilet`.replace(/\s+/g, '|')})(price|ticket|preis|karte|bilet)?$`,
);
/** A single ticket may have had any price. */
const SEVERAL = 2;

function tally(lines: Line[]): Band['paid'] {
  const counts = new Map<number, number>();
  for (const { amount, count } of lines)
    if (amount !== undefined) counts.set(amount, (counts.get(amount) ?? 0) + count);
  return [...counts]
    .map(([amount, count]) => ({ amount, count }))
    .sort((a, b) => b.count - a.count || b.amount - a.amount);
}

/** The most frequent first, each at its most frequent amount. Free tickets only count if there are no others. */
function typesOf(lines: Line[]): Type[] {
  const types = [...grouped(lines, ({ name }) => keyOf(name)).values()].sort((a, b) => b.length - a.length);
  return types.map((same) => {
    const paid = tally(same);
    return { name: same[0].name, amount: (paid.find(({ amount }) => amount) ?? paid[0])?.amount };
  });
}

/** The highest of the usual prices, because discounts often have no name of their own. */
function suggestionOf(lines: Line[]): number | undefined {
  const weighed = lines.map((line) => (line.isStated ? { ...line, count: SEVERAL } : line));
  const usual = tally(weighed).filter(({ amount, count }) => amount && count >= SEVERAL);
  return usual.length ? Math.max(...usual.map(({ amount }) => amount)) : undefined;
}

function linesOf(entries: Entry[], categories: Pick<Categories, 'of'>, { currency, type }: Pricing): Line[] {
  return entries.flatMap((entry) => {
    const paid = paidOf(entry.price, currency);
    const isStated = !isTicket(entry);
    if (isStated && paid === undefined) return [];
    return categories.of(entry).map((category) => {
      const name = [entry.ticket_type, entry.category].find((one) => one && keyOf(one) !== keyOf(category)) ?? type;
      const amount = paid && Math.round(paid / entry.covers);
      return { category, name: name.slice(0, LABEL_CHARS_MAX), amount, count: entry.count || 1, isStated };
    });
  });
}

/** A programme's prices are public, except for a free ticket beside others that cost something. */
function statedOffers(stated: Line[], all: Line[]): Offer[] {
  const isFree = !all.some(({ amount }) => amount);
  const listed = typesOf(stated).map(({ name, amount = 0 }) => ({ name, amount, hidden: !amount && !isFree }));
  // Customers get the first type unless they choose another.
  return listed.sort((a, b) => b.amount - a.amount);
}

export const fullPriceOf = ({ key }: Band, { confirmed, currency }: Omit<Pricing, 'type'>): number | undefined =>
  amountOf(confirmed[key]?.price ?? '', currency);

function confirmedOffers(band: Band, pricing: Pricing): Offer[] {
  const full = fullPriceOf(band, pricing);
  if (full === undefined) return [];
  const offered = pricing.confirmed[band.key]?.offered ?? [];
  const others = band.others.flatMap(({ name, amount }) =>
    amount && offered.includes(name) ? { name, amount, hidden: false } : [],
  );
  return [{ name: band.name, amount: full, hidden: false }, ...others];
}

/** The other `types` are for staff only, so that imported tickets keep their names. */
function ticketTypes(offers: Offer[], types: Type[], currency: string): Schemas['TicketType'][] {
  const kept = types
    .filter(({ name }) => !offers.some((offer) => keyOf(offer.name) === keyOf(name)))
    .map(({ name, amount = offers[0]?.amount ?? 0 }) => ({ name, amount, hidden: true }));
  const ids: string[] = [];
  // Tickets of rarer types than a band has room for are imported as the first type.
  return [...offers, ...kept].slice(0, TICKET_TYPES_MAX).map(({ name, amount, hidden }) => {
    const id = idOf(name, ids);
    ids.push(id);
    return { id, name, price: { amount, currency }, hidden };
  });
}

/** Prices for the performances of one event on one plan, which `run` names. */
export function pricesOf(
  run: string,
  dates: Entry[][],
  categories: Pick<Categories, 'all' | 'of'>,
  pricing: Pricing,
): Priced[] {
  const { currency, type: standard } = pricing;
  const lines = dates.map((entries) => linesOf(entries, categories, pricing));
  const all = lines.flat();
  const isFull = ({ name }: Type) => name === standard || FULL_PRICE.test(keyOf(name));
  const usualName = typesOf(all).find(isFull)?.name ?? standard;
  const priced = dates.map((): Omit<Priced, 'unpriced'> => ({ tiers: [], bands: [] }));
  const inCategory = grouped(all, ({ category }) => category);
  const ids: string[] = [];

  for (const [category, sold] of inCategory) {
    const id = idOf(category, ids);
    ids.push(id);
    const types = typesOf(sold);
    const name = types.find(isFull)?.name ?? usualName;
    const isNamed = (type: Type) => keyOf(type.name) === keyOf(name);
    const usual = suggestionOf(sold.filter(isNamed));
    const performances = priced.map((prices, nth) => {
      const own = lines[nth]?.filter((line) => line.category === category) ?? [];
      return { prices, own, suggested: suggestionOf(own.filter(isNamed)) ?? usual };
    });
    const add = ({ tiers }: Pick<Priced, 'tiers'>, offers: Offer[], others: Type[]) =>
      offers.length &&
      tiers.push({ id, name: category, categories: [category], ticket_types: ticketTypes(offers, others, currency) });

    const open = performances.filter(({ own }) => !own.some(({ isStated }) => isStated));
    for (const { prices, own } of performances) {
      const stated = own.filter(({ isStated }) => isStated);
      if (stated.length) add(prices, statedOffers(stated, all), typesOf(own));
    }
    for (const alike of grouped(open, ({ suggested }) => String(suggested)).values()) {
      const [{ suggested }] = alike;
      const own = alike.flatMap((performance) => performance.own);
      const ownTypes = new Map(typesOf(own).map((type) => [keyOf(type.name), type.amount]));
      const others = types
        .filter((type) => !isNamed(type))
        .slice(0, TICKET_TYPES_MAX - 1)
        .map((type) => ({ ...type, amount: ownTypes.get(keyOf(type.name)) || type.amount }));
      const key = [run, category, suggested].join('\n');
      const band = { key, category, name, suggested, paid: tally(own.filter(isNamed)), others };
      for (const { prices } of alike) {
        prices.bands.push(band);
        add(prices, confirmedOffers(band, pricing), others);
      }
    }
  }
  const unpriced = categories.all.filter((category) => !inCategory.has(category));
  // A performance needs a tier. One without categories sells nothing, and the prices page shows it as missing.
  const none = [{ id: 'price', name: standard, price: { amount: 0, currency }, categories: [] }];
  return priced.map(({ tiers, bands }) => ({ tiers: tiers.length ? tiers : none, bands, unpriced }));
}
