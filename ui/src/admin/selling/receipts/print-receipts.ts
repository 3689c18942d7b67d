//! Loads receipts and prints them on this device's paper.
import { client, given, type Schemas } from '$lib/api/client';
import { printer, printOut } from '$admin/shared/printing/printer.svelte';
import PrintedReceipt from './PrintedReceipt.svelte';

export type Receipt = Schemas['DeskReceipt'];
export type ReceiptSource = { order: string } | { gift: string };

export async function loadReceipts(source: ReceiptSource): Promise<Receipt[]> {
  const request =
    'order' in source
      ? client.GET('/api/v1/orders/{order}/receipts', { params: { path: source } })
      : client.GET('/api/v1/gift-vouchers/{gift}/receipts', { params: { path: source } });
  return (await given(request)).items;
}

/** Enough paper for one piece, in millimetres: a roll printer cuts at the end of each page. */
function rollLength({ lines, other_lines = [], taxes, tenders, seller, total }: Receipt): number {
  const rows = taxes.length + 2 * (tenders.length + other_lines.length) + seller.address.split('\n').length;
  return 95 + 14 * lines.length + 5 * rows + (total < 0 ? 30 : 0);
}

/** Ticket stock is laid out for tickets, so it gets an ordinary page. */
export function printReceipt(receipt: Receipt): Promise<void> {
  const layout = printer();
  if (layout.paper !== 'roll') return printOut(PrintedReceipt, { receipt, paper: 'a4' }, { ...layout, paper: 'a4' });
  const page = { ...layout, paper: 'stock' as const, width: 80, height: rollLength(receipt) };
  return printOut(PrintedReceipt, { receipt, paper: 'roll' }, page);
}

/** Prints an order's newest receipt: that of its sale, or of a refund that has just been paid. */
export async function printLastReceipt(order: string): Promise<void> {
  const last = (await loadReceipts({ order })).at(-1);
  if (last) await printReceipt(last);
}
