//! What is still to be paid for an order, in either direction.
import type { Schemas } from '$lib/api/client';
import { type Money, sum } from '$lib/i18n/format';
import type { Part } from '$admin/shared/tenders/tenders';

type Order = Schemas['Order'];

/** A refund that failed at the payment provider is still owed. */
export const refundsDue = (order: Order): Schemas['Refund'][] => order.refunds.filter((refund) => refund.to_pay_out || refund.state === 'failed');
/** The part of a refund that was not credited to gift vouchers, taken off the invoice or charged back. */
export const inMoney = ({ amount, credited, deducted, charged_back }: Schemas['Refund']): Money => ({ ...amount, amount: (credited ?? []).reduce((rest, part) => rest - part.amount.amount, amount.amount - (deducted?.amount ?? 0) - (charged_back?.amount ?? 0)) });
export const toPayOut = (order: Order): Money => sum(refundsDue(order).map(inMoney), order.total.currency);

/** An order can also be unpaid because its transfer was reversed, and then it has no invoice. */
export const isOnInvoice = ({ payments }: Order): boolean => payments.some(({ kind }) => kind === 'invoice');
/** How much of the transfer that paid an order was reversed: it is still owed, was paid again, or was cancelled. */
export function reversedTransfer({ payments, unpaid, invoice_payments: later, refunds }: Order): number {
  const transfer = payments.find(({ method }) => method === 'transfer');
  const parts = [unpaid, ...(later ?? []), ...refunds.map(({ deducted }) => deducted)];
  return Math.min(transfer?.captured.amount ?? 0, parts.reduce((total, part) => total + (part?.amount ?? 0), 0));
}

/** The exchanges in which tickets were only added. */
export const additionsOf = ({ exchanges = [] }: Order) => exchanges.filter(({ tickets }) => !tickets.length);

/** The name of a step in an order's history. On invoice, tickets are issued and refunded without any money moving. */
export function stepName(order: Order, { step, refund, exchange: added }: Schemas['OrderStep']): string {
  const { payments, refunds } = order;
  if (step === 'exchanged' && additionsOf(order).some(({ id }) => id === added)) return 'tickets_added';
  if (step === 'paid' && payments.some(({ kind, exchange }) => kind === 'invoice' && !exchange)) return 'sold_on_invoice';
  if (step === 'paid' && payments.some(({ kind }) => kind === 'comp')) return 'given';
  const isDeducted = refunds.some(({ id, amount, deducted }) => id === refund && deducted?.amount === amount.amount);
  if (step === 'refunding' && refunds.some(({ id, exchange }) => id === refund && exchange)) return 'difference_due';
  if (step === 'refunding' && isDeducted) return 'tickets_cancelled';
  return step === 'refunded' && isDeducted ? 'deducted' : step;
}

export const awaitsTransfer = (order: Order): boolean => order.state === 'pending' && order.payments[0]?.state === 'awaiting_transfer';
/** What a transfer would have to bring, if one can still pay the order. Late money can, as long as the seats are free. */
export function transferDue({ transfer, state, payments: [first] }: Order): Money | undefined {
  return transfer?.amount ?? (state === 'failed' && first?.method === 'transfer' ? first.amount : undefined);
}

/** Whether cash or a card would pay out an order that was only ever paid in another of the desk's ways.
    The server, which also compares the amounts, has the last word. */
export function isOtherMethod({ payments, invoice_payments: later }: Order, tenders: Pick<Part, 'method'>[]): boolean {
  const used = [...payments.map(({ kind }) => kind), ...(later ?? []).map(({ method }) => method)];
  const isUnused = (method: Part['method']) => ['cash', 'card'].includes(method) && !used.includes(method);
  return used.length > 0 && used.every(Boolean) && tenders.some(({ method }) => isUnused(method));
}
