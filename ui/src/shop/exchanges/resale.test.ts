import { expect, test } from 'vitest';
import { returnedSeat } from './resale';

const returned = { step: 'returned', ticket: 'tkt_1' };
const moved = (from: string, ticket = 'tkt_1') => ({ step: 'reseated', ticket, from });
const ticket = { id: 'tkt_1', label: 'A3' };

test('a return that has passed on twice names the seat that was returned', () => {
  expect(returnedSeat([moved('B1'), returned, moved('A1'), moved('A2')], ticket)).toBe('A1');
});

test('other moves are no news to the seller', () => {
  expect(returnedSeat([moved('A1')], ticket)).toBeUndefined();
  expect(returnedSeat([returned, moved('A1'), returned], ticket)).toBeUndefined();
  expect(returnedSeat([returned, moved('A1', 'tkt_2')], ticket)).toBeUndefined();
  expect(returnedSeat([returned, moved('A3'), moved('A1')], ticket)).toBeUndefined();
});
