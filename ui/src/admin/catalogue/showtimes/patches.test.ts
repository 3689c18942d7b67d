//! The same clock time on each date, and only what is in the way clashes.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { clashesWith, type Slot } from './clashes';
import { limitPatch, moved, startAfter } from './patches';

const date = (starts_at: string, more: object = {}) => ({ starts_at, zone: 'Europe/Vienna', ...more }) as Schemas['Showtime'];
const atTime = (time: string, of: Schemas['Showtime']) => moved(of, startAfter(of, 0, time));

test('a new time is the same on the wall before and after clocks change', () => {
  expect(atTime('20:00', date('2027-03-27T18:30:00Z'))).toEqual({ starts_at: '2027-03-27T19:00:00.000Z' });
  expect(atTime('20:00', date('2027-03-28T17:30:00Z'))).toEqual({ starts_at: '2027-03-28T18:00:00.000Z' });
});

test('the end and the end of sales move along', () => {
  expect(atTime('18:00', date('2027-01-13T18:30:00Z', { ends_at: '2027-01-13T20:30:00Z', on_sale_until: '2027-01-13T17:30:00Z' }))).toEqual({ starts_at: '2027-01-13T17:00:00.000Z', ends_at: '2027-01-13T19:00:00.000Z', on_sale_until: '2027-01-13T16:00:00.000Z' });
});

test('a date that moves by days keeps its local time', () => {
  // From winter to summer time.
  const of = date('2027-03-27T18:30:00Z');
  expect([startAfter(of, 1), startAfter(of, 1, '20:00')]).toEqual(['2027-03-28T17:30:00.000Z', '2027-03-28T18:00:00.000Z']);
});

test('an early end of sales follows a new day, but not a new time of day', () => {
  const of = date('2027-01-13T18:30:00Z', { on_sale_until: '2027-01-06T11:00:00Z' });
  expect([moved(of, startAfter(of, 7)).on_sale_until, moved(of, startAfter(of, 0, '20:00')).on_sale_until]).toEqual(['2027-01-13T11:00:00.000Z', undefined]);
});

test('an empty field is what is usual', () => {
  const of = date('2027-01-13T18:30:00Z');
  expect([limitPatch('ends', '', of), limitPatch('buyer', '', of), limitPatch('basket', '', of)]).toEqual([{ on_sale_until: null }, { max_places_per_buyer: null }, { hold_ttl_seconds: 300 }]);
  expect([limitPatch('ends', '60', of)]).toEqual([{ on_sale_until: '2027-01-13T17:30:00.000Z' }]);
});

test('dates clash in one venue only, and only while both last', () => {
  const slot = (id: string, starts_at: string, ends_at?: string, venue = 'v'): Slot => ({ id, title: id, venue, zone: 'UTC', starts_at, ends_at });
  const others = [slot('a', '2027-02-02T18:00:00Z', '2027-02-02T20:00:00Z'), slot('b', '2027-02-02T20:00:00Z', undefined, 'w')];
  expect(clashesWith(others)(slot('x', '2027-02-02T19:59:00Z'))?.id).toBe('a');
  expect(clashesWith(others)(slot('x', '2027-02-02T20:00:00Z'))).toBeUndefined();
  // Without an end it is taken to last two hours.
  expect(clashesWith(others)(slot('x', '2027-02-02T16:30:00Z'))?.id).toBe('a');
  expect(clashesWith(others)(slot('a', '2027-02-02T18:00:00Z'))).toBeUndefined();
});

test('a performance on the same seating plan is named before one in another hall', () => {
  const slot = (id: string, plan: string): Slot => ({ id, title: id, venue: 'v', plan, zone: 'UTC', starts_at: '2027-02-02T18:00:00Z' });
  const clash = clashesWith([slot('big', 'playhouse'), slot('small', 'studio')]);
  expect(clash(slot('x', 'studio'))).toMatchObject({ id: 'small', isCertain: true });
  expect(clash(slot('x', 'foyer'))).toMatchObject({ id: 'big', isCertain: false });
});
