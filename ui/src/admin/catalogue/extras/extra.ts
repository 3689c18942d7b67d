// An extra as its form has it, and as the API takes it.
import type { Schemas } from '$lib/api/client';
import { EXTRA_STOCK_MAX } from '$admin/kit/limits';
import { amountOf, rateOf, rateText, textOf } from '$admin/kit/money/amounts';

const MINUTES_MAX = 365 * 24 * 60;

export type Draft = {
  name: string;
  description: string;
  currency: string;
  price: string;
  vat: string;
  /** It is on sale without a rate of its own, and taking it off sale must not wait for the accountant. */
  mayStopUnrated: boolean;
  variants: { name: string; price: string }[];
  stock: string;
  closes: string;
  isOnePerTicket: boolean;
  isForEvent: boolean;
  events: string[];
  isOffered: boolean;
};
export type Fault = 'name' | 'price' | 'vat' | 'stock' | 'closes' | `variant.${number}.${'name' | 'price'}`;

export const draftOf = (extra: Schemas['NewExtra']): Draft => ({
  name: extra.name,
  description: extra.description ?? '',
  currency: extra.price.currency,
  price: textOf(extra.price.amount, extra.price.currency),
  vat: typeof extra.vat_rate === 'number' ? rateText(extra.vat_rate) : '',
  mayStopUnrated: !!extra.offered && typeof extra.vat_rate !== 'number',
  variants: (extra.variants ?? []).map(({ name, price }) => ({
    name,
    price: price ? textOf(price.amount, price.currency) : '',
  })),
  stock: String(extra.stock ?? ''),
  closes: String(extra.closes_minutes_before || ''),
  isOnePerTicket: !!extra.one_per_ticket,
  isForEvent: !!extra.whole_event,
  events: [...extra.events],
  isOffered: extra.offered ?? true,
});

export const emptyDraft = (currency: string, events: string[]): Draft => ({
  ...draftOf({ name: '', price: { amount: 0, currency }, events }),
  price: '',
});

type Rated = Pick<Draft, 'vat' | 'mayStopUnrated' | 'isOffered'>;

export const isRateWrong = ({ vat, mayStopUnrated, isOffered }: Rated): boolean =>
  vat.trim() ? rateOf(vat) === undefined : isOffered || !mayStopUnrated;

export const wholeOf = (text: string, max: number): number | undefined =>
  /^\d+$/.test(text.trim()) && Number(text) <= max ? Number(text) : undefined;

/** The body may be sent only if there are no faults. An empty field is null, which clears it in a patch. */
export function readDraft(draft: Draft): { body: Schemas['NewExtra']; faults: Fault[] } {
  const { currency } = draft;
  const faults: Fault[] = [];
  function optional(fault: Fault, text: string, value: number | undefined): number | null {
    if (text.trim() && value === undefined) faults.push(fault);
    return value ?? null;
  }
  const amount = amountOf(draft.price, currency);
  if (!draft.name.trim()) faults.push('name');
  if (amount === undefined) faults.push('price');
  const variants: Schemas['ExtraVariant'][] = [];
  for (const [nth, typed] of draft.variants.entries()) {
    const name = typed.name.trim();
    if (!name && !typed.price.trim()) continue;
    if (!name || variants.some((other) => other.name === name)) faults.push(`variant.${nth}.name`);
    const own = optional(`variant.${nth}.price`, typed.price, amountOf(typed.price, currency));
    variants.push(own === null ? { name } : { name, price: { amount: own, currency } });
  }
  if (isRateWrong(draft)) faults.push('vat');
  const body = {
    name: draft.name.trim(),
    description: draft.description.trim(),
    price: { amount: amount ?? 0, currency },
    vat_rate: rateOf(draft.vat) ?? null,
    variants,
    stock: optional('stock', draft.stock, wholeOf(draft.stock, EXTRA_STOCK_MAX)),
    closes_minutes_before: optional('closes', draft.closes, wholeOf(draft.closes, MINUTES_MAX)) ?? 0,
    one_per_ticket: draft.isOnePerTicket,
    whole_event: draft.isForEvent,
    events: draft.events,
    offered: draft.isOffered,
  };
  return { body, faults };
}

/** The extras on sale with more than half of those events that have any. One production's own programme is left out. */
export function usualAmong<T extends Pick<Schemas['Extra'], 'events' | 'offered'>>(extras: T[], ids: string[]): T[] {
  const onSale = extras.filter(({ offered }) => offered);
  const withExtras = ids.filter((id) => onSale.some(({ events }) => events.includes(id)));
  return onSale.filter(({ events }) => {
    const count = withExtras.filter((id) => events.includes(id)).length;
    return count * 2 > withExtras.length && (count > 1 || ids.length === 1);
  });
}
