import { expect, test } from 'vitest';
import { nextDate, statusAt, upcoming } from './sale-status';

const NOW = Date.parse('2027-01-01T00:00:00Z');
const priced = { status: 'available', price_from: { amount: 1800, currency: 'EUR' } };
const date = (status: string, tickets: object = priced, later: object[] = []) =>
  ({ starts_at: '2027-02-01T19:00:00Z', tickets, sale: { status, later } }) as Parameters<typeof upcoming>[0][0];

test('a date that can be booked comes first, and a cancelled one last', () => {
  const onlySpaces = date('few', { status: 'few', count: 2 });
  const dates = [date('cancelled'), date('sold_out'), date('not_yet'), date('box_office'), onlySpaces, date('open')];
  for (let count = 1; count <= dates.length; count++) {
    expect(nextDate(dates.slice(0, count), NOW)).toBe(dates[count - 1]);
  }
  expect(nextDate([], NOW)).toBeUndefined();
});

test('an open page follows the changes that the server has announced', () => {
  const later = ['open', 'closed', 'over'].map((status, n) => ({ status, at: new Date(NOW + n + 1).toISOString() }));
  const showtime = date('not_yet', priced, later);
  expect([0, 1, 2, 3].map((ms) => statusAt(showtime.sale, NOW + ms))).toEqual(['not_yet', 'open', 'closed', 'over']);
  expect([upcoming([showtime], NOW + 2), upcoming([showtime], NOW + 3)]).toEqual([[showtime], []]);
});
