import { expect, test } from 'vitest';
import { columnsOf, everyDay, type MoneyReport, noShows, reconcile, stacked, tillDifferences } from './figures';

const figures = { tickets: 2, free: 0, returned: 0, exchanged: 0, exchanged_in: 0, exchanged_out: 0, sold: 2_000, refunded: 0, takings: 2_000, online: 0, fees: 0, discounts: 0, tax: 0, net: 2_000, taxed_gift_vouchers: 0, written_off: 0, imported: 0, levies: 0 };

test('empty columns are left out', () => {
  expect(columnsOf([{ figures }])).toEqual(['tickets', 'takings', 'tax', 'net']);
  expect(columnsOf([{ figures }, { figures: { ...figures, returned: 1, refunded: 500 } }])).toEqual(['tickets', 'returned', 'sold', 'refunded', 'takings', 'tax', 'net']);
});

test('quiet days are filled in, within reason', () => {
  expect(everyDay(['2027-03-01', '', '2027-02-27'])).toEqual(['2027-02-27', '2027-02-28', '2027-03-01']);
  expect([everyDay([]), everyDay(['2027-01-01', '2099-01-01']).length]).toEqual([[], 2]);
});

test('parts of a bar with opposite signs do not cover each other', () => {
  expect([stacked(5, 3)[1], stacked(5, -3)[1], stacked(-5, -3)[1]]).toEqual([[5, 8], [0, -3], [-5, -8]]);
});

test('no-shows are only counted once the show has begun and tickets were scanned', () => {
  const date = (admitted: number) => ({ starts_at: '2027-01-01T19:00:00Z', house: { places: 50, sold: 10, admitted } });
  const [before, after] = [Date.parse('2027-01-01T18:45:00Z'), Date.parse('2027-01-02T00:00:00Z')];
  expect([noShows(date(7), before), noShows(date(0), after), noShows(date(7), after)]).toEqual([undefined, undefined, 3]);
});

test('vouchers and refunds that are owed add to the money, and unpaid invoices take from it', () => {
  const money = { methods: [{ method: 'cash' as const, received: 12_002, received_count: 4, paid_out: 1_000, paid_out_count: 1 }], rounding: 2, refunds_due: 500, gift_vouchers: 2_500, unpaid_invoices: 2_000, chargebacks: 0, losses: 0 } as MoneyReport;
  expect(reconcile({ ...figures, takings: 10_000 }, money)).toMatchObject({ received: 11_002, expected: 11_002 });
  // Of a chargeback of 700, 200 was one of the donations of 1,000.
  const total = { ...figures, takings: 9_300, imported: 300, donations: 800 };
  expect(reconcile(total, { ...money, chargebacks: -700, losses: 500 })).toMatchObject({ received: 10_302, expected: 10_302 });
});

test('cash and card differences are both shown, even if they cancel out', () => {
  expect(tillDifferences({ differences: 750, card_differences: -750 }).map(({ by }) => by)).toEqual([750, -750]);
  expect(tillDifferences({ differences: 0, card_differences: 0 })).toEqual([]);
});
