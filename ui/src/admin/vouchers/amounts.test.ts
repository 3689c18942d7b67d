import { expect, test } from 'vitest';
import { basisPoints, minor, typed, typedSum, whole } from './amounts';

test.each([
  ['12', 1_200], ['12,5', 1_250], ['12.50', 1_250], ['€ 12,50', 1_250], ['12.50 €', 1_250], ['0,05', 5], ['.5', 50],
  ['1.000', undefined], ['1,000', 100_000], ['1.234,56', 123_456], ['1,234.56', 123_456], ['1 234,56', 123_456], ["1'234.50", 123_450], ['1,000,000', 100_000_000],
  ['', undefined], ['abc', undefined], ['-5', undefined], ['12,345.678', undefined], ['1.2345', undefined],
])('%s is a sum in euros', (text, amount) => expect(minor(text, 'EUR')).toBe(amount));

test('currencies have as many digits as the server gives them', () => {
  expect([minor('500', 'JPY'), minor('500,5', 'JPY'), minor('1,250', 'KWD')]).toEqual([500, undefined, 1_250]);
});

test('a percentage has up to two digits behind its point', () => {
  expect(['20', '12,5 %', '33.33', '33,3333'].map(basisPoints)).toEqual([2_000, 1_250, 3_333, undefined]);
});

test('numbers are whole, from 1 to their most; none is no limit', () => {
  expect(['', ' 7 ', '0', '1.5', '101', 'x'].map((text) => whole(text, 100))).toEqual([null, 7, undefined, undefined, undefined, undefined]);
});

test('what was typed is shown as it is typed', () => {
  expect([typed(1_250, 2, ','), typed(2_000, 2, '.'), typedSum({ amount: 1_250, currency: 'EUR' }, ','), typedSum({ amount: 500, currency: 'JPY' }, '.')]).toEqual(['12,5', '20', '12,50', '500']);
});
