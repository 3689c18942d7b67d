import { expect, test } from 'vitest';
import { comparable, curveOf, pointsOf } from './pace';

const report = (...days: [string, number, number?][]) => [{ currency: 'EUR', rows: days.map(([key, tickets, returned = 0]) => ({ key, figures: { tickets, returned, takings: 0 } })) }];
const TODAY = '2027-03-10';

test('dates are lined up by the days before their own show', () => {
  const mine = curveOf(report(['2027-03-05', 4], ['2027-03-10', 3, 1]), '2027-03-15', TODAY);
  const past = curveOf(report(['2027-02-20', 10], ['2027-03-01', 20], ['2027-03-03', 0, 2]), '2027-03-01', TODAY);
  const later = curveOf(report(['2027-03-09', 2]), '2027-03-18', TODAY);
  const points = pointsOf(mine, [past, later]);
  const at = (before: number) => points.find((point) => point.before === before);
  expect(at(8)).toEqual({ before: 8, mine: 4, others: [10, 2], average: 6 });
  // The later date has not got this far yet, so it does not lower the average.
  expect(at(5)).toEqual({ before: 5, mine: 6, others: [10, undefined], average: 10 });
  expect(points.at(-1)).toEqual({ before: 0, mine: undefined, others: [28, undefined], average: 28 });
});

test('the chart stays short for a show that is years away', () => {
  const points = pointsOf(curveOf(report(['2020-01-01', 1]), '2099-01-01', TODAY), [curveOf([], '2027-01-01', TODAY)]);
  expect([points.length, points[0]?.mine]).toEqual([181, 1]);
});

test('a date without sales still has a week', () => expect(pointsOf(curveOf([], '2027-03-15', TODAY), [])).toHaveLength(8));

test('the nearest earlier dates are compared first, and cancelled ones never', () => {
  const dates = Array.from({ length: 20 }, (_, i) => ({ id: String(i), event: 'e', starts_at: `2027-03-${10 + i}T19:00:00Z`, state: i === 1 ? 'cancelled' : 'on_sale' }));
  expect(comparable(dates[3]!, dates).map(({ id }) => id)).toEqual(['2', '0', '4', '5', '6', '7', '8', '9']);
});
