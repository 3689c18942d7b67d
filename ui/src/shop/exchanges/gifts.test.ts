import { expect, test } from 'vitest';
import { sharesOf } from './gifts';

function paid(balances: number[], difference: number): [number[], number] {
  const gifts = balances.map((amount, n) => ({ code: `CODE${n}`, balance: { amount, currency: 'EUR' } }));
  const { shares, due } = sharesOf(gifts, difference);
  return [shares.map(({ amount }) => amount), due];
}

test('vouchers pay in turn until the difference is covered', () => {
  expect(paid([500, 2_000, 300], 1_600)).toEqual([[500, 1_100], 0]);
  expect(paid([500], 1_600)).toEqual([[500], 1_100]);
  expect(paid([500], -400)).toEqual([[], 0]);
});

test('no more vouchers pay than the server takes', () => {
  expect(paid([1, 1, 1, 1, 1, 1], 10)).toEqual([[1, 1, 1, 1, 1], 5]);
});
