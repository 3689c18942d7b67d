//! What each wish changes of a date, and whom that concerns.
import { expect, test } from 'vitest';
import type { Schemas } from '../../api/client';
import { BLANK, patchOf, tells, type Wish } from './changes';

const NOW = Date.parse('2026-10-01T00:00:00Z');
const date = (change: Partial<Schemas['Showtime']> = {}) => ({ starts_at: '2026-10-24T17:30:00.000Z', zone: 'Europe/Vienna', state: 'on_sale', ...change }) as Schemas['Showtime'];
const wish = (change: Partial<Wish>): Wish => ({ ...BLANK, ...change });

test('another time of the clock takes the end along, and the end of sales if it is near', () => {
  const at20 = wish({ clock: '20:00' });
  expect(patchOf(date({ ends_at: '2026-10-24T19:30:00Z', on_sale_until: '2026-10-24T16:30:00Z' }), at20)).toEqual({ starts_at: '2026-10-24T18:00:00.000Z', ends_at: '2026-10-24T20:00:00.000Z', on_sale_until: '2026-10-24T17:00:00.000Z' });
  expect(patchOf(date({ on_sale_until: '2026-10-10T16:00:00Z' }), at20)).toEqual({ starts_at: '2026-10-24T18:00:00.000Z' });
  expect(patchOf(date(), wish({ clock: '19:30' }))).toBeUndefined();
});

test('only what is on sale stops selling, and what was called off stays so', () => {
  expect([patchOf(date(), wish({ kind: 'closed' })), patchOf(date({ state: 'draft' }), wish({ kind: 'closed' }))]).toEqual([{ state: 'closed' }, undefined]);
  for (const kind of ['on_sale', 'time', 'opening'] as const) expect(patchOf(date({ state: 'cancelled' }), wish({ kind, clock: '20:00' }))).toBeUndefined();
});

test('sales open at once, on a day, or so many days before each date', () => {
  const opened = date({ on_sale_from: '2026-10-05T08:00:00Z' });
  expect(patchOf(opened, wish({ kind: 'opening', opens: 'now' }))).toEqual({ on_sale_from: null });
  expect(patchOf(date(), wish({ kind: 'opening', opens: 'now' }))).toBeUndefined();
  expect(patchOf(opened, wish({ kind: 'opening', opens: 'at', at: '2026-10-05T10:00' }))).toBeUndefined();
  expect(patchOf(opened, wish({ kind: 'opening', opens: 'before', days: 14, clock: '10:00' }))).toEqual({ on_sale_from: '2026-10-10T08:00:00.000Z' });
});

test('people with tickets are told what becomes of their evening, and nothing else', () => {
  const told = (of: Schemas['Showtime'], change: Partial<Wish>) => tells(of, wish(change), NOW);
  expect([told(date(), { clock: '20:00' }), told(date({ state: 'postponed' }), { kind: 'on_sale' })]).toEqual([true, true]);
  expect([told(date(), { kind: 'closed' }), told(date({ state: 'draft' }), { kind: 'on_sale' }), told(date(), { clock: '19:30' }), told(date({ state: 'postponed' }), { clock: '20:00' })]).toEqual([false, false, false, false]);
  expect(tells(date(), wish({ clock: '20:00' }), Date.parse('2026-11-01T00:00:00Z'))).toBe(false);
});
