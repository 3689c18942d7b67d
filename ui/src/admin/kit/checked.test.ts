import { expect, test } from 'vitest';
import { withChecked } from './checked';

test('checked values keep the order of their boxes', () => {
  expect(withChecked([1, 2, 3], [3], 1, true)).toEqual([1, 3]);
  expect(withChecked([1, 2, 3], [1, 3], 1, false)).toEqual([3]);
});

test('a value without a box is dropped', () => {
  expect(withChecked(['a', 'b'], ['gone', 'b'], 'a', true)).toEqual(['a', 'b']);
});
