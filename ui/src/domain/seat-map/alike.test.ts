//! Whoever lost a wheelchair place is not offered a seat without a word.
import { expect, test } from 'vitest';
import { alike, lacking } from './alike';

const [chair, companion, seat] = [{ tier: 'a', attributes: ['wheelchair'] }, { tier: 'a', attributes: ['companion'] }, { tier: 'b' }];

test('as many wheelchair places are asked for as there were', () => {
  expect(alike([chair, companion])).toEqual({ quantity: 2, accessible: 1, tier: 'a' });
  expect(alike([chair, chair, seat])).toEqual({ quantity: 3, accessible: 2 });
  expect(alike([{ ...seat, ticket_type: 'child' }, seat])).toEqual({ quantity: 2, tier: 'b', ticket_types: [{ id: 'child', quantity: 1 }] });
});

test('that none are left is said where other seats are', () => {
  const refused = { code: 'not-enough-places', status: 409, free: 40 };
  expect(lacking(refused, alike([chair, companion])).code).toBe('no-wheelchair');
  expect(lacking({ ...refused, free: 1 }, alike([chair, companion])).code).toBe('not-enough-places');
  expect(lacking(refused, alike([seat])).code).toBe('not-enough-places');
  expect(lacking({ code: 'not-on-sale', status: 409 }, alike([chair])).code).toBe('not-on-sale');
});
