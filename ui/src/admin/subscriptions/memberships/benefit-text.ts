// What a scheme costs and what its members get, in words.
import type { Schemas } from '$lib/api/client';
import { list, money } from '$lib/i18n/format';
import { taxRate } from '$admin/kit/money/format';
import { t } from 'texts:admin-memberships';

type Scheme = Schemas['NewMembershipScheme'];

export function discountText({ basis_points, amount, fixed_price }: Schemas['Discount']): string {
  if (fixed_price) return t('mem.gets.fixed', { price: money(fixed_price, true) });
  return t('mem.gets.off', { off: amount ? money(amount, true) : taxRate(basis_points ?? 0) });
}

export function benefitsOf(scheme: Scheme): string {
  const { discount, ticket_types: types, excluded_events: excluded, tickets_per_performance: n = 2 } = scheme;
  const limited = [...(discount ? [discountText(discount)] : []), ...(types?.length ? [t('mem.gets.types')] : [])];
  const all = [
    ...(limited.length ? [t('mem.gets.limited', { what: list(limited), n })] : []),
    ...(scheme.waives_fees ? [t('mem.gets.no_fees')] : []),
    ...(scheme.free_companion ? [t('mem.gets.companion')] : []),
  ];
  if (!all.length) return t('mem.gets.nothing');
  const except = discount && excluded?.length ? ` ${t('mem.gets.except', { n: excluded.length })}` : '';
  const visits = scheme.tickets_in_all ? ` ${t('mem.gets.visits', { n: scheme.tickets_in_all })}` : '';
  return t('mem.gets', { what: list(all) }) + visits + except;
}

export const termsOf = ({ price, months: n = 12 }: Scheme): string =>
  price ? t('mem.terms', { price: money(price, true), n }) : t('mem.terms.granted', { n });
