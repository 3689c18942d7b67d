import { expect, test } from 'vitest';
import { amountOf, readAmount } from './amount';

test.each([
  ['12.500', 'EUR', 'en', 'decimals'],
  ['12.505', 'EUR', 'en', 'decimals'],
  ['1.000 €', 'EUR', 'en', 'decimals'],
  ['1.000', 'JPY', 'en', 'decimals'],
  ['12,500', 'EUR', 'de', 'decimals'],
  ['12,500', 'TRY', 'tr', 'decimals'],
  ['12,500', 'EUR', 'en', 1_250_000],
  ['12.500', 'EUR', 'de', 1_250_000],
  ['1.000,50', 'EUR', 'en', 100_050],
  ['12.50', 'EUR', 'de', 1_250],
  ['7,50', 'EUR', 'en', 750],
  ['1.250', 'KWD', 'en', 1_250],
  ['10000000', 'EUR', 'en', 1_000_000_000],
  ['99999999', 'EUR', 'en', 'too_large'],
  ['seven', 'EUR', 'en', 'wrong'],
])('a customer’s “%s” in %s on a page in %s is %s', (text, currency, language, expected) => {
  expect(readAmount(text, currency, language)).toBe(expected);
});

test('staff fields refuse three decimals too', () => {
  expect([amountOf('12.500', 'EUR'), amountOf('12,500', 'EUR')]).toEqual([undefined, 1_250_000]);
});
