import { expect, test } from 'vitest';
import { isFoundBy, isWorthTrying, progressOf, refundAmount, type Sale, type Search } from './sales';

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
  const of = (...sources: Search['sources']) => progressOf({ since, open: 0, dismissed: 0, sources });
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

test('restoring all tries a sale whose gift voucher is missing', () => {
  expect(isWorthTrying(sale('gift_voucher_unavailable'), 'restore')).toBe(true);
  expect(isWorthTrying(sale('places_taken'), 'restore')).toBe(false);
});

test.each(['ash zoe', 'zoe@', 'k7tm4qxp', 'K7TM-4'])('the filter %s finds a sale', (filter) => {
  expect(isFoundBy(sale(), filter)).toBe(true);
});
