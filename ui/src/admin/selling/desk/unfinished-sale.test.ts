import { expect, test } from 'vitest';
import { wouldJoin } from './unfinished-sale';

const sale = (...dates: string[]) => dates.map((id) => ({ showtime: { id }, buyer: { customer: 'ada' } }));

test.each([
  ['nothing is in the sale', [], 'thu', true, '', false],
  ['the same customer wants another date', ['tue'], 'thu', false, 'customer=ada&seats=usual', true],
  ['a walk-up sale is for another date', ['tue'], 'thu', true, '', true],
  ['a walk-up sale is for the same date', ['tue'], 'tue', true, '', true],
  ['a reservation for another date is collected', ['tue'], 'thu', false, 'collect=hold', true],
  ['a reservation is collected beside another date', ['tue', 'thu'], 'thu', false, 'collect=hold', true],
  ['the clerk returns to the sale', ['tue', 'thu'], 'tue', false, '', false],
  ['another customer replaces the sale', ['tue'], 'thu', false, 'customer=bob', false],
  ['a renewal replaces the sale', ['tue'], 'thu', false, 'right=one', false],
])('%s', (_, dates, showtime, isNewSale, query, asks) => {
  expect(wouldJoin(sale(...dates), { showtime, isNewSale, query: new URLSearchParams(query) })).toBe(asks);
});
