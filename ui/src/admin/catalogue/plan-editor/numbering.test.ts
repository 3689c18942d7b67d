//! Seats and rows are called as halls call them.
import { expect, test } from 'vitest';
import { example, freeLabel, labelsFrom, letter, letterNumber, nextLabel, numbers, SCHEMES } from './numbering';

test('each scheme, in a row of six', () => {
  expect(Object.fromEntries(SCHEMES.map((scheme) => [scheme, example(scheme)]))).toEqual({
    left: '1 2 3 4 5 6', right: '6 5 4 3 2 1', every_other: '1 3 5 7 9 11', every_other_right: '11 9 7 5 3 1', odd_even: '1 3 5 6 4 2', middle: '5 3 1 2 4 6', letters: 'A B C D E F',
  });
});
test('odd rows have one more odd number, and numbering begins where one says', () => {
  expect(numbers('odd_even', 5).join(' ')).toBe('1 3 5 4 2');
  expect(numbers('middle', 5).join(' ')).toBe('5 3 1 2 4');
  expect(numbers('every_other', 3, 2).join(' ')).toBe('2 4 6');
  expect(numbers('right', 3, 101).join(' ')).toBe('103 102 101');
  expect(numbers('middle', 4, 101).join(' ')).toBe('103 101 102 104');
  expect(numbers('left', 0)).toEqual([]);
});
test.each(SCHEMES)('%s gives no number twice', (scheme) => {
  for (let seats = 1; seats < 80; seats++) expect(new Set(numbers(scheme, seats, 7)).size).toBe(seats);
});
test('letters leave out I and O, and go on behind Z', () => {
  expect([1, 8, 9, 13, 14, 24, 25, 26, 48, 49].map(letter)).toEqual(['A', 'H', 'J', 'N', 'P', 'Z', 'AA', 'AB', 'AZ', 'BA']);
  for (let n = 1; n < 2_000; n++) expect(letterNumber(letter(n))).toBe(n);
  expect(['I', 'O', '', '1', 'a'].map(letterNumber)).toEqual([0, 0, 0, 0, 1]);
});
test('the next row', () => {
  expect(['H', 'Z', 'AA', '9', '09', 'Box 2', 'R2b', 'Loge', 'I', ''].map(nextLabel)).toEqual(['J', 'AA', 'AB', '10', '10', 'Box 3', 'R3b', 'Loge 2', 'I 2', 'A']);
  expect(labelsFrom('G', 4)).toEqual(['G', 'H', 'J', 'K']);
  expect(freeLabel('B', new Set(['A', 'B', 'C']))).toBe('D');
});
