import { expect, test } from 'vitest';
import { groupByRefundRule, noticePeriod, pastDeadline } from './refund-rules';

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

test('a showtime that starts too soon for a refund may still be in time for an exchange', () => {
  const [refunds, exchanges] = [{ until_minutes_before_start: 1440 }, { until_minutes_before_start: 0 }];
  const tonight = { event: { title: 'Moon', refunds, exchanges }, showtime: { starts_at: '2027-03-01T19:00:00Z' } };
  const later = { ...tonight, showtime: { starts_at: '2027-03-08T19:00:00Z' } };
  const sold = [tonight, later, { ...tonight, event: { title: 'Brass' } }];
  expect(pastDeadline(sold, 'refunds', Date.parse('2027-02-28T18:59:59Z'))).toEqual([]);
  expect(pastDeadline(sold, 'refunds', Date.parse('2027-02-28T19:00:00Z'))).toEqual([tonight]);
  expect(pastDeadline(sold, 'exchanges', Date.parse('2027-03-01T18:00:00Z'))).toEqual([]);
  expect(pastDeadline(sold, 'exchanges', Date.parse('2027-03-01T19:00:00Z'))).toEqual([tonight]);
});
