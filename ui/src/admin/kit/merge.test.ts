import { expect, test } from 'vitest';
import { merge } from './merge';

const before = { note: 'Press', uses: 5, events: ['a'] };

test('what only one of two changed is kept from each', () => {
  expect(merge(before, { ...before, note: 'Critics' }, { ...before, events: ['a', 'b'] })).toEqual({ merged: { note: 'Critics', uses: 5, events: ['a', 'b'] }, both: [] });
});

test('what both changed is named, unless they agree', () => {
  expect(merge(before, { ...before, note: 'Critics', uses: 9 }, { ...before, note: 'Papers', uses: 9 })).toEqual({ merged: { note: 'Critics', uses: 9, events: ['a'] }, both: ['note'] });
});
