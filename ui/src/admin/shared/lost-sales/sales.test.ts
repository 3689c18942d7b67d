import { expect, test } from 'vitest';
import { amountOf, isFoundBy, progressOf, refundAmount, type Sale, type Search } from './sales';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const sale = (obstacle: string | null = null) =>
  ({
    name: 'Zoë Ash',
    email: 'zoe@example.org',
    booking_reference: 'K7TM-4QXP',
    total: euros(9_000),
    refunded: euros(1_000),
    gift_vouchers_spent: [{ code: '', amount: euros(2_000) }],
    obstacle,
  }) as Sale;

test('a search is complete only when it has sources and all have been read', () => {
  const since = '2027-01-01T10:00:00Z';
  const of = (...sources: Search['sources']) => progressOf({ since, sources } as Search);
  const read = { kind: 'backup', read_at: since };
  expect(of()).toBe('no_source');
  expect(of(read, { kind: 'provider' })).toBe('reading');
  expect(of({ ...read, problem: 'timed out' })).toBe('failed');
  expect(of(read)).toBe('complete');
});

test('a refund leaves out earlier refunds, and gift vouchers that cannot be booked', () => {
  expect(refundAmount(sale('places_taken'))).toEqual(euros(8_000));
  expect(refundAmount(sale('gift_voucher_unavailable'))).toEqual(euros(6_000));
});

test('the refund of an exchange leaves its gift vouchers alone', () => {
  const exchange = { order: 'ord_1', old_tickets: 1, difference: euros(9_000) };
  expect(refundAmount({ ...sale(), exchange })).toEqual(euros(6_000));
});

test('a lost refund counts what has been paid and what has been promised', () => {
  expect(amountOf({ ...sale(), kind: 'refund', refunds_promised: euros(500) })).toEqual(euros(-1_500));
});

test.each(['ash zoe', 'zoe@', 'k7tm4qxp', 'K7TM-4'])('the filter %s finds a sale', (filter) => {
  expect(isFoundBy(sale(), filter)).toBe(true);
});
