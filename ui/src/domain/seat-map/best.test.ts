//! What is proposed is the best that there is: together and near the stage, and nobody is left a single seat.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { areTogether, bestSeats } from './best';
import cases from './best-cases.json';
import { FREE, HELD, House, SOLD } from './house';
import { tiersOf } from './tiers';

const [ROWS, SEATS] = [4, 8];
const price = { amount: 1_000, currency: 'EUR' };
const showtime = {
  price_tiers: ['A', 'B'].map((id) => ({ id, name: id, categories: [id] })),
  prices: ['A', 'B'].map((tier) => ({ tier, from: price, to: price, ticket_types: [{ price, total: price, further: price }] })),
} as unknown as Schemas['Showtime'];
/** The last row has a wheelchair place with a companion's seat beside it, and a restricted view in its middle; the last two rows have another price. */
const geometry = {
  name: 'House', size: { x: 80, y: 80 }, focal_point: { x: 35, y: -10 }, areas: [],
  categories: [{ name: 'A', color: '#000000' }, { name: 'B', color: '#000000' }],
  sections: [{ id: 's', name: 'Stalls' }],
  rows: Array.from({ length: ROWS }, (_, row) => ({ section: 0, label: String(row + 1), first: row * SEATS, len: SEATS })),
  places: Array.from({ length: ROWS * SEATS }, (_, i) => ({ id: String(i), label: String(i), number: String(i % SEATS), row: Math.floor(i / SEATS), x: (i % SEATS) * 10, y: Math.floor(i / SEATS) * 10, category: i < 16 ? 0 : 1, attributes: i === 24 ? ['wheelchair'] : i === 25 ? ['companion'] : i === 27 || i === 28 ? ['restricted_view'] : [] })),
  runs: Array.from({ length: ROWS }, (_, row) => [row * SEATS, SEATS]),
} as unknown as Schemas['Geometry'];
const house = (...taken: number[]): House => {
  const of = new House(geometry, tiersOf(showtime), showtime);
  of.states.fill(FREE);
  for (const seat of taken) of.states[seat] = SOLD;
  return of;
};
const any = { quantity: 2, chairs: 0, tiers: new Set<number>() };

test('the middle of the front row comes first, then what is as good', () => {
  expect(bestSeats(house(), any, 0)).toEqual([3, 4]);
  const chosen = new Set([0, 0.25, 0.5, 0.75, 0.99].map((spread) => bestSeats(house(), any, spread).join()));
  expect([...chosen].every((seats) => areTogether(house(), seats.split(',').map(Number)))).toBe(true);
});

test('the best seats are always the same while nobody else is buying, and never spread to the ends of rows', () => {
  expect(new Set(Array.from({ length: 20 }, () => bestSeats(house(), any).join()))).toEqual(new Set(['3,4']));
  // From far away, all of the front row is nearly as good as its middle.
  const distant = Object.assign(house(), { focal: [35, -500] });
  distant.states[31] = HELD;
  const firsts = Array.from({ length: 20 }, (_, n) => bestSeats(distant, any, n / 20)[0]);
  expect(new Set(firsts)).toEqual(new Set([2, 3, 4]));
});

test.each(cases)('$name', ({ quantity, wheelchairs = 0, tier, sold, seats }) => {
  expect(bestSeats(house(...sold), { quantity, chairs: wheelchairs, tiers: new Set(tier === undefined ? [] : [tier]) }, 0)).toEqual(seats);
});

test('wheelchair places are proposed to those who ask for one, with the seat beside it', () => {
  expect(bestSeats(house(), { ...any, chairs: 1 }, 0)).toEqual([24, 25]);
  expect(bestSeats(house(24), { ...any, chairs: 1 }, 0)).toEqual([]);
  const others = Array.from({ length: 24 }, (_, i) => i);
  expect(bestSeats(house(...others, 26, 27, 28, 29, 30, 31), any, 0)).toEqual([]);
});

test('a party that fits nowhere is in as few parts as can be', () => {
  const left = [2, 3, 10, 11, 31];
  const of = house(...Array.from({ length: ROWS * SEATS }, (_, i) => i).filter((i) => !left.includes(i)));
  const four = bestSeats(of, { ...any, quantity: 4 }, 0);
  expect(four).toEqual([2, 3, 10, 11]);
  expect(areTogether(of, four)).toBe(false);
  expect(bestSeats(of, { ...any, quantity: 6 }, 0)).toEqual([]);
});
