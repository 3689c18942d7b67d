//! What is drawn while somebody types is what the server makes of it: these seats are those of its answer.
import { expect, test } from 'vitest';
import { hallOf, rowLabel } from './hall';

const hall = hallOf({
  name: 'Hall',
  sections: [
    { name: 'Stalls', rows: 3, seats: [8, 9, 10], aisles: [4], curve_degrees: 40, numbering: 'odd_even', categories: [{ category: 'Best', to: 'A' }, { category: 'Good' }], special: [{ row: 'B', seats: ['9'], attributes: ['wheelchair'] }] },
    { name: 'Circle', rows: 2, seats: 6, row_labels: 'numbers', first_row: 4, numbering: 'centre_out', first_number: 11, categories: [{ category: 'Good' }] },
  ],
  areas: [{ name: 'Floor', capacity: 300 }, { name: 'Pit', capacity: 40, category: 'Good' }],
});

test('seats stand and are called as the server has them', () => {
  const of = (label: string) => hall?.places.find((place) => place.label === label);
  for (const [label, x, y, category] of [['Stalls A-1', 79.65, 60, 0], ['Stalls A-8', 188.5, 70.89, 0], ['Stalls B-9', 178.52, 101.59, 1], ['Stalls C-10', 188.5, 131.06, 1], ['Circle 4-15', 113.52, 191.9, 1], ['Circle 5-16', 213.52, 221.9, 1]] as const) {
    expect([label, of(label)?.category, Math.abs((of(label)?.x ?? 0) - x) < 0.011, Math.abs((of(label)?.y ?? 0) - y) < 0.011]).toEqual([label, category, true, true]);
  }
  expect(hall?.places.length).toBe(39);
  expect(hall?.places.filter(({ attributes }) => attributes?.includes('wheelchair')).map(({ label }) => label)).toEqual(['Stalls B-9']);
  expect(hall?.rows.map(({ len }) => len)).toEqual([4, 4, 4, 5, 4, 6, 6, 6]);
  expect(hall?.categories.map(({ name, color }) => [name, color])).toEqual([['Best', '#0072b2'], ['Good', '#e69f00'], ['Floor', '#009e73']]);
  expect(hall?.areas.map(({ shape }) => Math.round((shape as unknown as { position: { y: number } }).position.y))).toEqual([282, 402]);
  expect(Math.round(hall?.focal_point.x ?? 0)).toBe(164);
});

test('rows have no I and no O, and go on after Z', () => expect([8, 9, 14, 24, 25].map((n) => rowLabel('letters', n))).toEqual(['H', 'J', 'P', 'Z', 'AA']));
test('more seats than a plan may have are not drawn', () => expect(hallOf({ name: 'x', sections: [{ name: 'a', rows: 500, seats: 500, categories: [{ category: 'A' }] }] })).toBeUndefined());
