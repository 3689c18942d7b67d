//! Events are listed by when they play next, and none is left out for having no dates.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import type { Listed } from '$admin/shared/showtimes/programme';
import { finds, seasons, seats, sold, takings } from './events';

const NOW = Date.parse('2027-01-08T18:00:00Z');
const event = (id: string, change: Partial<Schemas['Event']> = {}) => ({ id, title: id, state: 'published', created_at: '2026-09-01T10:00:00Z', ...change }) as Schemas['Event'];
const date = (of: string, day: string, change: Partial<Listed> = {}) => ({ id: of + day, event: of, starts_at: `2027-01-${day}T18:30:00Z`, state: 'on_sale', venue_name: 'Studio', places: { free: 10, held: 0, sold: 5, blocked: 0 }, takings: { amount: 5_000, currency: 'EUR' }, ...change }) as Listed;

test('the next to play comes first, then what has no dates yet, and last what was put away', () => {
  const dates = [date('old', '01'), date('soon', '09'), date('soon', '10'), date('off', '09', { state: 'cancelled' }), date('away', '11'), date('late', '20')];
  const found = seasons([event('late'), event('old'), event('new', { created_at: '2026-12-01T10:00:00Z', state: 'draft' }), event('away', { state: 'archived' }), event('off', { created_at: '2026-08-01T10:00:00Z' }), event('soon')], dates, NOW);
  expect(found.map((one) => [one.event.id, one.dates.length])).toEqual([['soon', 2], ['late', 1], ['new', 0], ['old', 0], ['off', 0], ['away', 1]]);
  expect([finds(found[0]!, 'studio so'), finds(found[2]!, 'studio')]).toEqual([true, false]);
});

test('a postponed date counts although its old day has passed', () => {
  expect(seasons([event('ill')], [date('ill', '01', { state: 'postponed' })], NOW)[0]?.dates).toHaveLength(1);
});

test('sums are those of all dates, each currency by itself', () => {
  const dates = [date('a', '09'), date('a', '10'), date('b', '10', { takings: { amount: 700, currency: 'GBP' } }), date('c', '10', { takings: null })];
  expect([sold(dates), seats(dates), takings(dates)]).toEqual([20, 60, '€100.00 + £7.00']);
  expect(takings([date('c', '10', { takings: { amount: 0, currency: 'EUR' } })])).toBe('');
});
