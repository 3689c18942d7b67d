//! What is wished for arrives as it was filled in, and comes back into the form as it was sent.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { empty, formOf, limits, wishesOf } from './wishes';

const STARTS = '2027-01-16T18:30:00Z';

test('wishes go to the cluster and back', () => {
  const form = { quantity: 3, price: 4_800, sections: ['Circle'], together: true, accessible: 1, ends: 24 };
  const wishes = wishesOf(form, STARTS);
  expect(wishes).toEqual({ quantity: 3, sections: ['Circle'], together: true, accessible: 1, highest_price: 4_800, until: '2027-01-15T18:30:00.000Z' });
  expect(formOf(wishes, STARTS)).toEqual(form);
  expect(wishesOf(empty(), STARTS)).toEqual({ quantity: 2, sections: [], together: true, accessible: 0, highest_price: null, until: null });
});

test('one ticket has no neighbour, and no more wheelchair spaces than tickets are wanted', () => {
  expect(wishesOf({ ...empty(), quantity: 1, accessible: 2 }, STARTS)).toMatchObject({ together: false, accessible: 1 });
});

test('a price limit leaves something out, and something in', () => {
  const tier = (id: string, amount: number) => ({ tier: id, ticket_types: [{ total: { amount, currency: 'GBP' }, further: { amount, currency: 'GBP' } }] });
  const showtime = { price_tiers: ['a', 'b', 'c', 'd'].map((id) => ({ id, name: id })), prices: [tier('a', 6_800), tier('b', 4_800), tier('c', 3_200), tier('d', 4_800)] } as unknown as Schemas['Showtime'];
  expect(limits(showtime)).toEqual([{ amount: 3_200, currency: 'GBP' }, { amount: 4_800, currency: 'GBP' }]);
});
