//! Reads the sales that a restore has lost, and says what can be done with each.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import { type Money, money, sum } from '$lib/i18n/format';
import { has } from '$admin/kit/fold';

export type Sale = Schemas['LostSale'];
export type Search = Schemas['LostSalesSearch'];
export type Decision = Schemas['LostSaleDecision'];
export type BulkDecision = 'restore' | 'refund';

export const readSearch = (): Promise<Search> => given(client.GET('/api/v1/lost-sales-search'));

/** The oldest come first, because a later sale may need the gift voucher, the order or the seats of an earlier one. */
export const readSales = (state: 'open' | 'dismissed'): Promise<Sale[]> =>
  every((page) => given(client.GET('/api/v1/lost-sales', { params: { query: { ...page, state, sort: 'oldest' } } })));

export async function decide({ id }: Sale, decision: Decision, headers: Record<string, string>): Promise<void> {
  const params = { path: { order: id } };
  await given(client.POST('/api/v1/lost-sales/{order}/decision', { params, headers, body: { decision } }));
}

/** Only a complete search can say that nothing is left. */
export function progressOf({ since, sources }: Search): 'unrestored' | 'no_source' | 'failed' | 'reading' | 'complete' {
  if (!since) return 'unrestored';
  if (!sources.length) return 'no_source';
  if (sources.some(({ problem }) => problem)) return 'failed';
  return sources.every((source) => source.read_at) ? 'complete' : 'reading';
}

/** What is lacking of the old log. While it is being read, that is not known yet. */
export function logGapOf({
  log_read: isRead,
  log_incomplete: hasGap,
  sources,
}: Search): 'unread' | 'incomplete' | undefined {
  if (isRead) return hasGap ? 'incomplete' : undefined;
  return sources.some((one) => one.kind === 'backup' && !one.read_at && !one.problem) ? undefined : 'unread';
}

/** Whether the entry has tickets or a voucher of its own. The others are about something that the box office has. */
export const isSale = ({ kind }: Sale): boolean => kind === 'tickets' || kind === 'gift_voucher';

/** Whether the entry is money that the books of an existing order lack. */
export const isUnbooked = ({ kind }: Sale): boolean => kind === 'refund' || kind === 'invoice_payment';

export const orderOf = (sale: Sale): string => sale.exchange?.order ?? sale.id;

/** What the entry is about; negative for money that goes back. */
export function amountOf(sale: Sale): Money {
  if (sale.kind === 'invoice_payment') return sale.invoice_paid;
  if (sale.kind !== 'refund') return sale.exchange?.difference ?? sale.total;
  return { ...sale.total, amount: 0 - sale.refunded.amount - sale.refunds_promised.amount };
}

/** The start of the keys of the texts that call these entries by their name. */
export function restoreKey(sales: Sale[]): 'lost.restore' | `lost.restore.${'exchange' | 'refund' | 'entry'}` {
  if (sales.every((sale) => isSale(sale) && !sale.exchange)) return 'lost.restore';
  if (sales.every((sale) => sale.exchange)) return 'lost.restore.exchange';
  return sales.every((sale) => sale.kind === 'refund') ? 'lost.restore.refund' : 'lost.restore.entry';
}

/** Of an exchange, only the payment is refunded, and not its order. */
export const refundKey = (sales: Sale[]): 'lost.refund' | 'lost.refund.payments' =>
  sales.some((sale) => sale.exchange) ? 'lost.refund.payments' : 'lost.refund';

/** With these the tickets cannot be booked, so a refund leaves the gift vouchers alone. */
const ONLY_CARD_REFUNDED = ['contents_unknown', 'showtime_changed', 'gift_voucher_unavailable', 'exchange'];

export function refundAmount({ total, refunded, obstacle, exchange, gift_vouchers_spent: gifts }: Sale): Money {
  const untouched = exchange || ONLY_CARD_REFUNDED.includes(obstacle ?? '') ? gifts.map(({ amount }) => amount) : [];
  return { ...total, amount: Math.max(0, total.amount - sum([refunded, ...untouched], total.currency).amount) };
}

/** One sum for each currency. */
export function totals(amounts: Money[]): string {
  const byCurrency = new Map<string, number>();
  for (const { amount, currency } of amounts) byCurrency.set(currency, (byCurrency.get(currency) ?? 0) + amount);
  return [...byCurrency].map(([currency, amount]) => money({ amount, currency })).join(' + ');
}

export function isFoundBy(sale: Sale, filter: string): boolean {
  const codes = [sale.booking_reference, sale.gift_voucher_sold].join(' ');
  return has(`${sale.name} ${sale.email} ${codes} ${codes.replaceAll('-', '')}`, filter);
}

export const labelOf = (sale: Sale): string =>
  [sale.name || sale.email, sale.booking_reference ?? sale.gift_voucher_sold].filter(Boolean).join(', ');

/** Such as "Stalls A-1, 3 × Standing". */
export function listPlaces(labels: string[]): string {
  const counts = new Map<string, number>();
  for (const label of labels) counts.set(label, (counts.get(label) ?? 0) + 1);
  return [...counts].map(([label, count]) => (count > 1 ? `${count} × ${label}` : label)).join(', ');
}
