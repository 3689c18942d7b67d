import { expect, test } from 'vitest';
import { phoneParts } from './phones';

test.each([
  ['020 7946 0018', ['tel:02079460018']],
  ['+44 (0)20 7946-0018', ['tel:+442079460018']],
  ['(030) 12 34 56, evenings 0171/234567', ['tel:030123456', 'tel:0171234567']],
  ['ask for room 12', []],
])('%s is dialled as %j, and shown as typed', (typed, links) => {
  const parts = phoneParts(typed);
  expect(parts.flatMap(({ href }) => href ?? [])).toEqual(links);
  expect(parts.map(({ text }) => text).join('')).toBe(typed);
});
