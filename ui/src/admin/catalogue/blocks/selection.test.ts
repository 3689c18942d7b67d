import { expect, test } from 'vitest';
import { blockedAmong, releaseMinutes, seatsAt, seatsBetween, toggled } from './selection';

const plan = { x: Float32Array.of(0, 10, 20, 0), y: Float32Array.of(0, 0, 0, 10), pitch: 10 };

test('a drag in any direction selects what it covers, and a click the nearest seat', () => {
  expect(seatsBetween(plan, { x: 12, y: 4 }, { x: -2, y: -2 })).toEqual([0, 1]);
  expect([seatsAt(plan, { x: 6, y: 0 }), seatsAt(plan, { x: 40, y: 0 })]).toEqual([[1], []]);
});

test('selecting the same seats again removes them', () => {
  expect([...toggled(new Set([1]), [1, 2, 3], 2)]).toEqual([1, 2]);
  expect([...toggled(new Set([1, 2, 3]), [1, 2], 9)]).toEqual([3]);
});

test('seats are released with the reason of their block', () => {
  const block = (reason: string, ...ids: string[]) => ({ reason, places: ids.map((id) => ({ id, label: id })) });
  expect(blockedAmong([block('Press', 'a', 'b'), block('Camera', 'c')], ['b', 'd'])).toEqual([
    { reason: 'Press', places: ['b'], areas: [] },
  ]);
});

test('an empty release time removes only one that was shown', () => {
  expect([releaseMinutes(1.5, null), releaseMinutes(0, 120)]).toEqual([90, 0]);
  expect([releaseMinutes(null, 120), releaseMinutes(null, null)]).toEqual([null, undefined]);
});
