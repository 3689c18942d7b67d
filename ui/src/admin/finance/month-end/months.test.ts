//! Counting in months.
import { expect, test } from 'vitest';
import { addMonths, lastDay } from './months';

test('months are counted across the end of a year, and February knows leap years', () => {
  expect([addMonths('2026-12', 1), addMonths('2027-01', -1)]).toEqual(['2027-01', '2026-12']);
  expect(['2027-02', '2028-02', '2026-12'].map(lastDay)).toEqual(['2027-02-28', '2028-02-29', '2026-12-31']);
});
