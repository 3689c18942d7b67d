import { expect, test } from 'vitest';
import { listedDays } from './report-period';

test.each([
  ['2028-01-01', '2028-12-31', '2028-01-01', '2028-12-31'],
  ['', '', '2026-03-10', '2027-03-10'],
  ['2020-01-01', '2025-12-31', '2024-12-31', '2025-12-31'],
  ['2027-06-01', '', '2027-06-01', '2027-06-01'],
])('a report from “%s” until “%s” lists %s to %s', (from, until, first, last) => {
  expect(listedDays({ from, until }, '2027-03-10')).toEqual({ from: first, until: last });
});
