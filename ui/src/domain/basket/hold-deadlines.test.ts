import { expect, test } from 'vitest';
import { gainsTime, isWorthRenewing, warningMs } from './hold-deadlines';

test.each([
  ['most of its time has gone', 60, 300, 300, true],
  ['it was added a moment ago', 270, 300, 300, false],
  ['its own hold time is short', 90, 120, 600, false],
  ['the new show runs out first anyway', 200, 600, 180, false],
])('a hold is renewed or not when %s', (_, left, holdTime, newestLeft, expected) => {
  expect(isWorthRenewing(left * 1000, holdTime * 1000, newestLeft * 1000)).toBe(expected);
});

test('the warning comes two minutes before the end, or after a third of a short hold time', () => {
  expect([600_000, 180_000, 30_000].map(warningMs)).toEqual([120_000, 120_000, 20_000]);
});

test('no extension is spent on a hold that has only just begun', () => {
  expect([298_000, 240_000].map((left) => gainsTime(left, 300_000))).toEqual([false, true]);
  expect([25_000, 20_000].map((left) => gainsTime(left, 30_000))).toEqual([false, true]);
});
