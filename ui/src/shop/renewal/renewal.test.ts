import { beforeAll, expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { loadWords } from '$lib/i18n/words.svelte';
import { House } from '$domain/seat-map/house';
import type { Tier } from '$domain/seat-map/tiers';
import { deadline } from '$shop/subscriptions/subscription-text';
import type { Right } from './seat-right-api';
import { codeIn } from './renewal-code';
import { mayUndo, situationOf } from './renewal-status';
import { bare, choicesIn, describeWish, keyOf, seatsAround } from './wishes';

beforeAll(() => loadWords('en'));
const euros = (whole: number) => ({ amount: whole * 100, currency: 'EUR' });
const band = (id: string, prices: Record<string, number>) =>
  ({ id, name: id, types: Object.entries(prices).map(([id, price]) => ({ id, total: euros(price) })) }) as Tier;
const tiers = [
  band('Premium', { adult: 100, child: 50 }),
  band('Standard', { adult: 60, child: 30 }),
  band('Budget', { adult: 40 }),
];

/** Each row is one run of seats. A letter is a band's initial, `w` a wheelchair space in Standard, and `x` not on sale. */
const ROWS = [
  ['Stalls', 'PPPP'],
  ['Stalls', 'wSSS'],
  ['Circle', 'BBxB'],
] as const;
const places = ROWS.flatMap(([section, seats], row) =>
  [...seats].map((letter, n) => ({
    id: `${'ABC'[row]}${n + 1}`,
    label: `${section} ${'ABC'[row]}-${n + 1}`,
    row,
    x: n * 10,
    y: row * 10,
    category: 'PSBx'.indexOf(letter.replace('w', 'S')),
    attributes: letter === 'w' ? ['wheelchair'] : [],
  })),
);
const house = new House(
  {
    focal_point: { x: 0, y: -20 },
    categories: ['Premium', 'Standard', 'Budget', 'House'].map((name) => ({ name })),
    sections: ['Stalls', 'Circle'].map((name) => ({ id: name.toLowerCase(), name })),
    rows: ROWS.map(([section], row) => ({
      section: Number(section === 'Circle'),
      label: 'ABC'[row],
      first: row * 4,
      len: 4,
    })),
    runs: ROWS.map((_, row) => [row * 4, 4]),
    places,
    areas: [],
  } as unknown as Schemas['Geometry'],
  tiers,
  { price_tiers: tiers.map(({ id }) => ({ id, categories: [id] })) } as Schemas['Showtime'],
);
const party = (price: number, types: Record<string, string>) =>
  ({
    price: euros(price),
    seats: places.flatMap(({ id, attributes }) => (types[id] ? { place: id, attributes, ticket_type: types[id] } : [])),
  }) as Right;
const family = party(90, { B3: 'adult', B4: 'child' });

function around(of: Right, id: string): string {
  const found = seatsAround(house, of, house.ids.indexOf(id));
  return Array.isArray(found) ? found.map((seat) => house.ids[seat]).join(' ') : found;
}

test('one seat stands for the party’s seats, which stay within its row and on sale', () => {
  expect(['A1', 'A4', 'C2', 'C4', 'B3'].map((id) => around(family, id))).toEqual([
    'A1 A2',
    'A3 A4',
    'C1 C2',
    'apart',
    'own',
  ]);
});

test('a party neither gains nor loses wheelchair spaces', () => {
  expect([around(family, 'B1'), around(family, 'B2')]).toEqual(['spaces', 'B2 B3']);
  expect(around(party(120, { B1: 'adult', B2: 'adult' }), 'A1')).toBe('spaces');
});

test('nobody is offered a wish that their own seats meet', () => {
  expect(choicesIn(house, family, '')).toEqual([{ tier: 'Premium' }, { tier: 'Budget' }]);
  expect(choicesIn(house, family, 'stalls')).toEqual([{ tier: 'Premium', section: 'stalls' }]);
  expect(choicesIn(house, party(40, { C1: 'adult' }), 'circle')).toEqual([]);
  expect(choicesIn(house, party(40, { C1: 'adult' }), 'stalls')[0]).toEqual({ section: 'stalls' });
});

test.each([
  [{ tier: 'Premium' }, 'Premium', '€60 more'],
  // Budget has no price for children, so both pay the usual one.
  [{ tier: 'Budget', section: 'circle' }, 'Circle · Budget', '€10 less'],
  [{ places: ['B2', 'B3'] }, 'Stalls, Row B, Seats 2 and 3', 'Same price'],
  [{ section: 'stalls' }, 'Stalls, any price', '€0 to +€60, depending on the seats'],
  [{ tier: 'gone', label: 'Boxes' }, 'Boxes', ''],
])('the wish %j has its name and what it costs', (wish, name, price) => {
  expect(describeWish(house, family, wish)).toEqual({ name, price });
});

test('without the plan, a wish is as the server describes it', () => {
  const wish = { tier: 'Premium', section: null, label: 'Premium', difference: euros(-5) };
  expect(describeWish(undefined, family, wish)).toEqual({ name: 'Premium', price: '€5 less' });
  expect(bare(wish)).toEqual({ tier: 'Premium' });
  expect(keyOf({ places: ['A2', 'A1'], label: 'Stalls' })).toBe(keyOf({ places: ['A1', 'A2'] }));
});

test.each([' r4wd 8hnc ', 'R4WD–8HNC', '#R4WD%208HNC', 'https://example.org/renew#R4WD-8HNC.'])(
  '%s is a code',
  (text) => {
    expect(codeIn(text)).toBe('R4WD-8HNC');
  },
);

test('a code has only what a header can carry', () => {
  expect([codeIn('ıİé€😀'), codeIn('#'), codeIn('')]).toEqual(['IIE', '', '']);
});

const afterSwaps = { swaps_until: '2027-06-14', answer_by: '2027-06-28' };
test.each([
  [{ state: 'open' }, 'same'],
  [{ state: 'open', origin: 'pause' }, 'back'],
  [{ state: 'open', origin: 'pause', former: ['A1'] }, 'other'],
  [{ state: 'open', former: ['A1'], ...afterSwaps }, 'moved'],
  [{ state: 'open', ...afterSwaps }, 'stayed'],
  [{ state: 'open', swaps_until: '2027-06-20', answer_by: '2027-06-28' }, 'same'],
  [{ state: 'open', origin: 'waitlist' }, 'offered'],
  [{ state: 'open', ...afterSwaps, overdue: true }, 'overdue'],
  [{ state: 'open', overdue: true, on_hold: true }, 'same'],
  [{ state: 'open', overdue: true, awaits_restore: true }, 'restoring'],
  [{ state: 'moving', on_hold: true, awaits_restore: true }, 'restoring'],
  [{ state: 'ended', origin: 'waitlist' }, 'left'],
  [{ state: 'lapsed', origin: 'waitlist' }, 'missed'],
  [{ state: 'kept', former: ['A1'] }, 'kept'],
])('%j is told as %s', (right, situation) =>
  expect(situationOf(right as Right, Date.parse('2027-06-15'))).toBe(situation),
);

test('wishes cannot be taken back once that would lose the seats', () => {
  const right = { state: 'moving', can: { undo: true }, answer_by: '2027-05-31T22:00:00Z' } as Right;
  expect(['2027-05-31', '2027-06-01'].map((day) => mayUndo(right, Date.parse(day)))).toEqual([true, false]);
});

test('a deadline at midnight names the day that ends then', () => {
  expect(deadline('2027-05-31T22:00:00Z', 'Europe/Vienna')).toMatch(/^Monday.*(23|11):59/);
  expect(deadline('2027-05-31T22:00:00Z', 'Europe/London')).toMatch(/^Monday.*(23|11):00/);
});
