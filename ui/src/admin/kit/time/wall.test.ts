//! Half past seven stays half past seven, whatever clocks do.
import { expect, test } from 'vitest';
import { addDays, atClock, clocksMove, daysBetween, momentOf, wallOf } from './wall';

test.each([
  ['2027-01-13T19:30', 'Europe/Vienna', '2027-01-13T18:30:00.000Z'],
  ['2027-07-13T19:30', 'Europe/Vienna', '2027-07-13T17:30:00.000Z'],
  // Clocks jump over it: as much later as they jump.
  ['2027-03-28T02:30', 'Europe/Berlin', '2027-03-28T01:30:00.000Z'],
  ['2026-10-04T02:15', 'Australia/Lord_Howe', '2026-10-03T15:45:00.000Z'],
  // There are two of it: the first.
  ['2027-10-31T02:30', 'Europe/Berlin', '2027-10-31T00:30:00.000Z'],
  ['2027-11-07T01:30', 'America/New_York', '2027-11-07T05:30:00.000Z'],
  ['2027-03-28T03:00', 'Europe/Berlin', '2027-03-28T01:00:00.000Z'],
])('%s in %s is %s', (wall, zone, at) => expect(momentOf(wall, zone)).toBe(at));

test('a moment has the wall time it was made of, all through a year', () => {
  for (const zone of ['Europe/Vienna', 'America/New_York', 'Australia/Lord_Howe', 'Asia/Kathmandu']) {
    for (let day = '2027-01-01'; day < '2028-01-01'; day = addDays(day, 1)) expect(wallOf(momentOf(`${day}T19:30`, zone), zone)).toBe(`${day}T19:30`);
  }
});

test('the days on which clocks change are known', () => {
  expect([clocksMove('2027-03-28', 'Europe/Vienna'), clocksMove('2027-10-31', 'Europe/Vienna'), clocksMove('2027-10-30', 'Europe/Vienna')]).toEqual([60, -60, 0]);
  expect(clocksMove('2027-03-28', 'Nowhere/At_all')).toBe(0);
});

test('days are counted, not hours', () => {
  expect([addDays('2027-03-27', 2), addDays('2028-03-01', -1), daysBetween('2027-03-01', '2027-04-01'), daysBetween('2027-11-01', '2027-10-01')]).toEqual(['2027-03-29', '2028-02-29', 31, -31]);
});

test('the same clock time before and after clocks change, on the days of the venue', () => {
  expect(['2026-10-24T17:30:00Z', '2026-10-25T18:30:00Z'].map((at) => atClock(at, 'Europe/Vienna', '20:00'))).toEqual(['2026-10-24T18:00:00.000Z', '2026-10-25T19:00:00.000Z']);
  expect(atClock('2026-12-31T23:30:00Z', 'Asia/Tokyo', '19:00')).toBe('2027-01-01T10:00:00.000Z');
  expect(atClock('2026-11-01T18:30:00Z', 'Europe/Vienna', '10:00', -28)).toBe('2026-10-04T08:00:00.000Z');
});
