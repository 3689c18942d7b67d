import { expect, test } from 'vitest';
import { cashOf, isOpen, type Part, roundCash, withRest } from './tenders';

const gift: Part = { method: 'gift', amount: 2_000, reference: 'ABCD' };

test('cash is rounded half up to the smallest coin', () => {
  expect([1_001, 1_002, 1_003, 1_005, 1_008].map((amount) => roundCash(amount, 5))).toEqual([1_000, 1_000, 1_005, 1_005, 1_010]);
  expect([roundCash(1_049, 100), roundCash(1_050, 100), roundCash(1_003, 1)]).toEqual([1_000, 1_100, 1_003]);
});

test('the last way pays what is left', () => {
  expect(withRest(4_503, [gift], 'card', '77')).toEqual([gift, { method: 'card', amount: 2_503, reference: '77' }]);
  expect(withRest(2_000, [gift], 'cash')).toEqual([gift]);
});

test('only the cash part is rounded', () => {
  expect(cashOf(withRest(4_502, [gift], 'cash'), 5)).toEqual({ amount: 2_500, rounding: -2 });
  expect(cashOf([gift], 5)).toBeUndefined();
});

test('cash is used once, and free tickets stand alone', () => {
  const cash: Part[] = [{ method: 'cash', amount: 1 }];
  expect([isOpen('cash', cash), isOpen('card', cash), isOpen('free', cash), isOpen('cash', [gift]), isOpen('free', [])]).toEqual([false, true, false, true, true]);
});
