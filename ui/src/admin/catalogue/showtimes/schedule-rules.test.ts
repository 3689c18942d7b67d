import { expect, test } from 'vitest';
import { openingDay, skippedAmong, type SlotRule, slotRules, startsOf } from './schedule-rules';

const night: SlotRule = { every: 60, first: '22:00', last: '01:00', days: [] };

test('a last entry before the first runs past midnight', () => {
  const starts = startsOf('2031-05-17', '2031-05-17', slotRules(night)) ?? [];
  expect(starts).toEqual(['2031-05-17T22:00', '2031-05-17T23:00', '2031-05-18T00:00', '2031-05-18T01:00']);
  expect(new Set(starts.map((start) => openingDay(start, night)))).toEqual(new Set(['2031-05-17']));
});

test('weekdays are those on which the evening begins', () => {
  expect(startsOf('2031-05-12', '2031-05-18', slotRules({ ...night, every: 180, days: ['sat'] }))).toEqual([
    '2031-05-17T22:00',
    '2031-05-18T01:00',
  ]);
});

test('times that the clocks skip are found, and those that they repeat are not', () => {
  const rules = slotRules({ every: 30, first: '01:00', last: '03:30', days: [] });
  const starts = startsOf('2031-03-29', '2031-10-26', rules) ?? [];
  expect(skippedAmong(starts, 'Europe/Berlin')).toEqual(['2031-03-30T02:00', '2031-03-30T02:30']);
});
