//! What staff are reminded of, once for each thing, the most pressing first.
import { expect, test } from 'vitest';
import type { Listed } from '$admin/shared/showtimes/programme';
import { isUnsettled, needsOf } from './needs';

const NOW = Date.parse('2027-01-08T18:00:00Z');
const date = (id: string, change: Partial<Listed>) => ({ id, event: 'evt_1', starts_at: '2027-01-20T18:30:00Z', zone: 'UTC', state: 'on_sale', event_state: 'published', places: { free: 10, held: 0, sold: 8, blocked: 0 }, ...change }) as Listed;

test('what is on within a day comes before all', () => {
  const found = needsOf([date('a', { state: 'cancelled' }), date('b', { event_state: 'draft', starts_at: '2027-01-08T18:30:00Z' })], NOW);
  expect(found.map((need) => need.kind)).toEqual(['hidden', 'refund']);
});

test('money first, drafts last, each event once', () => {
  const none = { free: 10, held: 0, sold: 0, blocked: 0 };
  const found = needsOf([
    date('a', {}), date('b', { state: 'draft' }), date('c', { state: 'draft' }), date('d', { state: 'draft', starts_at: '2027-01-01T18:30:00Z' }),
    date('e', { state: 'cancelled' }), date('f', { state: 'cancelled', places: none }), date('g', { event: 'evt_2', event_state: 'draft' }), date('h', { state: 'postponed' }),
  ], NOW);
  expect(found.map((need) => [need.kind, need.date.id, need.n])).toEqual([['refund', 'e', 8], ['date', 'h', 1], ['hidden', 'g', 1], ['draft', 'b', 2]]);
  expect(found.at(-1)?.href).toBe('/admin/programme?month=2027-01&state=draft&event=evt_1');
});

test('no refund is asked for while customers can choose', () => {
  const until = (at: string) => date('a', { state: 'cancelled', choice: { until: at, default: 'refund' } as Listed['choice'] });
  expect([until('2027-01-09T00:00:00Z'), until('2027-01-08T00:00:00Z')].map((one) => needsOf([one], NOW).length)).toEqual([0, 1]);
});

test('people are rung until the performance would have begun, or for as long as it is postponed', () => {
  const starts_at = '2027-01-01T18:30:00Z';
  const changes: Partial<Listed>[] = [{}, { state: 'cancelled' }, { moved_at: starts_at }, { state: 'cancelled', starts_at }, { state: 'postponed', starts_at }];
  expect(changes.map((change) => isUnsettled(date('a', change), NOW))).toEqual([false, true, true, false, true]);
});
