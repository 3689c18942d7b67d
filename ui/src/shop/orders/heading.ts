// The heading of an order's page.
import type { Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { t } from 'texts:order';
import { orderStatusText } from '$domain/orders/status';
import type { OpenOrder } from './open-order.svelte';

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

/** `headline` is what an exchange or a choice has to say. An order without tickets is called by what it has instead. */
export function headingOf({ order, paying, onlyLines }: OpenOrder, headline: string | undefined): string {
  // An order that was stored for use offline may be older than its status.
  if (!order?.status) return t('order');
  const { status } = order;
  if (headline && status !== 'refund_failed') return headline;
  if (status === 'booked' && onlyLines) return onlyLines.t('lines.order.paid');
  if (status === 'booked' && !order.gift && (order.state !== 'paid' || !isJustPaid(order)))
    return t('order.tickets.yours');
  return paying?.headingOf(order) ?? orderStatusText(status);
}
