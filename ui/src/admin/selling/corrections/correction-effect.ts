//! What a correction will change, so that staff can see it before they confirm. Amounts are in minor units.
import type { Schemas } from '$lib/api/client';
import { roundCash } from '$admin/shared/tenders/tenders';

export type Posting = Schemas['ManualPosting'];
export type Tender = Pick<Schemas['Tender'], 'method' | 'amount'>;
/** What is wrong with a posting. `never` means that it did not happen at all. */
export type Mistake = 'amount' | 'method' | 'never';

const sumOf = (tenders: readonly Tender[], method?: Tender['method']): number =>
  tenders.reduce((sum, tender) => sum + (!method || tender.method === method ? tender.amount : 0), 0);

/** The mistakes that can be corrected now. */
export function mistakesOf(posting: Posting, onlyTransfers = false): Mistake[] {
  const { kind, reversible, changeable_amount: changeable, tenders } = posting;
  if (onlyTransfers && tenders.some(({ method }) => method !== 'transfer')) return [];
  return [
    ...(reversible && kind === 'invoice_payment' ? ['amount' as const] : []),
    ...(changeable && !onlyTransfers ? ['method' as const] : []),
    ...(reversible ? ['never' as const] : []),
  ];
}

/** How much more the buyer owes once `tenders` have replaced the posting's. Negative if they owe less. */
export function balanceChange(posting: Posting, mistake: Mistake, tenders: readonly Tender[]): number {
  if (mistake === 'method') return sumOf(tenders, 'invoice') - sumOf(posting.tenders, 'invoice');
  if (posting.kind === 'payout') return posting.amount + sumOf(posting.tenders, 'invoice');
  return posting.amount - sumOf(tenders);
}

/** How much more cash the posting's till should have once `tenders` have replaced the posting's. */
export function cashChange(posting: Posting, tenders: readonly Tender[]): number {
  const change = roundCash(sumOf(tenders, 'cash'), posting.cash_step ?? 1) - sumOf(posting.tenders, 'cash');
  return posting.amount < 0 ? 0 - change : change;
}

/** The payments of an invoice that came from bank credits: those that no posting accounts for. */
export function fromBank<T extends Tender>(payments: readonly T[], postings: readonly Posting[]): T[] {
  const rest = [...payments];
  const byHand = postings.filter(({ kind, reversed }) => kind === 'invoice_payment' && !reversed);
  for (const { method, amount } of byHand.flatMap((posting) => posting.tenders)) {
    const at = rest.findIndex((tender) => tender.method === method && tender.amount === amount);
    if (at >= 0) rest.splice(at, 1);
  }
  return rest;
}

/** Whether a posting has no "Correct…" button and its till has been cashed up, which the page then explains. */
export const isLockedByClosing = (posting: Posting): boolean =>
  !!posting.till && !posting.till_open && !posting.reversed && !mistakesOf(posting).length;
