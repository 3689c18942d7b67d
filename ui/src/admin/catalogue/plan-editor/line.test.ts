//! Rows are read as lines and laid out along them again: where nothing was changed, every seat stays where it was.
import { describe, expect, test } from 'vitest';
import { aislesOf, bendAll, distance, gapsOf, inOrder, layLine, readLine, sumOf, turn } from './line';
import type { Point } from './plan';

const near = (a: readonly Point[], b: readonly Point[]) => a.forEach((point, i) => expect(distance(point, b[i] as Point)).toBeLessThan(0.001));

describe.each([0, 30, 90, 179, -120, -90])('a row at %s degrees', (angle) => {
  test.each([0, 12, 60, 170, 240, -45, -200])('that bends by %s', (bend) => {
    const gaps = gapsOf(14, 20, [4, 10], 30);
    const points = layLine({ x: 300, y: -40, angle, bend, gaps });
    const line = readLine(points);
    expect(line.bend).toBeCloseTo(bend, 3);
    expect(line.angle).toBeCloseTo(angle, 3);
    expect(sumOf(line.gaps)).toBeCloseTo(sumOf(gaps), 3);
    near(layLine(line), points);
    expect(aislesOf(line).aisles).toEqual([4, 10]);
  });
});
test('one seat, two seats and none are lines too', () => {
  expect(layLine(readLine([{ x: 3, y: 4 }]))).toEqual([{ x: 3, y: 4 }]);
  near(layLine(readLine([{ x: 3, y: 4 }, { x: 3, y: 44 }])), [{ x: 3, y: 4 }, { x: 3, y: 44 }]);
  expect(readLine([]).gaps).toEqual([]);
});
test('the ends of a bent row come nearer to the stage, which is at the top', () => {
  const [left, middle, right] = layLine({ x: 0, y: 100, angle: 0, bend: 90, gaps: [50, 50] }) as [Point, Point, Point];
  expect(middle).toEqual({ x: 0, y: 100 });
  expect(left.y).toBeLessThan(100);
  expect(right.y).toBeCloseTo(left.y);
  expect(left.x).toBeLessThan(right.x);
});
test('rows that bend as one stay as far apart as they were, all along', () => {
  const rows = [0, 30, 60].map((y) => layLine({ x: 0, y: 100 + y, angle: 0, bend: 0, gaps: gapsOf(21, 20, [], 0) }));
  const bent = bendAll(rows, 60, { x: 0, y: 0 });
  const centre = { x: 0, y: 100 - 400 / (Math.PI / 3) };
  bent.forEach((row, i) => row.forEach((seat) => expect(distance(seat, centre)).toBeCloseTo(400 / (Math.PI / 3) + i * 30, 6)));
  near(bendAll(bent, 0, { x: 0, y: 0 }).flat(), rows.flat());
});
test('seats stand in the order in which one passes them, from the left', () => {
  const at = (...xs: number[]) => xs.map((x) => ({ x, y: 50 }));
  expect(inOrder(at(10, 20, 30))).toEqual([0, 1, 2]);
  expect(inOrder(at(30, 20, 10))).toEqual([2, 1, 0]);
  expect(inOrder(at(10, 100, 20, 30))).toEqual([0, 2, 3, 1]);
  // Along a side wall from the front; around a table as listed.
  expect(inOrder([{ x: 5, y: 90 }, { x: 5, y: 60 }, { x: 5, y: 30 }])).toEqual([2, 1, 0]);
  const around = layLine({ x: 0, y: 0, angle: 0, bend: 300, gaps: gapsOf(8, 20, [], 0) });
  expect(inOrder(around)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  expect(inOrder([])).toEqual([]);
});
test('turning by a quarter goes clockwise', () => {
  const { x, y } = turn({ x: 10, y: 0 }, { x: 0, y: 0 }, 90);
  expect([x, y].map(Math.round)).toEqual([0, 10]);
});
