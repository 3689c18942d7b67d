import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { currentItems } from './items';

const order = (items: object[], exchanged: boolean[]) =>
  ({ items, tickets: exchanged.map((is) => ({ exchanged: is })) }) as Schemas['Order'];
const item = (hold: string, seats: string[], standing = 0) => ({
  hold,
  places: seats.map((id) => ({ id })),
  areas: standing ? [{ area: 'pit', quantity: standing }] : [],
});

test('an unpaid order has its items although it has no tickets', () => {
  expect(currentItems(order([item('first', ['A1'])], []))).toEqual([item('first', ['A1'])]);
});

test('a partial exchange leaves the other seats and standing places', () => {
  const items = [item('first', ['A1', 'A2'], 2), item('second', ['B1'], 1)];
  const current = currentItems(order(items, [true, false, false, true, false, false]));
  expect(current).toEqual([item('first', ['A2'], 1), items[1]]);
});

test('a seat that was exchanged and later taken again is listed once', () => {
  const items = [item('first', ['A1']), item('second', ['B1']), item('third', ['A1'])];
  expect(currentItems(order(items, [true, true, false]))).toEqual([items[2]]);
});
