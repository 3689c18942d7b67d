import { expect, test } from 'vitest';
import { groupByRefundRule, noticePeriod } from './refund-rules';

test('events with the same refund rule are named together, and once', () => {
  const day = { until_minutes_before_start: 1440 };
  const groups = groupByRefundRule([
    { title: 'Moon', refunds: day },
    { title: 'Brass' },
    { title: 'Moon', refunds: day },
    { title: 'Swan', refunds: { ...day, keep_fees: false } },
    { title: 'Boat', refunds: { ...day, keep_fees: true } },
  ]);
  expect(groups.map(({ titles }) => titles)).toEqual([['Moon', 'Swan'], ['Brass'], ['Boat']]);
  expect(groups[1]?.rule).toBeUndefined();
});

test('a notice period is never rounded', () => {
  const periods = [90, 60, 1440, 3000, 10_080].map((minutes) => noticePeriod(minutes, 'en'));
  expect(periods).toEqual(['90 minutes', '1 hour', '24 hours', '50 hours', '7 days']);
});
