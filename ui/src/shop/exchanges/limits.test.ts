import { expect, test } from 'vitest';
import { refundDeadline } from './limits';

const day = (n: number) => `2099-03-${n}T18:30:00Z`;
const DAY_BEFORE = { until_minutes_before_start: 1_440 };
const old = { until: day(16), keep_fees: false };

test('new tickets have the earlier of the two refund deadlines', () => {
  expect(refundDeadline([old], DAY_BEFORE, day(20))).toBe(Date.parse(day(16)));
  expect(refundDeadline([old], DAY_BEFORE, day(12))).toBe(Date.parse(day(11)));
  expect(refundDeadline([{ keep_fees: false }], DAY_BEFORE, day(20))).toBe(Date.parse(day(19)));
});

test('new tickets cannot be refunded unless both sides allow it', () => {
  expect(refundDeadline([old, undefined], DAY_BEFORE, day(20))).toBe(0);
  expect(refundDeadline([old], null, day(20))).toBe(0);
});
