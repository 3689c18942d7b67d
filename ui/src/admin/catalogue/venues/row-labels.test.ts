import { expect, test } from 'vitest';
import { rowLabel } from './row-labels';

test('rows have no I and no O, and go on after Z', () =>
  expect([8, 9, 14, 24, 25].map((n) => rowLabel('letters', n))).toEqual(['H', 'J', 'P', 'Z', 'AA']));
