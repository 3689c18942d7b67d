// What buyers pay, calculated as the server does (`booking/src/catalogue/prices/calculation.rs`), so that it can be shown
// before anything is held. Amounts are minor units, and each step is rounded half up.
import type { Schemas } from '$lib/api/client';

export type Fee = Schemas['Fee'];
export type Tax = Schemas['Tax'];
type Discount = Schemas['Discount'];
/** A ticket's price, and the fee of its price group. */
type Unit = { price: number; fees: number };

const WHOLE = 10_000;
const share = (amount: number, basisPoints: number) => Math.floor((amount * basisPoints * 2 + WHOLE) / (WHOLE * 2));
const sum = (amounts: number[]) => amounts.reduce((all, amount) => all + amount, 0);

export function amountOff(amount: number, { basis_points, amount: off, fixed_price }: Discount): number {
  if (fixed_price) return Math.max(0, amount - fixed_price.amount);
  return Math.min(amount, off?.amount ?? share(amount, basis_points ?? 0));
}

/** What a discount takes off each price. One for the whole order is split in proportion. */
function amountsOff(prices: number[], discount: Discount): number[] {
  if (discount.per !== 'order') return prices.map((price) => amountOff(price, discount));
  const all = sum(prices);
  const upTo = (count: number) => Math.floor((amountOff(all, discount) * sum(prices.slice(0, count))) / (all || 1));
  return prices.map((_, n) => upTo(n + 1) - upTo(n));
}

/** What tickets cost in one order, with all fees and taxes. The discount is for the first `covers` of them. */
export function total(
  units: Unit[],
  { fees = [], taxes = [] }: { fees?: Fee[]; taxes?: Tax[] },
  discount?: Discount | null,
  covers = units.length,
): number {
  const feesPer = (per: Schemas['Per'], price: number) =>
    sum(
      fees
        .filter((fee) => (fee.per ?? 'ticket') === per)
        .map((fee) => fee.amount?.amount ?? share(price, fee.basis_points ?? 0)),
    );
  const taxed = (amount: number, what: Schemas['Taxed']) =>
    amount +
    sum(
      taxes
        .filter(({ included, on }) => !included && (!on || on.includes(what)))
        .map((tax) => share(amount, tax.basis_points)),
    );

  const covered = units.slice(0, covers).map(({ price }) => price);
  const off = discount ? amountsOff(covered, discount) : [];
  // A ticket at no price has no fees, nor has an order of only such.
  const lowered = units.flatMap((unit, n) => (unit.price ? { ...unit, price: unit.price - (off[n] ?? 0) } : []));
  if (!lowered.length) return 0;
  const tickets = lowered.map(
    (unit) => taxed(unit.price, 'tickets') + taxed(unit.fees + feesPer('ticket', unit.price), 'fees'),
  );
  return sum(tickets) + taxed(feesPer('order', sum(lowered.map(({ price }) => price))), 'fees');
}

/** One ticket that is bought alone, with the fees that an order pays once. */
export const alone = (price: number, own: number, fees: Fee[], taxes: Tax[]): number =>
  total([{ price, fees: own }], { fees, taxes });

/** Each further ticket of an order. A fee that it pays once counts again only if it is a share of the price. */
export const further = (price: number, own: number, fees: Fee[], taxes: Tax[]): number =>
  alone(
    price,
    own,
    fees.filter((fee) => fee.per !== 'order' || !fee.amount),
    taxes,
  );
