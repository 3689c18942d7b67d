//! Lines that stand for several tickets, and amounts that were paid for several.
import type { Entry } from './columns';
import type { AmountKind } from './headings';

export type PriceFor = 'ticket' | 'line' | 'order';

/** A number of tickets, such as `3`, `3.0` or `3 x`; 0 if it is none. */
export const quantityOf = (text: string): number =>
  Number(/^(?:[x×] ?)?\+?(\d{1,5})(?:[.,]00?)? ?(?:[x×]|tickets?|karten?|stk\.?|stück|adet)?$/i.exec(text)?.[1] ?? 0);

export const isFree = (price: string): boolean =>
  /^(free|comp|complimentary|gratis|kostenlos|frei|freikarte|ücretsiz)$/i.test(price);

const SIGNS: Record<string, string> = { '€': 'EUR', '£': 'GBP', '₺': 'TRY', TL: 'TRY' };
const CURRENCIES = new Set(Intl.supportedValuesOf('currency'));

/** The currency that a text names; empty if there is none. `$` could be one of many. */
export function currencyCodeOf(text: string): string {
  const found = /[€£₺]|(?<![A-Za-z])(?:[A-Z]{3}|TL)(?![A-Za-z])|^[a-z]{3}$/.exec(text)?.[0].toUpperCase() ?? '';
  return SIGNS[found] ?? (CURRENCIES.has(found) ? found : '');
}

/** The lines of each order. A line without an order number is an order of its own. */
function ordersOf(entries: Entry[]): Entry[][] {
  const orders = new Map<string | number, Entry[]>();
  for (const entry of entries) {
    const key = entry.order || entry.line;
    if (!orders.get(key)?.push(entry)) orders.set(key, [entry]);
  }
  return [...orders.values()];
}

const amountsIn = (lines: Entry[]): Set<string> => new Set(lines.map(({ price }) => price).filter(Boolean));
const isPaid = ({ price }: Entry): boolean => /[1-9]/.test(price);

/** Whether the file may have a line for each ticket, and on each of them the number of tickets in the whole order. */
export function mayRepeatQuantity(entries: Entry[]): boolean {
  const orders = ordersOf(entries).filter((lines) => lines.length > 1);
  return orders.length > 0 && orders.every((lines) => lines.every(({ count }) => count === lines.length));
}

/** Whether the same price stands beside different quantities, which shows that it is for one ticket. */
function hasUnitPrices(entries: Entry[]): boolean {
  const seen = new Map<string, number>();
  return entries.filter(isPaid).some(({ price, count, ticket_type, category, section, event }) => {
    const key = [price, ticket_type, category, section, event].join('\n');
    if (!seen.has(key)) seen.set(key, count);
    return seen.get(key) !== count;
  });
}

/** What the amounts may be for, the most likely first. With one answer, the file leaves no doubt. */
export function readingsOfPrice(entries: Entry[], kind: AmountKind | undefined): [PriceFor, ...PriceFor[]] {
  const hasGroups = entries.some((entry) => entry.count > 1 && isPaid(entry));
  const orders = ordersOf(entries).filter((lines) => lines.length > 1 && lines.some(isPaid));
  const isOneAmountEach = orders.length > 0 && orders.every((lines) => amountsIn(lines).size === 1);
  if (kind === 'ticket') return ['ticket'];
  if (kind === 'order') return [isOneAmountEach ? 'order' : 'line'];
  if (kind === 'price') return hasGroups && !hasUnitPrices(entries) ? ['ticket', 'line'] : ['ticket'];
  const mayBeUnitPrice = hasGroups && (!kind || hasUnitPrices(entries));
  return ['line', ...(mayBeUnitPrice ? (['ticket'] as const) : []), ...(isOneAmountEach ? (['order'] as const) : [])];
}

/** Says on each line how many tickets its amount was paid for. An order's total may stand on its first line only. */
export function withPricesFor(entries: Entry[], priceFor: PriceFor): Entry[] {
  if (priceFor === 'ticket') return entries;
  return ordersOf(entries).flatMap((lines) => {
    const [price = '', other] = amountsIn(lines);
    if (priceFor === 'line' || other) return lines.map((entry) => ({ ...entry, covers: entry.count || 1 }));
    const covers = lines.reduce((sum, { count }) => sum + (count || 1), 0);
    return lines.map((entry) => ({ ...entry, price, covers }));
  });
}

/** A first and a last seat as one text, such as `4-6`. */
export const seatRange = (from: string, to: string): string =>
  from && to && from !== to ? `${from}-${to}` : from || to;

/** The seats of `12-14`, `A12-14` or `14-12`; none if the text is no range. */
export function seatsInRange(text: string): string[] {
  const [, prefix = '', from, to] = /^(\p{L}* ?)(\d{1,4}) ?[-–] ?(?:\1)?(\d{1,4})$/u.exec(text) ?? [];
  if (!from) return [];
  const [first, last] = [Math.min(Number(from), Number(to)), Math.max(Number(from), Number(to))];
  return Array.from({ length: last - first + 1 }, (_, i) => `${prefix}${first + i}`);
}

/** The items of `12, 13, 14`, if there are `count` of them. */
function itemsOf(text: string, count: number): string[] | undefined {
  const items = text.split(/ ?[,;|] ?/);
  return items.length === count ? items : undefined;
}

/** A line that lists a seat or code for each of its tickets becomes one entry for each. */
export function oneForEachSeat(entry: Entry): Entry[] {
  const { count } = entry;
  if (count < 2) return [entry];
  const range = seatsInRange(entry.seat);
  const seats = range.length === count ? range : itemsOf(entry.seat, count);
  const codes = itemsOf(entry.code, count);
  // "Stalls, Row A" is one place, however many tickets there are.
  const listed = itemsOf(entry.place, count);
  const places = listed?.every((place) => /\d$/.test(place)) ? listed : undefined;
  if (!seats && !places && (!codes || entry.seat)) return [entry];
  return Array.from({ length: count }, (_, i) => ({
    ...entry,
    count: 1,
    seat: seats?.[i] ?? entry.seat,
    place: places?.[i] ?? entry.place,
    code: codes?.[i] ?? (i ? '' : entry.code),
    sharesCode: !codes && !!entry.code,
  }));
}
