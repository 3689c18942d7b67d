//! Seats that are painted, and the plan that comes of them.
import { expect, test } from 'vitest';
import { type Form, paint, repainted, rowsOf, settled, touched } from './painting';
import { grown, sheetOf, type Tier } from './sheet';

/** Two rows of four seats, 10 apart: a corner of a house. */
const x = new Float32Array([0, 10, 20, 30, 0, 10, 20, 30]);
const house = { count: 8, pitch: 10, x, y: new Float32Array([0, 0, 0, 0, 10, 10, 10, 10]), sections: [{ rows: [{ seats: [0, 1, 2, 3] }, { seats: [4, 5, 6, 7] }] }] } as unknown as Parameters<typeof touched>[0] & Parameters<typeof rowsOf>[0];
const tier = (id: string, amount: number): Tier => ({ id, name: id, categories: [id], price: { amount, currency: 'EUR' } }) as Tier;
const sheet = sheetOf({ price_tiers: [tier('A', 3000), tier('B', 2000)] }, ['A', 'B']);

test('a brush touches what is on its way, and whole rows if asked', () => {
  expect(touched(house, [1, 1], [1, 1])).toEqual([0]);
  expect(touched(house, [0, 0], [31, 1])).toEqual([0, 1, 2, 3]);
  expect(touched(house, [100, 100], [100, 100])).toEqual([]);
  expect(rowsOf(house, [5])).toEqual([4, 5, 6, 7]);
});

test('what is painted back is as it was', () => {
  const [a, b] = sheet.groups as [(typeof sheet.groups)[0], (typeof sheet.groups)[0]];
  const own = (seat: number) => (seat < 4 ? 'A' : 'B');
  const once = paint(new Map(), [0, 1, 4], b, own);
  expect([...once]).toEqual([[0, 'B'], [1, 'B']]);
  expect([...paint(once, [0], a, own)]).toEqual([[1, 'B']]);
});

test('a new price group gives its name to its seats, and one without seats goes', () => {
  const more = grown(sheet, 'Price 3');
  const group = more.groups.at(-1) as (typeof more.groups)[0];
  expect([group.categories, group.name]).toEqual([['Price 3'], 'Price 3']);
  group.name = 'Front row ';
  const { sheet: next, painted } = settled(more, new Map([[0, 'Price 3']]), ['A', 'B'], (category) => (category === 'B' ? 0 : 4));
  expect(next.groups.map((of) => of.categories)).toEqual([['A'], ['Front row']]);
  expect([...painted]).toEqual([[0, 'Front row']]);
});

test('the new plan differs in what was painted alone', () => {
  const seat = (seat_guid: string, category: string) => ({ seat_guid, category, seat_number: '1' });
  const form = { name: 'House', focal_point: { x: 1, y: 2 }, categories: [{ name: 'A', color: '#fff' }, { name: 'B', color: '' }], zones: [{ name: 'Z', rows: [{ row_number: '1', seats: [seat('s1', 'A'), seat('s2', 'B')] }], areas: [{ category: '' }] }] };
  const next = repainted(form as Form, ['s1', 's2'], new Map([[1, 'C']]), 'House 2');
  expect(next).toEqual({ ...form, name: 'House 2', categories: [{ name: 'A', color: '#fff' }, { name: 'C' }], zones: [{ ...form.zones[0], rows: [{ row_number: '1', seats: [seat('s1', 'A'), seat('s2', 'C')] }] }] });
});
