//! Why an order does not cost the sum of its holds. Each hold is priced alone, but an order pays a fee per order once,
//! and gets an amount off the order once.
import type { Schemas } from '$lib/api/client';
import { listed } from '$domain/seat-map/tiers';
import { sumOfLines, ticketsTotal } from './tickets';

export type Priced = { hold: Schemas['Hold']; showtime: Schemas['Showtime'] };
export type Quoted = Pick<Schemas['PaymentOptions'], 'receipt' | 'discount' | 'lines'>;

const sum = (amounts: number[]) => amounts.reduce((all, amount) => all + amount, 0);

/** The part of a hold's total that an order pays only once, however many performances it has. */
export function orderFee({ hold, showtime }: Priced): number {
  // A subscription's price includes all its fees.
  if (hold.package) return 0;
  const tiers = listed(showtime);
  const fees = [...hold.places, ...(hold.areas ?? [])].map(({ tier, ticket_type }) => {
    const type = tiers.find(({ id }) => id === tier)?.types.find(({ id }) => id === (ticket_type ?? undefined));
    return type ? type.total.amount - type.further.amount : 0;
  });
  return Math.max(0, ...fees);
}

/** The promo codes that more than one of the holds has. */
export function repeatedCodes(holds: Priced[]): string[] {
  const codes = holds.flatMap(({ hold }) => hold.voucher ?? []);
  return [...new Set(codes.filter((code, at) => codes.indexOf(code) < at))];
}

/** What to add to the holds' totals, less the order's own promo code, to arrive at the quoted total. */
export function adjustments(holds: Priced[], quoted: Quoted): { fees: number; codes: number } {
  const { receipt, discount, lines } = quoted;
  const saving = discount?.amount ?? 0;
  const listedSum = sum(holds.map(({ hold }) => ticketsTotal(hold).amount)) + sumOfLines(lines);
  const difference = receipt.total.amount + saving - listedSum;
  const lost = sum(holds.map(({ hold }) => hold.receipt.discount.amount)) + saving - receipt.discount.amount;
  if (lost <= 0 || !repeatedCodes(holds).length) return { fees: difference, codes: 0 };
  // A smaller discount also raises added taxes and percentage fees, so the codes account for all but the waived fees.
  const orderFees = holds.map(orderFee);
  const fees = Math.max(...orderFees) - sum(orderFees);
  return { fees, codes: difference - fees };
}
