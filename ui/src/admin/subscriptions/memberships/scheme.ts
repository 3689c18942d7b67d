// A membership scheme as its form has it, and as the API takes it.
import type { Schemas } from '$lib/api/client';
import { isRateWrong, wholeOf } from '$admin/catalogue/extras/extra';
import { isUnratedScheme } from '$admin/catalogue/extras/missing-vat-rate';
import { MEMBERSHIP_MONTHS_MAX, PLACES_PER_ORDER_MAX, VISITS_MAX } from '$admin/kit/limits';
import { amountOf, rateOf, rateText, textOf } from '$admin/kit/money/amounts';

export const DISCOUNTS = ['none', 'percent', 'amount', 'fixed'] as const;

type Body = Schemas['NewMembershipScheme'];
export type Draft = {
  name: string;
  description: string;
  isSold: boolean;
  currency: string;
  price: string;
  vat: string;
  /** It is on sale without a chosen rate, and taking it off sale must not wait for the accountant. */
  mayStopUnrated: boolean;
  months: string;
  discount: (typeof DISCOUNTS)[number];
  value: string;
  tickets: string;
  isCard: boolean;
  visits: string;
  excluded: string[];
  types: string[];
  waivesFees: boolean;
  hasCompanion: boolean;
  isOffered: boolean;
};
export type Fault = 'name' | 'price' | 'vat' | 'months' | 'value' | 'tickets' | 'visits' | 'benefit';

function discountDraft({ discount }: Body): Pick<Draft, 'discount' | 'value'> {
  if (discount?.basis_points) return { discount: 'percent', value: rateText(discount.basis_points) };
  const money = discount?.amount ?? discount?.fixed_price;
  if (!money) return { discount: 'none', value: '' };
  return { discount: discount?.amount ? 'amount' : 'fixed', value: textOf(money.amount, money.currency) };
}

export const draftOf = (scheme: Body & { vat_rate_chosen: boolean }, usualCurrency: string): Draft => ({
  name: scheme.name,
  description: scheme.description ?? '',
  isSold: !!scheme.price,
  currency: (scheme.price ?? scheme.discount?.amount ?? scheme.discount?.fixed_price)?.currency ?? usualCurrency,
  price: scheme.price ? textOf(scheme.price.amount, scheme.price.currency) : '',
  vat: scheme.vat_rate === undefined || !scheme.vat_rate_chosen ? '' : rateText(scheme.vat_rate),
  mayStopUnrated: !!scheme.offered && isUnratedScheme(scheme),
  months: String(scheme.months ?? 12),
  ...discountDraft(scheme),
  tickets: String(scheme.tickets_per_performance ?? 2),
  isCard: !!scheme.tickets_in_all,
  visits: String(scheme.tickets_in_all ?? 10),
  excluded: [...(scheme.excluded_events ?? [])],
  types: [...(scheme.ticket_types ?? [])],
  waivesFees: !!scheme.waives_fees,
  hasCompanion: !!scheme.free_companion,
  isOffered: scheme.offered ?? true,
});

export const emptyDraft = (currency: string): Draft => ({
  ...draftOf({ name: '', vat_rate_chosen: false }, currency),
  isSold: true,
});

export const hasAllowance = ({ discount, types }: Draft): boolean => discount !== 'none' || types.length > 0;

/** The other kinds are null, because a merge patch would keep them. Undefined if the value cannot be read. */
function discountOf({ discount, value, currency }: Draft): Body['discount'] {
  if (discount === 'none') return null;
  const amount = discount === 'percent' ? rateOf(value) : amountOf(value, currency);
  if (amount === undefined || (!amount && discount !== 'fixed')) return undefined;
  return {
    basis_points: discount === 'percent' ? amount : null,
    amount: discount === 'amount' ? { amount, currency } : null,
    fixed_price: discount === 'fixed' ? { amount, currency } : null,
  };
}

/** The body may be sent only if there are no faults. Fields that the form hides have none. */
export function readDraft(draft: Draft): { body: Body; faults: Fault[] } {
  const { currency, isSold } = draft;
  const [amount, vat, discount] = [amountOf(draft.price, currency), rateOf(draft.vat), discountOf(draft)];
  const [months, tickets] = [
    wholeOf(draft.months, MEMBERSHIP_MONTHS_MAX),
    wholeOf(draft.tickets, PLACES_PER_ORDER_MAX),
  ];
  const visits = draft.isCard ? wholeOf(draft.visits, VISITS_MAX) : undefined;
  const checks: [Fault, boolean][] = [
    ['name', !draft.name.trim()],
    ['months', !months],
    ['price', isSold && amount === undefined],
    ['vat', isSold && isRateWrong(draft)],
    ['value', discount === undefined],
    ['tickets', hasAllowance(draft) && !tickets],
    ['visits', draft.isCard && !visits],
    ['benefit', draft.isCard && !hasAllowance(draft)],
  ];
  const body = {
    name: draft.name.trim(),
    description: draft.description.trim(),
    price: isSold && amount !== undefined ? { amount, currency } : null,
    // A request that names a rate counts as choosing it.
    vat_rate: isSold ? vat : undefined,
    months,
    discount,
    excluded_events: discount ? draft.excluded : [],
    ticket_types: draft.types,
    tickets_per_performance: tickets || undefined,
    tickets_in_all: visits || null,
    waives_fees: draft.waivesFees,
    free_companion: draft.hasCompanion,
    offered: draft.isOffered,
  };
  return { body, faults: checks.filter(([, fails]) => fails).map(([fault]) => fault) };
}
