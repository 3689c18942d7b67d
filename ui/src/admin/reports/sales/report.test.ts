//! Filters survive the URL, and sums keep currencies apart.
import { expect, test } from 'vitest';
import { currenciesOf, type Day, filterOf, growth, rangeOf, takingsIn, total, urlOf } from './report';

const day = (takings: Record<string, number>): Day => ({ day: '2027-01-01', orders: 1, tickets: 2, takings: Object.entries(takings).map(([currency, amount]) => ({ currency, amount })) });

test('a filter is read back from its URL, and an unknown period is the default', () => {
  const filter = { days: 90, event: 'evt_1', showtime: 'sht_1' };
  expect(filterOf(urlOf(filter).split('?')[1] ?? '')).toEqual(filter);
  expect(urlOf(filterOf('?days=5000'))).toBe('/admin/sales');
});

test('the range is two whole periods, across New Year and leap days', () => {
  expect(rangeOf('2027-01-03', 7)).toEqual({ from: '2026-12-21', until: '2027-01-03' });
  expect(rangeOf('2028-03-05', 7).from).toBe('2028-02-21');
});

test('currencies are summed separately, and free tickets add none', () => {
  const days = [day({ EUR: 500, CHF: 70 }), day({}), day({ EUR: 250, GBP: 0 })];
  expect(currenciesOf(days).map((currency) => [currency, total(days, takingsIn(currency))])).toEqual([['CHF', 70], ['EUR', 750]]);
});

test('there is no growth rate from nothing', () => {
  expect([growth(125, 100), growth(0, 4), growth(4, 4), growth(4, 0)]).toEqual([0.25, -1, 0, undefined]);
});
