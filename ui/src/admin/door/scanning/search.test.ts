import { expect, test } from 'vitest';
import { searchIn } from './search';

const tickets = [
  { name: 'Işıl Müller', number: 'K7TM-4QXP-H3D', label: 'Stalls B-2' },
  { name: 'Søren O’Neill', buyer: 'Ada Byron', number: 'C2DF-9WXY-K4M', label: 'Stalls B-20' },
  { number: 'C2DF-3HJK-M5N', label: 'Floor' },
];

test.each([
  ['muller isil', [0]],
  ['MUELLER', [0]],
  ['soren oneill', [1]],
  ['byron', [1]],
  ['k7tm 4qxp', [0]],
  ['c2df', [1, 2]],
  ['b2', [0]],
  ['stalls b 20', [1]],
  [' - ', []],
])('“%s” finds the tickets %j', (query, expected) => {
  expect(searchIn(tickets)(query)).toEqual(expected.map((n) => tickets[n]));
});
