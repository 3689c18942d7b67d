// The heading of an order's page.
import type { Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { t } from 'texts:order';
import { isDonated } from '$domain/order-lines/lines';
import type { OpenOrder } from './open-order.svelte';

function whilePending(payment: Schemas['OrderPayment'] | undefined): string {
  if (payment?.state === 'capturing' || payment?.state === 'captured') return t('order.confirming');
  if (payment?.declined) return t('order.declined');
  return t(payment?.state === 'lapsing' || payment?.state === 'voiding' ? 'order.lapsed' : 'order.unpaid');
}

/** For so long after its payment, an order is greeted as new. */
const NEW_MS = 3_600_000;
/** The server calls an e-mail delayed once it has waited for a minute. */
const DELAY_KNOWN_MS = 90_000;
const CHECK_AFTER_MS = 35_000;

type Paid = Pick<Schemas['Order'], 'history' | 'placed_at'>;
const paidAt = ({ history, placed_at }: Paid) =>
  Date.parse(history.find(({ step }) => step === 'paid')?.at ?? placed_at);

export const isJustPaid = (order: Paid, at = now()): boolean => at - paidAt(order) < NEW_MS;

/** Whether to read an order again, to learn that its e-mail is held up or is so no longer. The pauses grow. */
export function isEmailCheckDue(order: Schemas['Order'], readAt: number, at: number): boolean {
  const ageWhenRead = readAt - paidAt(order);
  const mayChange = order.state === 'paid' && (order.email_delayed || ageWhenRead < DELAY_KNOWN_MS);
  return mayChange && isJustPaid(order, at) && at - readAt >= Math.max(CHECK_AFTER_MS, ageWhenRead / 2);
}

/** `headline` is what an exchange or a choice has to say. */
export function headingOf(
  { order, paying, usable, lines, onlyLines, season, seasonTickets }: OpenOrder,
  headline: string | undefined,
): string {
  if (!order) return t('order');
  if (order.refunds.some(({ state }) => state === 'failed')) return t('order.refund_failed');
  if (headline) return headline;
  if (order.state === 'partly_refunded' && usable.length && !order.unpaid) return t('order.tickets.yours');
  if (lines && !usable.length && isDonated(order)) return lines.t('lines.donated.thanks');
  if (season && !usable.length && seasonTickets.length && season.hasEnded(seasonTickets))
    return season.t('season.ended.title');
  if (onlyLines && order.state === 'paid') return onlyLines.t('lines.order.paid');
  const ofPayment = paying?.headingOf(order);
  if (ofPayment) return ofPayment;
  if (order.state === 'pending') return whilePending(order.payments[0]);
  if (order.state === 'paid' && !isJustPaid(order)) return t('order.tickets.yours');
  const isLate = order.state === 'failed' && order.history.some(({ step }) => step === 'lapsed');
  return t(isLate ? 'order.late' : (`order.${order.state}` as 'order.paid'));
}
