import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { MemberPrices } from '$domain/memberships/prices';
import { atSteps, type Tickets } from './steps';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const step = (amount: number, left?: number) => ({
  price: euros(amount),
  total: euros(amount),
  further: euros(amount),
  left,
});
const STEPS = [step(20, 3), step(30, 2), step(40)];
const line = (quantity: number, steps = STEPS, tier = 'a', price = steps[0]?.price.amount ?? 40): Tickets => ({
  tier: { id: tier },
  type: { id: undefined, name: '', description: '', ...step(price), steps },
  quantity,
});
const prices = (lines: Tickets[]) => lines.map(({ quantity, type }) => `${quantity}×${type.further.amount}`).join(' ');
const holding = (...amounts: number[]) =>
  ({
    places: amounts.map((amount, id) => ({ id, tier: 'a', price: euros(amount), fees: euros(0) })),
  }) as unknown as Schemas['Hold'];

test('lines of one tier share its steps, and other tiers have their own', () => {
  expect(prices(atSteps([line(2), line(1, STEPS, 'b'), line(5)]))).toBe('2×20 1×20 1×20 2×30 2×40');
});

test('held tickets keep their prices, also once the steps are gone', () => {
  expect(prices(atSteps([line(4, [step(30, 1), step(40)])], holding(30, 20)))).toBe('1×20 2×30 1×40');
  expect(prices(atSteps([line(2, [])], holding(20)))).toBe('1×20 1×40');
});

test('a member’s discount comes off each ticket’s own step', () => {
  const showtime = {
    price_tiers: [],
    prices: [{ tier: 'a', ticket_types: [step(20)] }],
  } as unknown as Schemas['Showtime'];
  const half = {
    discount: { basis_points: 5_000 },
    tickets_left: 1,
    ticket_types: [],
  } as unknown as Schemas['MemberEntitlement'];
  expect(prices(new MemberPrices(showtime, [half]).charged(atSteps([line(4)])))).toBe('1×20 1×20 1×20 1×15');
});
