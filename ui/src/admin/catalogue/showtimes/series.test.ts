//! What staff fill in becomes what the interface takes.
import { expect, test } from 'vitest';
import { copied, type Form, made, type Showtime, sellingOf, USUAL, wallsOf } from './series';

const form: Form = { how: 'run', days: ['2027-02-02'], day: '2027-02-02', until: '2027-02-11', rules: [{ time: '19:30', days: ['tue', 'sat'] }, { time: '', days: [] }, { time: '19:30', days: ['sat'] }, { time: '15:00', days: ['sun'] }], slots: { every: 30, first: '10:00', last: '17:00', days: [] }, of: '', shift: '', first: '', venue: '', plan: '', capacity: '', lasts: '120', selling: { ...USUAL, ends: '60' }, now: false, without: [] };

test('a run has its days, each time once, and the minutes', () => {
  expect(made(form, { plan: 'p' })).toEqual({ showtime: { plan: 'p' }, extra: ['2027-02-02T19:30', '2027-02-06T19:30', '2027-02-07T15:00', '2027-02-09T19:30'], duration_minutes: 120, sales_end_minutes_before: 60 });
  expect(made({ ...form, how: 'days', lasts: '', selling: USUAL }, {})).toEqual({ showtime: {}, extra: ['2027-02-02T15:00', '2027-02-02T19:30'] });
});

test('what is not filled in yet makes nothing', () => {
  expect([made({ ...form, day: '' }, {}), made({ ...form, rules: [] }, {}), made({ ...form, until: '2027-02-01' }, {})]).toEqual([undefined, undefined, undefined]);
});

test('only what was filled in of a sale is said', () => {
  expect(sellingOf(USUAL, undefined)).toEqual({});
  expect(sellingOf({ ...USUAL, order: '6', buyer: '8', basket: '2.5', singles: 'strict' }, '2027-01-11T09:00:00.000Z')).toEqual({ on_sale_from: '2027-01-11T09:00:00.000Z', max_places_per_order: 6, max_places_per_buyer: 8, hold_ttl_seconds: 150, orphan_rule: 'strict' });
});

const date = (starts_at: string, more: object = {}) => ({ id: starts_at, starts_at, zone: 'Europe/Vienna', plan: 'p', price_tiers: [{ id: 'a', name: 'A', categories: ['A'], price: { amount: 1, currency: 'EUR' }, early_prices: [{ until: '2026-01-01T00:00:00Z', price: { amount: 0, currency: 'EUR' } }] }], ...more }) as unknown as Showtime;

test('copies keep the time on the wall when clocks change in between', () => {
  // A Saturday in winter, and 20 weeks later in summer.
  const [series, ...more] = copied([date('2027-01-16T18:30:00Z'), date('2027-01-17T14:00:00Z'), date('2027-01-18T18:30:00Z', { state: 'cancelled' })], 140);
  expect(more).toEqual([]);
  expect(series?.extra).toEqual(['2027-06-05T19:30', '2027-06-06T15:00']);
  expect(series?.showtime).toMatchObject({ plan: 'p', state: 'draft' });
  expect(JSON.stringify(series)).not.toContain('early');
});

test('copies that differ otherwise are made apart', () => {
  const all = copied([date('2027-01-16T18:30:00Z'), date('2027-01-17T18:30:00Z', { plan: 'q' }), date('2027-01-18T18:30:00Z', { ends_at: '2027-01-18T20:30:00Z', on_sale_until: '2027-01-18T17:30:00Z' })], 7);
  expect(all.map((one) => [one.showtime.plan, one.duration_minutes, one.sales_end_minutes_before])).toEqual([['p', undefined, undefined], ['q', undefined, undefined], ['p', 120, 60]]);
});

test('time slots include the last entry, and have a limit', () => {
  expect(['2027-02-08', '2030-01-01', '0202-01-01'].map((until) => wallsOf({ ...form, how: 'slots', until })?.length)).toEqual([105, undefined, 0]);
});

test('a copy opens its sales as much later, and gets the blocks of its original', () => {
  const [series] = copied([date('2027-01-16T18:30:00Z', { id: 'a', on_sale_from: '2027-01-02T09:00:00Z', places: { blocked: 8 } })], 140);
  expect([series?.showtime.on_sale_from, series?.blocksOf]).toEqual(['2027-05-22T08:00:00.000Z', { '2027-06-05T19:30': 'a' }]);
});
