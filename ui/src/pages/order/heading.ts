// The heading of an order's page.
import type { Schemas } from '../../api/client';
import { now } from '../../api/now.svelte';
import { say } from 'texts:order';
import { isDonated } from '../../lines/lines';
import type { OpenOrder } from './open-order.svelte';

function whilePending(payment: Schemas['OrderPayment'] | undefined): string {
  if (payment?.state === 'capturing' || payment?.state === 'captured') return say('order.confirming');
  if (payment?.declined) return say('order.declined');
  return say(payment?.state === 'lapsing' || payment?.state === 'voiding' ? 'order.lapsed' : 'order.unpaid');
}

/** For so long after its payment, an order is greeted as new. */
const NEW_MS = 3_600_000;

export function isJustPaid({ history, placed_at }: Pick<Schemas['Order'], 'history' | 'placed_at'>): boolean {
  const paidAt = history.find(({ step }) => step === 'paid')?.at ?? placed_at;
  return now() - Date.parse(paidAt) < NEW_MS;
}

/** `headline` is what an exchange or a choice has to say. */
export function headingOf(
  { order, paying, usable, lines, onlyLines, season, seasonTickets }: OpenOrder,
  headline: string | undefined,
): string {
  if (!order) return say('order');
  if (order.refunds.some(({ state }) => state === 'failed')) return say('order.refund_failed');
  if (headline) return headline;
  if (order.state === 'partly_refunded' && usable.length && !order.unpaid) return say('order.tickets.yours');
  if (lines && !usable.length && isDonated(order)) return lines.tell('lines.donated.thanks');
  if (season && !usable.length && seasonTickets.length && season.hasEnded(seasonTickets))
    return season.tell('season.ended.title');
  if (onlyLines && order.state === 'paid') return onlyLines.tell('lines.order.paid');
  const ofPayment = paying?.headingOf(order);
  if (ofPayment) return ofPayment;
  if (order.state === 'pending') return whilePending(order.payments[0]);
  if (order.state === 'paid' && !isJustPaid(order)) return say('order.tickets.yours');
  const isLate = order.state === 'failed' && order.history.some(({ step }) => step === 'lapsed');
  return say(isLate ? 'order.late' : (`order.${order.state}` as 'order.paid'));
}
