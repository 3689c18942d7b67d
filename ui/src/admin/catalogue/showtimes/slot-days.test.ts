import { expect, test } from 'vitest';
import type { Listed } from '$admin/shared/showtimes/programme';
import { clashesWith, slotOf } from './clashes';
import { entriesOf, entryKey, idsOf } from './slot-days';

const slot = (at: string, more: Partial<Listed> = {}) =>
  ({
    id: at,
    event: 'museum',
    venue: 'hall',
    timed_entry: true,
    state: 'on_sale',
    starts_at: `2027-03-${at}Z`,
    local_starts_at: `2027-03-${at}Z`,
    places: { free: 8, sold: 2, held: 0, blocked: 0 },
    ...more,
  }) as Listed;

test('a day of slots is one entry, which leads to the next slot on sale', () => {
  const dates = [
    slot('01T10:00'),
    slot('01T11:00', { state: 'cancelled' }),
    slot('01T12:00'),
    slot('01T19:00', { timed_entry: null }),
    slot('02T10:00'),
  ];
  expect(entriesOf(dates, Date.parse('2027-03-01T10:30Z')).map(({ id, places }) => [id, places.free])).toEqual([
    ['01T12:00', 16],
    ['01T19:00', 8],
    ['02T10:00', 8],
  ]);
});

test('slots after midnight stay with the evening that leads up to them', () => {
  const dates = ['01T23:00', '02T00:00', '02T01:00', '02T23:00', '03T05:00'].map((at) => slot(at));
  const entries = entriesOf(dates, Date.parse('2027-03-02T00:30Z'));
  expect(entries.map(idsOf)).toEqual([['01T23:00', '02T00:00', '02T01:00'], ['02T23:00'], ['03T05:00']]);
  expect(new Set(entries.map((entry) => entryKey(entry))).size).toBe(3);
});

test('a slot only clashes with one of its event that starts with it', () => {
  const clash = clashesWith([slotOf(slot('01T10:00', { id: 'old' }))]);
  const added = [
    slot('01T10:00'),
    slot('01T10:30'),
    slot('01T10:00', { event: 'tour' }),
    slot('01T10:00', { timed_entry: null }),
  ];
  expect(added.map((one) => !!clash(slotOf(one)))).toEqual([true, false, false, false]);
});
