import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import {
  carriedPrices,
  nextName,
  bodyOf,
  type Form,
  formOf,
  gapsOf,
  keyOf,
  patchOf,
  rowsOf,
} from './subscription-form';
import type { Subscription } from '$admin/shared/subscriptions/subscription';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const dated = (plan: string, ...bands: [id: string, name: string][]) =>
  ({
    plan,
    price_tiers: bands.map(([id, name]) => ({ id, name, categories: [name], price: euros(3000) })),
  }) as Schemas['Showtime'];
const DATES = [
  dated('studio', ['all', 'Studio']),
  dated('hall', ['a', 'Stalls'], ['b', 'Circle']),
  dated('hall', ['x', 'Stalls'], ['y', 'Circle']),
];
const filled = (more: Partial<Form> = {}): Form => ({
  ...formOf(undefined, 'UTC'),
  name: 'Thursdays',
  showtimes: ['one', 'two'],
  prices: { [keyOf('a', '')]: '50' },
  ...more,
});
const body = (form: Form) => bodyOf(form, rowsOf(DATES, form.ownTypes), 'EUR', 'Europe/Vienna');

test('each band of the usual hall has one row, under the id that its price was saved with', () => {
  expect(rowsOf(DATES, []).map(({ band }) => band.id)).toEqual(['a', 'b']);
  const saved = [{ tier: 'y', tier_name: 'Circle', price: euros(4000) }] as Subscription['prices'];
  expect(rowsOf(DATES, [], saved).map(({ band }) => band.id)).toEqual(['a', 'y']);
});

test('only rows with a price are sold, and only the subscription’s own types send a name', () => {
  const prices = { [keyOf('a', '')]: '50', [keyOf('a', 'young')]: '25,50', [keyOf('b', '')]: ' ' };
  expect(body(filled({ prices, ownTypes: [{ id: 'young', name: 'Under 26' }] })).prices).toEqual([
    { tier: 'a', price: euros(5000) },
    { tier: 'a', ticket_type: 'young', name: 'Under 26', price: euros(2550) },
  ]);
});

test.each<[Partial<Form>, string[]]>([
  [{}, []],
  [{ name: ' ', showtimes: ['one'], prices: {} }, ['name', 'few', 'prices']],
  [{ prices: { [keyOf('a', '')]: 'fifty' } }, ['amount']],
  [{ weights: { one: 0, two: 0 } }, ['weights']],
  [{ weights: { one: 1, two: null } }, ['weights']],
  [{ from: '2030-02-01T10:00', until: '2030-01-01T10:00' }, ['period']],
])('%j lacks %j', (more, gaps) => expect(gapsOf(filled(more), rowsOf(DATES, []), 'EUR')).toEqual(gaps));

test('a patch has only what changed, and removes the weight of a performance that was taken out', () => {
  const before = body(filled({ weights: { one: 1, two: 2 } }));
  expect(patchOf(before, body(filled({ from: '2030-01-01T10:00' })))).toEqual({
    on_sale_from: '2030-01-01T09:00:00.000Z',
    weights: null,
  });
  expect(patchOf(before, body(filled({ showtimes: ['one', 'three'], weights: { one: 1, two: 2, three: 3 } })))).toEqual(
    {
      showtimes: ['one', 'three'],
      weights: { one: 1, two: null, three: 3 },
    },
  );
});

test.each([
  ['Thursdays 2026/27', 'Thursdays 2027/28'],
  ['Abo 2026–2027', 'Abo 2027–2028'],
  ['Under 26, 08/09', 'Under 26, 09/10'],
  ['Series 3', 'Series 3'],
])('the season after “%s” is called “%s”', (name, next) => expect(nextName(name)).toBe(next));

test('last season’s prices are carried to bands and types that have new ids', () => {
  const price = (amount: number) => ({ amount, currency: 'EUR' });
  const last = [
    { tier: 'a', tier_name: 'Stalls', ticket_type: 'adult', ticket_type_name: 'Adult', price: price(10_800) },
    { tier: 'b', tier_name: 'Circle', ticket_type: 'adult', ticket_type_name: 'Adult', price: price(9_000) },
  ] as Parameters<typeof carriedPrices>[1];
  const band = { id: 'b', name: 'Stalls', categories: [] };
  const rows = ['Adult', 'Child'].map((name) => ({ key: name, band, type: `new ${name}`, name, isOwn: false }));
  expect(carriedPrices(rows, last)).toEqual({ Adult: '108.00' });
});
