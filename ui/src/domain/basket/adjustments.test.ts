import { expect, test } from 'vitest';
import { adjustments, type Priced, type Quoted } from './adjustments';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
/** One ticket for 100. */
const hold = ({ voucher = undefined as string | undefined, off = 0, fee = 0, tax = 0 }) =>
  ({
    hold: {
      voucher,
      places: [{ tier: 'all' }],
      receipt: { discount: euros(off) },
      total: euros(100 - off + fee + tax),
    },
    showtime: {
      price_tiers: [{ id: 'all' }],
      prices: [{ tier: 'all', ticket_types: [{ total: euros(100 + fee), further: euros(100) }] }],
    },
  }) as Priced;
const quoted = (total: number, off: number, saving = 0) =>
  ({ receipt: { total: euros(total), discount: euros(off) }, discount: euros(saving) }) as Quoted;
const TEN = { voucher: 'TEN', off: 10 };

test.each([
  ['a fee per order', [{ fee: 2 }, { fee: 3 }], quoted(203, 0), -2, 0],
  ['an amount off the order', [TEN, TEN], quoted(190, 10), 0, 10],
  ['both, cancelling out', Array(2).fill({ ...TEN, fee: 10 }), quoted(200, 10), -10, 10],
  ['a discount on each ticket', Array(2).fill({ ...TEN, fee: 2 }), quoted(182, 20), -2, 0],
  ['tax on top', Array(2).fill({ ...TEN, tax: 9 }), quoted(209, 10), 0, 11],
  ['another code on the order', [TEN, TEN, {}], quoted(240, 60, 50), 0, 10],
])('the bill adds up with %s', (_, holds, quote, fees, codes) => {
  expect(adjustments(holds.map(hold), quote)).toEqual({ fees, codes });
});
