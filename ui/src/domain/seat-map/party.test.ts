import { expect, test } from 'vitest';
import { total } from './cart';
import type { House, Tier } from './house';
import { assignTypes, partyOf, partySize, partyTypes, peopleOf, placesOf } from './party';

const euro = (amount: number) => ({ amount, currency: 'EUR' });
const tier = (id: string, prices: Record<string, number>): Tier => ({
  id,
  name: id,
  from: undefined,
  types: Object.entries(prices).map(([name, amount]) => {
    return { id: name.toLowerCase(), name, description: '', total: euro(amount), further: euro(amount) };
  }),
});
const box = tier('box', { Box: 90 });
const stalls = tier('stalls', { Adult: 60, Child: 30 });
const floor = tier('floor', { Adult: 20, Student: 15, Child: 10 });
const tiers = [box, stalls, floor];
/** Seat 0 is in the box, seats 1 to 3 are in the stalls, and area 0 is the floor. */
const house = {
  tiers,
  tier: [0, 1, 1, 1],
  labels: ['B1', 'S1', 'S2', 'S3'],
  attributes: [0, 0, 0, 0],
  areas: [{ index: 0, name: 'Floor', tier: 2 }],
} as unknown as House;
const types = partyTypes(tiers);
const seats = (...all: number[]) => all.map((seat) => ({ seat }));
const assigned = (...args: [string[], { seat: number }[]]) => assignTypes(house, ...args).map(({ type }) => type.name);

test('each type is offered once, with its range of prices', () => {
  const ranges = (priced: Tier[]) =>
    partyTypes(tiers, priced).map(({ name, from, to }) => [name, from.amount, to.amount]);
  expect(ranges(tiers).join(' ')).toBe('Adult,20,90 Child,10,30 Student,15,15');
  expect(ranges([stalls]).join(' ')).toBe('Adult,60,60 Child,30,30 Student,60,60');
});

test('tiers with one price each make one stepper, and tiers that sell nothing make none', () => {
  expect(partyTypes([box, tier('gallery', { Gallery: 12 })])).toMatchObject([
    { name: '', from: euro(12), to: euro(90) },
  ]);
  expect(partyTypes([tier('hidden', {})])).toEqual([]);
});

test('a party counts types that are not on offer as the default type', () => {
  const party = partyOf(types, ['Child', 'Box', 'Adult']);
  expect([party, partySize(party)]).toEqual([{ Adult: 2, Child: 1, Student: 0 }, 3]);
  expect(peopleOf(types, party)).toEqual(['Adult', 'Adult', 'Child']);
});

test('a family pays the child price for the child', () => {
  expect(total(assignTypes(house, ['Adult', 'Adult', 'Child'], seats(1, 2, 3)))).toEqual(euro(150));
});

test('adults are seated first while seats are missing', () => {
  expect(assigned(['Adult', 'Child'], seats(1))).toEqual(['Adult']);
});

test('the child gets the seat that has a child price, in whichever order the seats were chosen', () => {
  expect(assigned(['Adult', 'Child'], seats(1, 0))).toEqual(['Child', 'Box']);
  expect(assigned(['Adult', 'Child'], seats(0, 1))).toEqual(['Box', 'Child']);
});

test('a tier without the type sells its default one', () => {
  expect(assigned(['Student'], seats(1))).toEqual(['Adult']);
});

test('standing places make one line for each type', () => {
  const places = [{ area: 0 }, { area: 0 }, { area: 0 }];
  const lines = assignTypes(house, ['Adult', 'Child', 'Child'], places);
  expect(lines.map(({ type, quantity }) => `${quantity} ${type.name}`)).toEqual(['1 Adult', '2 Child']);
  expect(placesOf(lines)).toEqual(places);
});
