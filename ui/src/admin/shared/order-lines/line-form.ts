// Reads the fields in which a clerk enters extras, donations, memberships and a gift voucher.
import type { Schemas } from '$lib/api/client';
import { EXTRA_QUANTITY_MAX } from '$admin/kit/limits';
import { amountOf, textOf } from '$admin/kit/money/amounts';
import type { WantedLine } from './wanted-lines';

export const [GIFT, CODE, MESSAGE] = ['gift', 'code', 'message'];

export type Performance = {
  id: string;
  /** Empty if the sale has only one. */
  name: string;
  tickets: number;
  extras: Schemas['OfferedExtra'][];
  /** The lines that the customer has bought before. */
  owned?: Pick<Schemas['OrderLine'], 'extra' | 'quantity' | 'refunded'>[];
};
export type Offer = {
  currency: string;
  performances: Performance[];
  funds: Schemas['Fund'][];
  schemes?: Schemas['MembershipScheme'][];
  /** The schemes that the customer is in already. */
  badges?: Schemas['MemberBadge'][];
  hasGift: boolean;
};
/** By the key of an extra's or a scheme's row, the id of a fund, `GIFT`, `CODE` or `MESSAGE`. */
export type Typed = Record<string, string | undefined>;
type ExtraLine = Extract<WantedLine, { kind: 'extra' }>;

export function keyOf(line: WantedLine): string {
  if (line.kind === 'extra') return `${line.showtime}/${line.id}/${line.variant ?? ''}`;
  if (line.kind === 'membership') return `${line.id}/${line.isGift ? 'gift' : 'own'}`;
  return line.kind === 'donation' ? line.id : GIFT;
}

/** Offers an extra for a whole event with only one of its performances: the one that it was `chosen` for, or the first. */
export function oncePerEvent(all: (Performance & { event: string })[], chosen: WantedLine[] = []): Performance[] {
  const homeOf = (event: string, extra: string) => {
    const own = all.filter((one) => one.event === event && one.extras.some(({ id }) => id === extra));
    const lines = chosen.flatMap((line) => (line.kind === 'extra' && line.id === extra ? line.showtime : []));
    return own.find(({ id }) => lines.includes(id)) ?? own[0];
  };
  return all
    .map((one) => ({
      ...one,
      extras: one.extras.filter(({ id, whole_event }) => !whole_event || homeOf(one.event, id) === one),
    }))
    .filter(({ extras }) => extras.length);
}

/** One for each variant. */
export function rowsOf(showtime: string, { id, name, price, variants }: Schemas['OfferedExtra']): ExtraLine[] {
  const row = { kind: 'extra' as const, id, showtime, quantity: 0 };
  if (!variants.length) return [{ ...row, name, variant: undefined, price: price.amount }];
  return variants.map((one) => ({
    ...row,
    name: `${name}, ${one.name}`,
    variant: one.name,
    price: (one.price ?? price).amount,
  }));
}

export const schemeRowsOf = ({
  id,
  name,
  price,
}: Schemas['MembershipScheme']): Extract<WantedLine, { kind: 'membership' }>[] =>
  [false, true].map((isGift) => ({ kind: 'membership', id, name, isGift, quantity: 1, price: price?.amount ?? 0 }));

/** How many can be sold, of all variants together. */
export function mostOf({ tickets, owned = [] }: Performance, extra: Schemas['OfferedExtra']): number {
  const had = owned.reduce((n, line) => n + (line.extra === extra.id ? line.quantity - line.refunded : 0), 0);
  return Math.max(
    0,
    Math.min(extra.left ?? EXTRA_QUANTITY_MAX, extra.one_per_ticket ? tickets - had : EXTRA_QUANTITY_MAX),
  );
}

/** `wrong` has the keys of the fields that cannot be sold as they are. */
export function readTyped(offer: Offer, typed: Typed): { lines: WantedLine[]; wrong: string[] } {
  const [lines, wrong]: [WantedLine[], string[]] = [[], []];
  for (const performance of offer.performances) {
    for (const extra of performance.extras) {
      let left = mostOf(performance, extra);
      for (const row of rowsOf(performance.id, extra)) {
        const text = typed[keyOf(row)]?.trim() ?? '';
        const quantity = Number(text);
        if (!/^\d*$/.test(text) || quantity > left) wrong.push(keyOf(row));
        else if (quantity) {
          lines.push({ ...row, quantity });
          left -= quantity;
        }
      }
    }
  }
  const message = typed[MESSAGE]?.trim() ?? '';
  for (const row of (offer.schemes ?? []).flatMap(schemeRowsOf))
    if (typed[keyOf(row)]) lines.push(row.isGift && message ? { ...row, message } : row);
  const amounts: WantedLine[] = offer.funds.map(({ id, name }) => ({
    kind: 'donation',
    id,
    name,
    quantity: 1,
    price: 0,
  }));
  const code = typed[CODE]?.trim() || undefined;
  if (offer.hasGift) amounts.push({ kind: 'gift_voucher', name: '', message, code, quantity: 1, price: 0 });
  for (const line of amounts) {
    const price = amountOf(typed[keyOf(line)]?.trim() || '0', offer.currency);
    if (price === undefined) wrong.push(keyOf(line));
    else if (price) lines.push({ ...line, price });
  }
  return { lines, wrong };
}

export function typedOf(lines: WantedLine[], currency: string): Typed {
  const typed: Typed = {};
  for (const line of lines) {
    typed[keyOf(line)] =
      line.kind === 'extra' || line.kind === 'membership' ? String(line.quantity) : textOf(line.price, currency);
    if ('message' in line) typed[MESSAGE] = line.message;
    if ('code' in line) typed[CODE] = line.code;
  }
  return typed;
}
