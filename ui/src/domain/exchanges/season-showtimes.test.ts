import { expect, test } from 'vitest';
import { feeFor, otherDates } from './season-showtimes';

test('a subscriber still has neither the date being changed nor those that they gave up', () => {
  const evenings = [
    { showtime: 'changed', status: 'upcoming' },
    { showtime: 'kept', status: 'upcoming' },
    { showtime: 'given', status: 'passed_on' },
    { showtime: 'repaid', status: 'refunded' },
  ] as const;
  expect([...otherDates([{ evenings: [...evenings] }], 'changed')]).toEqual(['kept']);
});

test('each season ticket pays its own exchange fee, and single tickets share one', () => {
  const tickets = [{ id: 'a', season_ticket: '1' }, { id: 'b', season_ticket: '2' }, { id: 'c' }, { id: 'd' }];
  expect(feeFor(tickets, () => 300)).toBe(900);
});
