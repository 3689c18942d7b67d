//! Who moves where, as a clerk is told before.
import { expect, test } from 'vitest';
import { type Guest, movesOf, stepsOf } from './reseat';

const guest = (place: string): Guest => ({ ticket: `tkt_${place}`, name: place, tier: 't', at: { place, label: place } });
const seat = (place: string, taken = false) => ({ spot: { place, label: place }, ...(taken ? { guest: guest(place) } : {}) });
const told = (guests: string[], seats: ReturnType<typeof seat>[]) => movesOf(stepsOf(guests.map(guest), seats)).map((move) => `${move.ticket.slice(4)}>${'place' in move ? move.place : move.area}`);

test('to free seats, and swapped with whoever has them', () => {
  expect(told(['A1', 'A2'], [seat('B1'), seat('B2', true)])).toEqual(['A1>B1', 'A2>B2', 'B2>A2']);
});
test('who has a chosen seat already stays', () => {
  expect(told(['A1', 'A2'], [seat('A2', true), seat('A3')])).toEqual(['A1>A3']);
  expect(told(['A1'], [seat('A1', true)])).toEqual([]);
});
test('from an area to a seat, whose guest goes to the area', () => {
  const standing: Guest = { ticket: 'tkt_F', name: 'F', tier: 't', at: { area: 'floor', label: 'Floor' } };
  expect(movesOf(stepsOf([standing], [seat('A1', true)]))).toEqual([{ ticket: 'tkt_F', place: 'A1' }, { ticket: 'tkt_A1', area: 'floor' }]);
});
