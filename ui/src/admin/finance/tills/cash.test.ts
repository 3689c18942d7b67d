import { expect, test } from 'vitest';
import { cashOf, countedOf, denominations, emptyCount, isBlank, roundingSteps, splitCount } from './cash';

test('notes and coins are in minor units', () => {
  expect(denominations('GBP').slice(-5)).toEqual([20, 10, 5, 2, 1]);
  expect(denominations('JPY')[0]).toBe(10_000);
  expect(denominations('KES')).toEqual([]);
});

test('a count leaves out empty rows and adds up', () => {
  const counted = countedOf({ pieces: { 5000: '2', 2000: '', 1000: '0', 20: ' 3 ' }, other: '1,25' }, 'EUR');
  expect(counted).toEqual([{ value: 5000, count: 2 }, { value: 20, count: 3 }, { value: 125, count: 1 }]);
  expect(cashOf(counted ?? [])).toBe(10_185);
});

test('other cash that equals a note is not listed twice', () => {
  expect(countedOf({ pieces: { 500: '1' }, other: '5' }, 'EUR')).toEqual([{ value: 500, count: 2 }]);
});

test('a currency without a list is counted as one total', () => {
  expect(countedOf({ pieces: { 500: '1' }, other: '1,200.50' }, 'KES')).toEqual([{ value: 120_050, count: 1 }]);
});

test.each(['-1', '1.5', '1e3', 'two', '123456'])('%s is not a number of coins', (text) => {
  expect(countedOf({ pieces: { 100: text }, other: '' }, 'EUR')).toBeUndefined();
});

test('an empty drawer has to be counted as zero', () => {
  expect([isBlank(emptyCount()), isBlank({ pieces: {}, other: '0' })]).toEqual([true, false]);
});

test('an unusual rounding step stays on offer', () => expect(roundingSteps(500, 5)).toEqual([1, 5, 10, 50, 100, 500]));

test('cash that was entered as a total is not shown as one note', () => {
  const counted = [{ value: 5_000, count: 1 }, { value: 46_250, count: 1 }];
  expect(splitCount(counted, 'EUR')).toEqual({ pieces: [{ value: 5_000, count: 1 }], other: 46_250 });
});
