import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { lacking, ownedAt, rowsOf, stepped, stillAvailable } from './extra-choices';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const offer = (id: string, more: Partial<Schemas['OfferedExtra']> = {}): Schemas['OfferedExtra'] => ({
  id,
  name: id,
  description: '',
  price: euros(500),
  variants: [],
  one_per_ticket: false,
  whole_event: false,
  on_sale: true,
  closes_at: '2099-01-01T00:00:00Z',
  ...more,
});
const wine = offer('wine', { left: 3, variants: [{ name: 'red' }, { name: 'white', price: euros(700) }] });
const red = (quantity: number) => ({ id: 'wine', variant: 'red', quantity });
const white = (quantity: number) => ({ id: 'wine', variant: 'white', quantity });
const line = (extra: string, variant: string | null, quantity: number) =>
  ({ extra, variant, quantity, name: extra, price: euros(500) }) as Schemas['OrderLine'];

test('a step adds, changes or removes one variant', () => {
  expect(stepped([], red(0), 1)).toEqual([red(1)]);
  expect(stepped([red(1), white(1)], red(0), 1)).toEqual([red(2), white(1)]);
  expect(stepped([red(1), white(1)], red(0), -1)).toEqual([white(1)]);
  expect(stepped([], red(0), -1)).toEqual([]);
});

test('variants have their own prices and share the stock', () => {
  const [row] = rowsOf([wine], { chosen: [red(1), white(1)], tickets: 1 });
  expect(row?.choices.map(({ price, quantity }) => [price.amount, quantity])).toEqual([
    [500, 1],
    [700, 1],
  ]);
  expect(row?.few).toBe(1);
  expect(rowsOf([wine], { chosen: [red(2), white(1)], tickets: 1 })[0]?.limit).toBe('all_taken');
});

test('what a hold has is not taken off the stock twice', () => {
  expect(rowsOf([wine], { chosen: [red(3)], held: [line('wine', 'red', 3)], tickets: 1 })).toMatchObject([{ few: 3 }]);
});

test('each limit is named', () => {
  const offers = [offer('a', { on_sale: false }), offer('b', { left: 0 }), offer('c', { one_per_ticket: true })];
  const one = [{ id: 'c', quantity: 1 }];
  const limits = (tickets: number) => rowsOf(offers, { chosen: one, owned: one, tickets }).map(({ limit }) => limit);
  expect(limits(2)).toEqual(['closed', 'sold_out', 'per_ticket']);
  expect(limits(3)).toEqual(['closed', 'sold_out', undefined]);
});

test('a held extra that is no longer offered keeps a row', () => {
  const rows = rowsOf([], { chosen: [], held: [line('map', null, 2)], tickets: 1 });
  expect(rows).toMatchObject([{ name: 'map', limit: 'closed', choices: [{ quantity: 2 }] }]);
});

test('later orders count as owned unless they have ended', () => {
  const lines = [{ ...line('wine', 'red', 3), refunded: 1, showtime: 'here' }];
  const additions = ['pending', 'cancelled'].map((state) => ({ state, lines }) as Schemas['OrderAddition']);
  expect(ownedAt({ state: 'paid', lines, additions }, 'here')).toEqual([red(2), red(2)]);
  expect(ownedAt({ state: 'paid', lines, additions }, 'there')).toEqual([]);
});

test('a choice is cut down to what is left', () => {
  const chosen = [red(2), white(2), { id: 'gone', quantity: 1 }, { id: 'map', quantity: 1 }];
  const available = stillAvailable([wine, offer('map')], chosen, 2);
  expect(available).toEqual([red(2), white(1), { id: 'map', quantity: 1 }]);
  expect(lacking(chosen, available)).toEqual(['wine', 'gone']);
});
