//! A description becomes the numbers that the server takes.
import { expect, test } from 'vitest';
import { addCategory, HALL, HALLS, planOf, seatsIn, section } from './draft';

test('lists are read as people write them', () => {
  const stalls = section(' Stalls ', { rows: 2, seats: '20', aisles: '10 and 5, 10', wheelchairs: 'a1, A 2; B-7', categories: [{ category: 'Best', to: 1 }, { category: 'Good', to: 0 }] });
  const { sections, areas } = planOf({ name: 'Hall', sections: [stalls, { ...stalls, seats: '18, 20' }], areas: [{ name: 'Pit', capacity: 40, category: '' }] });
  expect(sections?.[0]).toMatchObject({ name: 'Stalls', seats: 20, aisles: [5, 10], categories: [{ category: 'Best', to: 'A' }, { category: 'Good' }] });
  expect(sections?.[0]?.special).toEqual([{ row: 'A', seats: ['1', '2'], attributes: ['wheelchair'] }, { row: 'B', seats: ['7'], attributes: ['wheelchair'] }]);
  expect([sections?.[1]?.seats, areas]).toEqual([[18, 20], [{ name: 'Pit', capacity: 40 }]]);
  expect([seatsIn(''), seatsIn('12-5'), seatsIn('nonsense')]).toEqual([[], [{ row: '12', seats: ['5'] }], [{ row: 'nonsense', seats: [''] }]]);
});

test('a category for the rows behind takes half of the last one’s, and keeps its rows when these are called otherwise', () => {
  const of = section('Stalls', { rows: 9 });
  addCategory(of);
  addCategory(of);
  expect(of.categories.map(({ to }) => to)).toEqual([4, 6, 0]);
  const tos = () => planOf({ name: '', sections: [of], areas: [] }).sections?.[0]?.categories.map(({ to }) => to);
  expect(tos()).toEqual(['D', 'F', undefined]);
  Object.assign(of, { labels: 'numbers', first_row: 3, rows: 5 });
  expect(tos()).toEqual(['6', '7', undefined]);
});


test('no hall to begin with numbers its seats odd and even', () => {
  expect(HALLS.flatMap((hall) => HALL[hall]().sections).map(({ numbering }) => numbering)).not.toContain('odd_even');
});
