import { expect, test } from 'vitest';
import { placesIn, ticketsIn } from './places';

const seats = (...labels: string[]) => labels.map((label) => ({ label }));

test('seats are listed by row, and runs are shortened', () => {
  const hold = { places: seats('Stalls G-10', 'Stalls G-9', 'Stalls G-11', 'Stalls H-1', 'Stalls H-3'), areas: [{ label: 'Pit', quantity: 2 }, { label: 'Pit', quantity: 1 }] };
  expect(placesIn([hold])).toBe('Stalls G 9–11 · Stalls H 1, 3 · 3 × Pit');
  expect(placesIn([hold], 1)).toBe('Stalls G 9–11 …');
  expect(ticketsIn(hold)).toBe(8);
});
