import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { total } from '$domain/seat-map/cart';
import { listed } from '$domain/seat-map/tiers';
import { MemberPrices, withoutHold } from './prices';

type Entitlement = Schemas['MemberEntitlement'];
const euros = (amount: number) => ({ amount, currency: 'EUR' });
const PRICES = { adult: 4_000, child: 2_000, friend: 1_500 };
/** Each ticket has a fee of €1, and the order one of €2. */
const showtime = {
  fees: [{ name: 'Post', amount: euros(200), per: 'order' }],
  price_tiers: [
    { id: 'a', fees: euros(100), ticket_types: Object.keys(PRICES).map((id) => ({ id, hidden: id === 'friend' })) },
  ],
  prices: [
    {
      tier: 'a',
      ticket_types: Object.entries(PRICES).map(([ticket_type, price]) => {
        return { ticket_type, price: euros(price), total: euros(price + 300), further: euros(price + 100) };
      }),
    },
  ],
} as Schemas['Showtime'];
const half = {
  tickets: 2,
  tickets_left: 2,
  ticket_types: ['friend'],
  discount: { basis_points: 5_000 },
} as Entitlement;

test.each<[string, Partial<Entitlement>, string, number]>([
  ['the dearest tickets get the discount', {}, 'child adult adult', 6_500],
  ['a used allowance gives nothing', { tickets_left: 0 }, 'adult', 4_300],
  ['a hidden type uses the allowance', {}, 'adult adult friend', 8_000],
  ['fees are waived beyond the allowance too', { waives_fees: true, tickets_left: 1 }, 'adult adult', 6_000],
  ['the dearest ticket is the companion’s', { free_companion: true }, 'child adult', 1_300],
  ['nobody is their own companion', { free_companion: true }, 'adult', 2_300],
])('%s', (_, benefits, people, amount) => {
  const wanted = listed(showtime).flatMap((tier) =>
    tier.types.map((type) => ({ tier, type, quantity: people.split(' ').filter((id) => id === type.id).length })),
  );
  expect(total(new MemberPrices(showtime, [{ ...half, ...benefits }]).charged(wanted))).toEqual(euros(amount));
});

test('tickets that replace a hold can have its benefits', () => {
  const hold = { places: [{ member_benefit: 'price' }, {}] } as Schemas['Hold'];
  const left = (tickets_left: number) => withoutHold([{ ...half, tickets_left }], hold)[0]?.tickets_left;
  expect([0, 1, 2].map(left)).toEqual([1, 2, 2]);
});
