//! What the page of an order loads if a bank transfer or a gift voucher has a part in it.
import type { Schemas } from '$lib/api/client';
import { tell } from './words';

export { default as Awaited } from './Awaited.svelte';
export { default as Credited } from './Credited.svelte';
export { default as Deducted } from './RefundSetOffNotice.svelte';
export { default as GiftOrder } from './GiftOrder.svelte';
export { default as GiftsLeft } from './GiftVoucherBalanceList.svelte';
export { default as Invoiced } from './Invoiced.svelte';
export { default as InvoiceEffect } from './RefundInvoiceNotice.svelte';
export { default as Returning } from './Returning.svelte';
export { default as Tenders } from './Tenders.svelte';
export { default as Withheld } from './CreditWithheldNotice.svelte';
export { isOnlyCredited, isOnlyDeducted } from '$domain/payments/cancellation';
export { paidBack } from '$domain/payments/refund';
export { tell };

const byTransfer = (order: Schemas['Order']): boolean => order.payments[0]?.method === 'transfer';

/** The page's heading, where it is not that of tickets paid by card. */
export function headingOf(order: Schemas['Order']): string | undefined {
  if (order.status === 'awaiting_transfer' && !order.items.length) return tell('awaited.title.gift');
  if (order.status === 'credited' && order.credit_withheld) return tell('heading.credit');
  return order.status === 'booked' && order.gift ? tell(order.credit_withheld ? 'heading.gift' : 'gift.paid') : undefined;
}

/** The same for what is said of an order that failed or was cancelled. */
export function endOf(order: Schemas['Order']): string | undefined {
  if (!byTransfer(order)) return order.gift ? tell('gift.ended') : undefined;
  if (order.gift) return tell(order.state === 'failed' ? 'missed.gift' : 'cancelled.gift');
  return tell(order.state === 'failed' ? 'missed.tickets' : 'cancelled.tickets');
}
