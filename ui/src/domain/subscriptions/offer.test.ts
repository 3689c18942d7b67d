import { expect, test } from 'vitest';
import { ownPlaces } from '$domain/seat-map/cart';
import { bandsOf, headline, mostReturns, type Offer, postersOf, savingOf, tiersOfOffer } from './offer';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const price = (tier: string, current: number, single: number, more: object = {}) =>
  ({
    tier,
    tier_name: tier,
    home_tier: `home-${tier}`,
    ticket_type_name: 'Adult',
    price: euros(99_999),
    current_price: euros(current),
    single_price: euros(single),
    ...more,
  }) as Offer['prices'][number];
const prices = [
  price('stalls', 0, 0, { ticket_type: 'companion', ticket_type_name: 'Companion', companion: true }),
  price('stalls', 4_000, 10_000, { ticket_type: 'child', ticket_type_name: 'Child' }),
  price('stalls', 15_000, 20_000),
  price('circle', 8_001, 10_000),
];
const dates = (...statuses: string[]) =>
  statuses.map((status, n) => ({
    status,
    event: `e${n % 2}`,
    images: [{ color: `c${n % 2}`, files: [{}] }],
  })) as unknown as Offer['dates'];

test('bands go from the cheapest up, and begin with their usual price', () => {
  const names = bandsOf({ prices }).map(({ id, prices }) => [id, ...prices.map((one) => one.ticket_type_name)]);
  expect(names).toEqual([
    ['circle', 'Adult'],
    ['stalls', 'Adult', 'Child', 'Companion'],
  ]);
});

test('the headline leaves out concessions, and never rounds a saving up', () => {
  expect(headline({ prices })).toEqual({ from: euros(8_001), to: euros(15_000), least: 19, most: 25 });
  expect(headline({ prices: [price('free', 0, 0)] })).toMatchObject({ least: 0, most: 0 });
  expect(headline({ prices: [] })).toBeUndefined();
  expect(savingOf(price('dear', 120, 100)).amount).toBe(0);
});

test('the seat map gets what the remaining dates cost, under the ids of the home plan', () => {
  const tiers = tiersOfOffer({ prices }).map(({ id, types }) => [
    id,
    ...types.map((one) => [one.id, one.total.amount]),
  ]);
  expect(tiers).toEqual([
    ['home-stalls', [undefined, 15_000], ['child', 4_000], ['companion', 0]],
    ['home-circle', [undefined, 8_001]],
  ]);
});

test('more than half of the dates must be kept', () => {
  const most = (n: number, resale = true) =>
    mostReturns({ resale, dates: dates('past', ...Array<string>(n).fill('included')) });
  expect([0, 1, 2, 3, 4, 5, 8].map((n) => most(n))).toEqual([0, 0, 0, 1, 1, 2, 3]);
  expect(most(8, false)).toBe(0);
});

test('each poster is shown once, beginning with the next date’s', () => {
  expect(postersOf({ dates: dates('past', 'included', 'included') }).map(({ color }) => color)).toEqual(['c1', 'c0']);
});

test('a subscription’s own places are those of its season tickets, not its first date’s substitutes', () => {
  const seats = [{ place: 'A1', ticket_type: 'child' }, { area: 'lawn' }, { area: 'lawn' }];
  expect(ownPlaces({ places: [{ id: 'C1' }], package: { seats } })).toEqual({
    places: [{ id: 'A1', ticket_type: 'child' }],
    areas: [{ area: 'lawn', quantity: 2, ticket_type: null }],
  });
});
