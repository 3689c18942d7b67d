//! Calling off and postponing change each date once, however often they are tried.
import { expect, test } from 'vitest';
import type { Showtime } from './changing';
import { type Stopping, stopPatch } from './stopping';

const date = (more: object = {}) => ({ id: 'a', starts_at: '2027-03-27T18:30:00Z', zone: 'Europe/Vienna', state: 'on_sale', ...more }) as Showtime;
const cancel: Stopping = { kind: 'cancelled', reason: 'Illness' };
const postpone: Stopping = { kind: 'postponed', reason: '' };
const move: Stopping = { ...postpone, starts: { a: '2027-04-03T17:30:00.000Z' } };

test('the state changes together with the reason', () => {
  expect(stopPatch(date(), cancel)).toEqual({ state: 'cancelled', reason: 'Illness' });
  expect(stopPatch(date(), postpone)).toEqual({ state: 'postponed', reason: '' });
  expect(stopPatch(date({ state: 'postponed' }), { ...postpone, reason: 'Storm' })).toEqual({ state: 'postponed', reason: 'Storm' });
});

test('a new start puts a postponed date back on sale, and leaves other states alone', () => {
  expect(stopPatch(date({ state: 'postponed' }), move)).toEqual({ starts_at: '2027-04-03T17:30:00.000Z', state: 'on_sale' });
  expect(stopPatch(date({ state: 'closed' }), move)).toEqual({ starts_at: '2027-04-03T17:30:00.000Z' });
});

test.each([cancel, postpone, move])('neither a retry nor a cancelled date is changed: %j', (stopping) => {
  expect(stopPatch(date(stopPatch(date(), stopping)), stopping)).toBeUndefined();
  expect(stopPatch(date({ state: 'cancelled' }), stopping)).toBeUndefined();
});
