import { expect, test } from 'vitest';
import { isWorthRenewing } from './timed';

test.each([
  ['most of its time has gone', 60, 300, 300, true],
  ['it was added a moment ago', 270, 300, 300, false],
  ['its own hold time is short', 90, 120, 600, false],
  ['the new show runs out first anyway', 200, 600, 180, false],
])('a hold is renewed or not when %s', (_, left, holdTime, newestLeft, expected) => {
  expect(isWorthRenewing(left * 1000, holdTime * 1000, newestLeft * 1000)).toBe(expected);
});
