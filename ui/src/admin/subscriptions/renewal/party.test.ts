import { expect, test } from 'vitest';
import { faultOf, type Member, membersOf, offerOf, type Price, typeOf } from './party';
import type { Right } from './renewal';

const PRICES = [
  { tier: 'stalls', ticket_type_id: 'adult' },
  { tier: 'stalls', ticket_type_id: 'child' },
  { tier: 'circle' },
] as Price[];
const FAMILY = [
  { place: 'a1', tier: 'stalls', ticket_type: 'adult' },
  { place: 'a2', tier: 'stalls', ticket_type: 'child' },
  { place: 'c1', tier: 'circle' },
];
const STANDING = ['adult', 'child'].map((ticket_type) => ({ area: 'floor', tier: 'stalls', ticket_type }));

const party = (seats: object[], ...changes: Partial<Member>[]): Member[] =>
  membersOf(seats as Right['seats'], PRICES).map((member, nth) => ({ ...member, ...changes[nth] }));

test('a seat can only have the ticket types of its own band', () => {
  expect(party(FAMILY).map(({ prices }) => prices.map(typeOf))).toEqual([['adult', 'child'], ['adult', 'child'], ['']]);
});

test('the offer has the new ticket type, and none for a band without named types', () => {
  expect(offerOf(party(FAMILY, {}, { type: 'adult' }))).toEqual({
    places: ['a1', 'a2', 'c1'],
    ticket_types: { a1: 'adult', a2: 'adult' },
  });
});

test('the seats that stay keep their ticket types when the first is dropped', () => {
  expect(offerOf(party(FAMILY, { stays: false }))).toEqual({ places: ['a2', 'c1'], ticket_types: { a2: 'child' } });
});

test('an area is named once for each place, and takes one ticket type', () => {
  const adults = party(STANDING, {}, { type: 'adult' });
  expect(offerOf(adults)).toEqual({ places: ['floor', 'floor'], ticket_types: { floor: 'adult' } });
  expect([adults, party(STANDING), party(STANDING, { stays: false })].map(faultOf)).toEqual([
    undefined,
    'mixed',
    undefined,
  ]);
});

test('one seat must stay, because an offer without places means all of them', () => {
  expect(faultOf(party(STANDING, { stays: false }, { stays: false }))).toBe('empty');
});
