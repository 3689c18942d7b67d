import { expect, test } from 'vitest';
import { balanceOf } from './balances';

test.each([
  ['1.234,50 €', 123_450, 'EUR'],
  ['£1,234.50', 123_450, 'GBP'],
  ['1 234,5', 123_450, 'USD'],
  ['1.250 TL', 125_000, 'TRY'],
  ['Fr. 1’200.–', 120_000, 'CHF'],
  ['50,-- Euro', 5_000, 'EUR'],
  ['JPY 5,000', 5_000, 'JPY'],
  ['$25', 2_500, 'USD'],
  ['46.499999999999993', 4_650, 'USD'],
  ['25.0000', 2_500, 'USD'],
  ['-7.1054273576010019E-15', 0, 'USD'],
  ['-0,00', 0, 'USD'],
])('%s is a balance', (text, amount, currency) => {
  expect(balanceOf(text, '', 'USD')).toEqual({ amount, currency });
});

test.each(['', '-5.00', '5.00-', '(5.00)', '10%', 'used', '1.2.3', '1.23457E+12', '99999999999'])(
  '“%s” is no balance',
  (text) => expect(balanceOf(text, '', 'EUR')).toBe('balance'),
);

test('a currency that is unclear or contradicted is not guessed', () => {
  expect(balanceOf('$25', 'cad', 'EUR')).toEqual({ amount: 2_500, currency: 'CAD' });
  expect(balanceOf('$25', '', 'EUR')).toBe('currency');
  expect(balanceOf('25', 'Points', 'EUR')).toBe('currency');
  expect(balanceOf('£25', 'EUR', 'EUR')).toBe('currency');
});
