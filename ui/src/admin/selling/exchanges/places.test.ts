import { expect, test } from 'vitest';
import type { Ticket } from '$admin/shared/orders/ticket-groups';
import { describeTickets, nextType } from './places';

const offered = [
  { id: 'a', name: 'Adult' },
  { id: 'c', name: 'Child' },
];

test('new seats get the ticket types of the old ones, and then the commonest', () => {
  const old = ['Child', 'Adult', 'Student'];
  expect(nextType(old, [], offered)).toBe('a');
  expect(nextType(old, ['Adult'], offered)).toBe('c');
  expect(nextType(old, ['Adult', 'Child'], offered)).toBe('a');
  expect(nextType(['Child'], ['Child'], offered)).toBe('c');
});

test('standing tickets are counted, also if they have no type', () => {
  const standing = [{ label: 'Floor' }, { label: 'Floor' }] as Ticket[];
  expect(describeTickets(standing, () => '')).toBe('2 × Floor');
  expect(describeTickets(standing, () => 'Adult')).toBe('2 × Floor · 2 × Adult');
});
