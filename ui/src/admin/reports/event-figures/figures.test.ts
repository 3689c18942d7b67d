import { expect, test } from 'vitest';
import type { Figures } from '$admin/reports/takings/figures';
import { rank } from './campaigns';
import { compare, type Curve, daysOf, soldBy } from './sales-curves';

const curve = (capacity: number, today: number, closes: number, ...sales: [number, number][]) =>
  ({
    capacity,
    today,
    closes,
    points: sales.map(([days_before, tickets]) => ({ days_before, tickets, takings: 0 })),
  }) as Curve;
const OWN = curve(100, 5, -10, [20, 10], [6, 40]);
const LARGER = curve(1000, -200, -30, [30, 100], [5, 200], [-30, 900]);

test('a total holds until the next sale, and is unknown after today', () => {
  expect([21, 20, 7, 5, 4].map((day) => soldBy(OWN, day, 'tickets'))).toEqual([0, 10, 10, 40, undefined]);
  expect(soldBy(curve(0, 0, 0), 0, 'share')).toBe(0);
});

test('a small run can be behind in tickets and ahead in its share', () => {
  expect(compare(OWN, [LARGER], 'tickets')).toMatchObject({ mine: 40, theirs: 200 });
  expect(compare(OWN, [LARGER], 'share')).toMatchObject({ mine: 40, theirs: 20 });
});

test('a finished run is compared at its last performance, with those that have got that far', () => {
  expect(compare(LARGER, [OWN], 'tickets')).toEqual({ mine: 900, theirs: 0, reached: [] });
});

test('the days reach from before the first sale to the furthest stage, and at least a week back', () => {
  const ends = (days: number[]) => [days[0], days.at(-1)];
  expect(ends(daysOf(OWN, [LARGER]))).toEqual([31, -30]);
  expect(ends(daysOf(curve(10, 26_000, 0), [LARGER]))).toEqual([26_007, 25_635]);
});

test('campaigns are ranked by the tickets that were kept, in all currencies', () => {
  const figures = (tickets: number, returned = 0) => ({ tickets, returned }) as Figures;
  const euros = {
    rows: [
      { key: '', figures: figures(9) },
      { key: 'poster', figures: figures(5, 3) },
      { key: 'mail', figures: figures(2) },
    ],
    total: figures(16, 3),
  };
  const pounds = { rows: [{ key: 'mail', figures: figures(1) }], total: figures(1) };
  expect(rank([euros, pounds])).toEqual({
    campaigns: [
      { name: 'mail', tickets: 3 },
      { name: 'poster', tickets: 2 },
    ],
    all: 14,
  });
});
