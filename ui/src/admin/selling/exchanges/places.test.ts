import { expect, test } from 'vitest';
import { nextType } from './places';

const offered = [
  { id: 'a', name: 'Adult' },
  { id: 'c', name: 'Child' },
];

test('new seats get the ticket types of the old ones, and then the commonest', () => {
  const old = ['Child', 'Adult', 'Student'];
  expect(nextType(old, [], offered)).toBe('a');
  expect(nextType(old, ['Adult'], offered)).toBe('c');
  expect(nextType(old, ['Adult', 'Child'], offered)).toBe('a');
  expect(nextType(['Child'], ['Child'], offered)).toBe('c');
});
