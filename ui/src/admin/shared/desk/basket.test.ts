import { expect, test } from 'vitest';
import { asked, columnsOf, countsOf, estimate, moved, type Offer, typedOf, withHeld } from './basket';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const type = (id: string | undefined) => ({ id, name: id ?? 'Only', description: '', total: eur(1_100), further: eur(1_000) });
const stalls: Offer = { key: 's', tier: 'stalls', name: 'Stalls', free: 9, types: [type('adult'), type('child')] };
const circle: Offer = { key: 'c', tier: 'circle', name: 'Circle', free: 9, types: [type(undefined)] };
const pit: Offer = { ...stalls, key: 'p', area: 'pit' };
const seat = (id: string) => ({ seat: 0, id, tier: 'stalls' });
const none = () => [];

test('the server finds the seats of one price', () => {
  expect(asked([stalls, circle], { s: [2, 1] }, [], none)?.best_available).toEqual({ quantity: 3, tier: 'stalls', ticket_types: [{ id: 'adult', quantity: 2 }, { id: 'child', quantity: 1 }] });
  expect(asked([stalls, circle], { c: [2] }, [], none)?.best_available).toEqual({ quantity: 2, tier: 'circle' });
});

test('several prices and an area go into one hold', () => {
  expect(asked([stalls, circle, pit], { s: [0, 1], c: [2], p: [0, 4] }, [], () => ['A1'])).toEqual({
    places: [{ id: 'A1', ticket_type: 'child' }], areas: [{ area: 'pit', quantity: 4, ticket_type: 'child' }], best_available: { quantity: 2, tier: 'circle' },
  });
  expect(asked([stalls, circle], { s: [1], c: [2] }, [], none)).toBeUndefined();
});

test('chosen seats count towards the numbers typed', () => {
  const chosen = ['A1', 'A2', 'A3'].map(seat);
  expect([countsOf(stalls, {}, chosen), countsOf(stalls, { s: [0, 1] }, chosen), countsOf(pit, {}, chosen)]).toEqual([[3, 0], [2, 1], [0, 0]]);
  expect(asked([stalls], { s: [1, 1] }, [seat('A1')], none)).toEqual({
    places: [{ id: 'A1', ticket_type: 'adult' }], areas: [], best_available: { quantity: 1, tier: 'stalls', ticket_types: [{ id: 'child', quantity: 1 }] },
  });
});

test('held seats make up the numbers typed, and keep their ticket types', () => {
  const held = [{ ...seat('A1'), type: 'child' }, ...['A2', 'A3', 'A4'].map((id) => ({ ...seat(id), type: 'adult' }))];
  const ticket = { label: '', tier: 'stalls', price: eur(0), fees: eur(0) };
  const hold = { places: held.map(({ id, type }) => ({ ...ticket, id, ticket_type: type })), areas: [{ ...ticket, area: 'pit', quantity: 2, ticket_type: 'withdrawn' }] };
  expect(typedOf([stalls, circle, pit], hold)).toEqual({ s: [3, 1], c: [0], p: [2, 0] });
  const typed = { s: [2, 1] };
  expect(asked([stalls], typed, withHeld([stalls], typed, [], held), none)).toEqual({
    places: [{ id: 'A1', ticket_type: 'child' }, { id: 'A2', ticket_type: 'adult' }, { id: 'A3', ticket_type: 'adult' }], areas: [],
  });
  expect(withHeld([stalls, circle], { c: [2] }, [], held)).toEqual([]);
});

test('ticket types are matched by name', () => {
  expect([columnsOf([circle, stalls]), columnsOf([circle])]).toEqual([['adult', 'child'], ['']]);
  expect([moved([2, 1], stalls, circle), moved([2, 1], stalls, { ...stalls, types: [type('child'), type('adult')] })]).toEqual([[3], [1, 2]]);
});

test('the fee per order is counted once', () => {
  expect([estimate([{ type: type('adult'), quantity: 2 }, { type: type('child'), quantity: 1 }]), estimate([{ type: type('adult'), quantity: 0 }])]).toEqual([3_100, 0]);
});

test('a subscription’s own ticket type beside an unnamed one has its own column, and the page finds their seats', () => {
  const price = { amount: 9000, currency: 'EUR' };
  const types = [{ id: undefined, name: 'Stalls' }, { id: 'young', name: 'Under 26' }].map((type) => ({ ...type, description: '', total: price, further: price }));
  const offers = [{ key: 'tall', tier: 'all', name: 'Stalls', free: 9, types }];
  expect(columnsOf(offers)).toEqual(['', 'Under 26']);
  expect(asked(offers, { tall: [1, 1] }, [], () => ['a1', 'a2'])).toEqual({ places: ['a1', { id: 'a2', ticket_type: 'young' }], areas: [] });
});
