//! What a receipt is called.
import type { Schemas } from '$lib/api/client';

type Receipt = Schemas['DeskReceipt'];

/** A refund that only reduces what is owed on an invoice is a cancellation, because no money goes back. */
export function receiptKind({
  kind,
  tenders,
  lines,
  other_lines,
}: Receipt): Receipt['kind'] | 'cancellation' | 'donated' | 'added' {
  if (kind === 'exchange' && lines.length && lines.every(({ quantity }) => quantity > 0)) return 'added';
  if (kind === 'refund' && other_lines?.some(({ gross }) => gross > 0)) return 'donated';
  const isSetOff = kind === 'refund' && tenders.every((tender) => tender.method === 'invoice');
  return isSetOff ? 'cancellation' : kind;
}
