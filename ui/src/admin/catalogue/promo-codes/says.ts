//! What a voucher does, in words.
import type { Schemas } from '$lib/api/client';
import { list, money, percent } from '$lib/i18n/format';
import { dateOnly, dateTime } from '$admin/kit/time/days';
import { fieldsOf, type Voucher } from './voucher';
import { word } from 'texts:admin-vouchers';

function discount(of: Schemas['Discount']): string {
  const order = of.per === 'order';
  if (of.fixed_price) return of.fixed_price.amount === 0 ? word('vouchers.free') : word(order ? 'vouchers.off.fixed.order' : 'vouchers.off.fixed', { price: money(of.fixed_price, true) });
  if (of.basis_points === 10_000) return word('vouchers.free');
  const off = of.amount ? money(of.amount, true) : percent((of.basis_points ?? 0) / 10_000, 2);
  return word(order ? 'vouchers.off.share.order' : 'vouchers.off.share', { off });
}
export const does = (voucher: Pick<Voucher, 'discount' | 'unlocks_hidden' | 'block'>): string =>
  [voucher.discount && discount(voucher.discount), voucher.unlocks_hidden && word('vouchers.unlocks'), voucher.block && word('vouchers.opens')].filter(Boolean).join(' · ') || word('vouchers.nothing');

/** Where it can be used: events by their titles, dates by their number. */
export function where(voucher: Voucher, titles: Record<string, string>): string {
  const dates = voucher.showtimes?.length ?? 0;
  const parts = [...(voucher.events ?? []).map((event) => titles[event] ?? word('vouchers.gone')), ...(dates ? [word('vouchers.dates', { n: dates })] : [])];
  return parts.length ? list(parts) : word('vouchers.any.event');
}

/** Until when, as one says it: the last day, not the midnight after it. */
export function until(voucher: Voucher): string | undefined {
  if (!voucher.valid_until) return undefined;
  const [day, time] = fieldsOf(voucher.valid_until, true);
  return time ? dateTime(voucher.valid_until) : dateOnly(day, 'UTC');
}
