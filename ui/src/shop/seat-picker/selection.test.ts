import { beforeAll, beforeEach, expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { visit } from '$lib/api/storage';
import type { Hold } from '$shop/basket/store.svelte';
import { loadWords } from '$lib/i18n/words.svelte';
import { COMPANION, FREE, House, SOLD } from '$domain/seat-map/house';
import { tiersOf } from '$domain/seat-map/tiers';
import { findBest, findBestInstead, findWithoutSpace, setFilter, setNeed, toggleSeat } from './find-places';
import type { LiveSeats } from './live-seats.svelte';
import { savedSelection, Selection } from './selection.svelte';
import { setSpaces } from './wheelchair-spaces';
import { statusLine } from './status-line';
import { totalLine } from './selection-text';

const euro = (amount: number) => ({ amount: amount * 100, currency: 'EUR' });
const price = (id: string, amount: number) => ({ ticket_type: id, total: euro(amount), further: euro(amount) });
const types = ['Carer', 'Adult', 'Child'].map((name) => ({
  id: name.toLowerCase(),
  name,
  companion: name === 'Carer',
}));
const showtime = {
  id: 'sht_1',
  max_places_per_order: 4,
  price_tiers: ['Stalls', 'Gallery', 'Floor'].map((id) => ({ id, name: id, categories: [id], ticket_types: types })),
  prices: [
    { tier: 'Stalls', ticket_types: [price('carer', 0), price('adult', 60), price('child', 30)] },
    { tier: 'Gallery', ticket_types: [price('adult', 15), price('child', 8)] },
    { tier: 'Floor', ticket_types: [price('adult', 10)] },
  ],
} as unknown as Schemas['Showtime'];
/** Seats 0 to 5 are the stalls, and 6 to 11 the gallery. Seat 0 is a wheelchair space. */
const geometry = {
  focal_point: { x: 25, y: -20 },
  categories: ['Stalls', 'Gallery', 'Floor'].map((name) => ({ name })),
  sections: ['Stalls', 'Gallery', 'Floor'].map((name) => ({ id: name, name })),
  rows: [0, 1].map((section) => ({ section, label: 'A', first: section * 6, len: 6 })),
  places: Array.from({ length: 12 }, (_, i) => {
    const row = Math.floor(i / 6);
    return {
      id: `s${i}`,
      label: `A-${i}`,
      number: `${i}`,
      row,
      category: row,
      x: (i % 6) * 10,
      y: row * 50,
      attributes: i ? [] : ['wheelchair'],
    };
  }),
  areas: [{ id: 'floor', name: 'Floor', section: 2, category: 2, capacity: 50 }],
  runs: [0, 6].map((first) => [first, 6]),
} as unknown as Schemas['Geometry'];
const [STALLS, GALLERY, STANDING] = [0, 1, 2];

let shown: number[];
/** The page as it is after loading. */
function open(held?: string[]): Selection {
  const house = new House(geometry, tiersOf(showtime), showtime);
  house.states.fill(FREE);
  house.known = true;
  const live = { own: {}, count: () => undefined, availableIn: () => 50 } as unknown as LiveSeats;
  const selection = new Selection(showtime, house, live, (seats) => (shown = seats));
  if (held) selection.setHold({ places: held.map((id) => ({ id, ticket_type: 'adult' })) } as Hold);
  selection.restore(savedSelection(showtime.id));
  return selection;
}

beforeAll(async () => {
  await loadWords('en');
});
beforeEach(() => ['usher.seats.sht_1', 'usher.wheelchair'].forEach((key) => visit.set(key)));

test('a price shows its available seats, counts them, and prices the party', () => {
  const selection = open();
  selection.house.states[6] = SOLD;
  selection.setCount('Child', 1);
  setFilter(selection, GALLERY, true);
  expect(shown).toEqual([7, 8, 9, 10, 11]);
  expect([statusLine(selection), totalLine(selection)]).toEqual(['5 seats available: Gallery', '€38 for 3']);
});

test('a standing price chooses places, follows the party, and names a ticket type that it lacks', () => {
  const selection = open();
  setFilter(selection, STANDING, true);
  selection.setCount('Child', 1);
  expect(selection.lines).toMatchObject([{ area: 0, quantity: 3 }]);
  expect(statusLine(selection)).toContain('“Child” isn’t offered here');
});

test('turning adults into children keeps the chosen seats', () => {
  const selection = open();
  selection.setCount('Adult', 3);
  for (const seat of [9, 10, 11]) toggleSeat(selection, seat);
  for (const count of [2, 1]) selection.setCount('Adult', count);
  for (const count of [1, 2]) selection.setCount('Child', count);
  expect([[...selection.seats], totalLine(selection)]).toEqual([[9, 10, 11], '€31.00']);
});

test('the best places are standing ones when no seat is left', () => {
  const selection = open();
  selection.house.states.fill(SOLD);
  findBest(selection);
  expect([selection.refusal, totalLine(selection)]).toEqual([undefined, '€20.00']);
});

test('proposed seats that are taken are replaced, and seats that the buyer chose are reported', () => {
  const selection = open();
  findBest(selection);
  expect([...selection.seats]).toEqual([2, 3]);
  selection.house.states[2] = SOLD;
  selection.dropTaken();
  expect([selection.missing, selection.seats.has(2), selection.lost]).toEqual([0, false, []]);

  toggleSeat(selection, 11);
  selection.house.states[11] = SOLD;
  selection.dropTaken();
  expect([selection.missing, selection.lost]).toMatchObject([1, [{ seat: 11 }]]);
});

test('the buyer is told when the best seats replace one that they chose, and only then', () => {
  const selection = open();
  toggleSeat(selection, 11);
  findBestInstead(selection);
  expect([...selection.seats]).toEqual([2, 3]);
  expect(statusLine(selection)).toBe('We’ve replaced the seat you chose with the best available.');

  toggleSeat(selection, 3);
  findBestInstead(selection);
  expect([[...selection.seats], selection.said]).toEqual([[2, 3], '']);
});

test('a choice survives a reload, unless the basket has changed since', () => {
  const selection = open(['s0', 's1']);
  toggleSeat(selection, 4);
  selection.save();
  expect([...open(['s0', 's1']).seats]).toEqual([1, 4]);
  expect([...open(['s0']).seats]).toEqual([0]);
  expect(open().lines).toEqual([]);
});

const chosen = ({ lines }: Selection) => lines.map(({ seat, type }) => `${seat} ${type.name}`);

test('the need for a wheelchair space survives a price and a reload, and ordinary seats are only proposed on request', () => {
  const first = open();
  setNeed(first, true);
  setFilter(first, GALLERY, true);
  first.save();
  const selection = open();
  expect(statusLine(selection)).toBe('No wheelchair spaces at this price');
  for (const filter of [STANDING, GALLERY]) {
    setFilter(selection, filter, true);
    findBest(selection);
    expect([selection.lines, selection.refusal?.code]).toEqual([[], 'no-wheelchair']);
  }
  findWithoutSpace(selection);
  expect([selection.missing, selection.lacksSpace]).toEqual([0, true]);
  setFilter(selection, STALLS, true);
  findBest(selection);
  expect(chosen(selection)).toEqual(['0 Adult', '1 Carer']);
});

test('a look at the wheelchair spaces can be taken back, but a need that was stated stays', () => {
  const selection = open();
  const look = () => [setFilter(selection, 'wheelchair', true), setFilter(selection, undefined, true)];
  look();
  expect([selection.spaces, selection.people]).toEqual([0, ['Adult', 'Adult']]);
  setNeed(selection, true);
  look();
  expect([selection.spaces, selection.people]).toEqual([1, ['Adult', 'Carer']]);
});

test('the companion sits nearest to the space, and pays in full without one', () => {
  const selection = open();
  selection.setCount('Child', 1);
  setNeed(selection, true);
  for (const seat of [3, 0, 1]) toggleSeat(selection, seat);
  expect(chosen(selection)).toContain('1 Carer');
  for (const seat of [0, 2]) toggleSeat(selection, seat);
  expect(totalLine(selection)).toBe('€150.00');
});

test('a second wheelchair space is kept beside the first, and has its own companion', () => {
  const selection = open();
  selection.house.attributes[5] = selection.house.attributes[0] ?? 0;
  selection.setCount('Adult', 4);
  setNeed(selection, true);
  for (const seat of [0, 2, 3, 1, 5, 4]) toggleSeat(selection, seat);
  expect(chosen(selection).sort()).toEqual(['0 Adult', '1 Carer', '4 Carer', '5 Adult']);
});

test('a party says how many wheelchair spaces it needs, and is proposed as many', () => {
  const selection = open();
  selection.house.attributes[3] = selection.house.attributes[0] ?? 0;
  selection.setCount('Adult', 4);
  setNeed(selection, true);
  setSpaces(selection, 2);
  findBest(selection);
  expect([selection.chosenSpaces, selection.party['Carer']]).toEqual([2, 2]);
  selection.save();
  expect(open().spaces).toBe(2);
  setSpaces(selection, 1);
  expect(selection.party['Carer']).toBe(1);
});

test('a tap on a third seat does not replace the companion’s', () => {
  const selection = open();
  selection.house.attributes[1] = COMPANION;
  setNeed(selection, true);
  for (const seat of [0, 1, 4]) toggleSeat(selection, seat);
  expect(chosen(selection)).toEqual(['0 Adult', '1 Carer']);
  expect(statusLine(selection)).toContain('Everyone has a place');
});
