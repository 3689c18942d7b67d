//! Axes have round values, and labels that fit.
import { expect, test } from 'vitest';
import { gridLines, labelled } from './axes';

test.each([[0, [0, 1]], [3, [0, 1, 2, 3]], [5, [0, 2, 4, 6]], [200, [0, 50, 100, 150, 200]], [227, [0, 100, 200, 300]]])('the grid covers %i in whole, round steps', (max, lines) => {
  expect(gridLines(max)).toEqual(lines);
});

test('the last day always has a label, and the others as far as there is room', () => {
  expect(labelled(7, 10)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  expect(labelled(30, 6)).toEqual([1, 8, 15, 22, 29]);
  expect(labelled(365, 3)).toEqual([112, 238, 364]);
  expect(labelled(30, 0)).toEqual([29]);
});

test('the day of an opening has a label', () => expect(labelled(30, 6, 10)).toEqual([3, 10, 17, 24]));

test('grid lines reach below zero for negative values', () => expect(gridLines(250, -120)).toEqual([-200, -100, 0, 100, 200, 300]));
