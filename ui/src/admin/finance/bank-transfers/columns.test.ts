import { expect, test } from 'vitest';
import { isComplete, withRole } from './columns';

test('a mapping needs a date and an amount', () => {
  expect(isComplete(['date', 'amount'])).toBe(true);
  expect(isComplete(['value_date', 'debit', 'credit'])).toBe(true);
  expect(isComplete(['date', 'debit'])).toBe(false);
  expect(isComplete(['unused', 'amount'])).toBe(false);
});

test('a role moves to the chosen column, but the text can be in several', () => {
  expect(withRole(['amount', 'text', 'unused'], 2, 'amount')).toEqual(['unused', 'text', 'amount']);
  expect(withRole(['amount', 'text', 'unused'], 2, 'text')).toEqual(['amount', 'text', 'text']);
});
