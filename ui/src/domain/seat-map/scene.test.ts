//! Every seat can be seen: boxes stand beside the circle, and the stage in front of all.
import { expect, test } from 'vitest';
import { moveAside, stageOf } from './scene';

const PITCH = 10;
const places = (all: [number, number][]) => ({ x: Float32Array.from(all, (p) => p[0]), y: Float32Array.from(all, (p) => p[1]) });
/** A circle of 5 rows with 21 seats each, and a box of 4 on each of its ends. */
const circle = Array.from({ length: 105 }, (_, i): [number, number] => [(i % 21) * PITCH, Math.floor(i / 21) * PITCH]);
const box = (x: number) => Array.from({ length: 4 }, (_, i): [number, number] => [x, -20 + i * PITCH]);
const seats = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

test('a box that covers the circle stands beside it, and no other seat has moved', () => {
  const house = places([...circle, ...box(12), ...box(188)]);
  moveAside(house, [seats(0, 105), seats(105, 109), seats(109, 113)], PITCH, 100);
  expect([...house.x.slice(105)]).toEqual([-20, -20, -20, -20, 220, 220, 220, 220]);
  expect([...house.x.slice(0, 105)]).toEqual(circle.map((p) => p[0]));
  const before = [...house.x];
  moveAside(house, [seats(0, 105), seats(105, 109), seats(109, 113)], PITCH, 100);
  expect([...house.x]).toEqual(before);
});

test('the stage is in front of the seats; where they are on all sides of it, there is none', () => {
  const stage = stageOf(places(circle), [100, -30], PITCH);
  expect(Math.max(...(stage?.points ?? []).map((p) => p[1]))).toBeLessThan(-2 * PITCH);
  expect(stageOf(places(circle), [100, 20], PITCH)).toBeUndefined();
  expect(stageOf(places([]), [0, 0], PITCH)).toBeUndefined();
});
