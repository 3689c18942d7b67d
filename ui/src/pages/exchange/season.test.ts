import { expect, test } from 'vitest';
import { otherDates } from './season';

test('a subscriber still has neither the date being changed nor those that they gave up', () => {
  const evenings = [
    { showtime: 'changed', status: 'upcoming' },
    { showtime: 'kept', status: 'upcoming' },
    { showtime: 'given', status: 'passed_on' },
    { showtime: 'repaid', status: 'refunded' },
  ] as const;
  expect([...otherDates([{ evenings: [...evenings] }], 'changed')]).toEqual(['kept']);
});
