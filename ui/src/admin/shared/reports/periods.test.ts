import { expect, test } from 'vitest';
import { mondayOf, periods } from './periods';

const period = (today: string, wanted: string) => periods(today).filter(({ name }) => name === wanted).flatMap(({ from, until }) => [from, until]);

test('Sunday is the last day of its week', () => expect(['2027-01-03', '2027-01-04'].map(mondayOf)).toEqual(['2026-12-28', '2027-01-04']));

test('months have their own length, and January follows December', () => {
  expect(period('2028-03-31', 'last-month')).toEqual(['2028-02-01', '2028-02-29']);
  expect(period('2027-01-31', 'month')).toEqual(['2027-01-01', '2027-01-31']);
  expect(period('2027-01-01', 'last-month')).toEqual(['2026-12-01', '2026-12-31']);
});
