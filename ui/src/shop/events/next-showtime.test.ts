//! The date that an event's page offers first.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { nextDate } from './next-showtime';

const NOW = Date.parse('2027-01-01T00:00:00Z');
const available = { status: 'available', price_from: { amount: 1800, currency: 'EUR' } };
const date = (id: string, more: object = {}) =>
  ({ id, state: 'on_sale', starts_at: '2027-02-01T19:00:00Z', tickets: available, ...more }) as Schemas['Showtime'];

test('a date that can be booked comes first, and a cancelled one last', () => {
  const dates = [
    date('cancelled', { state: 'cancelled' }),
    date('sold out', { tickets: { status: 'sold_out' } }),
    date('on sale later', { on_sale_from: '2027-01-15T10:00:00Z' }),
    date('wheelchair spaces only', { tickets: { status: 'few', count: 2 } }),
    date('bookable'),
  ];
  for (let count = 1; count <= dates.length; count++) {
    expect(nextDate(dates.slice(0, count), NOW)).toBe(dates[count - 1]);
  }
  expect(nextDate([date('first'), date('second')], NOW)?.id).toBe('first');
  expect(nextDate([], NOW)).toBeUndefined();
});
