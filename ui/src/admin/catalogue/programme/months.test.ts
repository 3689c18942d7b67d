//! Months across the turn of a year and of the world, and addresses that say what was looked for.
import { expect, test } from 'vitest';
import { weeksOf } from '$lib/components/weeks';
import type { Listed } from '$admin/shared/showtimes/programme';
import { addressOf, dayOf, fits, NOTHING, span, step, wantedBy } from './months';

test('months follow each other', () => expect([step('2026-12', 1), step('2027-01', -1), step('2026-12', -12)]).toEqual(['2027-01', '2026-12', '2025-12']));

test('every date of a month lies in its span, wherever it plays', () => {
  const { from, until } = span('2027-01');
  for (const [starts_at, zone] of [['2026-12-31T10:30:00Z', 'Pacific/Kiritimati'], ['2027-02-01T10:00:00Z', 'Pacific/Pago_Pago']] as const) {
    expect(dayOf({ starts_at, zone }).slice(0, 7)).toBe('2027-01');
    expect(Date.parse(from) <= Date.parse(starts_at) && Date.parse(starts_at) < Date.parse(until)).toBe(true);
  }
});

test('weeks begin where people begin them', () => {
  expect(weeksOf('2027-01', 1)[0]).toEqual([0, 0, 0, 0, 1, 2, 3]);
  expect(weeksOf('2027-01', 7)[0]).toEqual([0, 0, 0, 0, 0, 1, 2]);
  expect(weeksOf('2027-02', 1)).toHaveLength(4);
});

test('an address says what is looked for, and nothing else', () => {
  const wanted = { ...NOTHING, month: '2027-01', q: 'çınar & co' };
  expect(wantedBy(new URL(addressOf(wanted), 'http://x').search)).toEqual(wanted);
  expect(addressOf(NOTHING)).toBe('/admin/programme');
  expect(wantedBy('?month=2027-13&other=1')).toEqual(NOTHING);
});

test('searches read letters alike', () => {
  const date = { title: 'Über den Dächern', venue_name: 'Çınar Bühne', venue: 'ven_1', state: 'on_sale', event: 'evt_1' } as Listed;
  expect(['uber dach', 'cinar', 'ÜBER', 'keller'].map((q) => fits(date, { ...NOTHING, q }))).toEqual([true, true, true, false]);
  expect([fits(date, { ...NOTHING, state: 'draft' }), fits(date, { ...NOTHING, venue: 'ven_1' })]).toEqual([false, true]);
});
