//! Today and the weekend, on any day of the week and in the visitor's own time zone.
import { expect, test } from 'vitest';
import { shortcuts } from './when';

const midnight = (day: string) => new Date(`${day}T00:00`).toISOString();
const at = (local: string) => Object.fromEntries(shortcuts(Date.parse(local)));

test('today ends at midnight, also on New Year’s Eve', () => {
  expect(at('2026-12-31T23:59').today).toEqual({ from: '', until: midnight('2027-01-01') });
});

test('the weekend runs from Friday to Sunday, and from now once it has begun', () => {
  const until = midnight('2027-01-04');
  for (const now of ['2026-12-28T00:00', '2026-12-31T23:59']) expect(at(now).weekend).toEqual({ from: midnight('2027-01-01'), until });
  for (const now of ['2027-01-01T00:00', '2027-01-03T23:59']) expect(at(now).weekend).toEqual({ from: '', until });
});
