import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { forPresale, type Queue } from './place.svelte';
import type { Member, Scheme } from '$domain/memberships/membership-api';
import { cardsOf, presaleFor, savingOn } from '$domain/memberships/presale-rules';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const march = (day: number) => `2027-03-0${day}T09:00:00.000Z`;
const membership = (scheme: string, state: string, valid_until = '') =>
  ({ scheme, state, valid_until }) as Schemas['CustomerMembership'];

test('a presale counts for current members, subscribers and those who are joining', () => {
  const presales = [
    { voucher: 'v', from: march(1) },
    { scheme: 's', from: march(2) },
    { package: 'p', from: march(3) },
  ];
  const sale = { id: '', organization: '', presales };
  const member = (state: string) => ({ memberships: [membership('s', state)], packages: ['p'] }) as Member;
  expect(presaleFor(sale, undefined)).toBeUndefined();
  expect(presaleFor(sale, undefined, 's')).toBe(march(2));
  expect(presaleFor(sale, member('active'))).toBe(march(2));
  expect(presaleFor(sale, member('lapsed'))).toBe(march(3));
});

test('a card shows the renewal, unless that was refunded', () => {
  const [first, second] = [membership('s', 'active', '2027-05-01'), membership('s', 'upcoming', '2028-05-01')];
  expect(cardsOf([first, second])).toEqual([second]);
  expect(cardsOf([first, { ...second, state: 'refunded' }])).toEqual([first]);
  const withVisits = { ...first, visits_left: 1 };
  expect(cardsOf([{ ...second, visits_left: 0 }, withVisits])).toEqual([withVisits]);
});

test('the saving is that on the dearest tickets within the allowance', () => {
  const places = [1_000, 3_000, 2_000].map((price, id) => ({ id: String(id), price: euros(price) }));
  const saving = (scheme: Partial<Scheme>) => savingOn(scheme as Scheme, { places } as Schemas['Hold'], 'e');
  expect(saving({ discount: { basis_points: 2_000 } })).toBe(1_000);
  expect(saving({ discount: { amount: euros(2_500) } })).toBe(4_500);
  expect(saving({ discount: { fixed_price: euros(2_500) } })).toBe(500);
  expect(saving({ discount: { basis_points: 2_000 }, excluded_events: ['e'] })).toBe(0);
});

test('each group sees the queue open at its own time', () => {
  const times = { now: march(2), members_open_at: march(1), gathers_at: march(5), opens_at: march(5) };
  const queue = { ...times, state: 'early', members_state: 'moving' } as Queue;
  expect(forPresale(queue, undefined)).toBe(queue);
  expect(forPresale(queue, march(1))).toMatchObject({ state: 'moving', opens_at: march(1) });
  expect(forPresale(queue, march(3))).toMatchObject({ state: 'early', opens_at: march(3) });
});
