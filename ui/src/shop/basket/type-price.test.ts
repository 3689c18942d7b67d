import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { loadWords } from '$lib/i18n/words.svelte';
import { ticketsOf } from '$domain/basket/tickets';
import { typePrice } from './type-price';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const ticket_types = Object.entries({ full: 4_000, student: 3_000, baby: 0 }).map(([id, amount]) => ({
  id,
  name: id,
  price: euros(amount),
}));

function pricesWith(more: object): string[] {
  const place = { ticket_type: 'full', price: euros(4_000), fees: euros(0), ticket_types, ...more };
  const hold = { places: [place] } as Schemas['Hold'];
  return ticketsOf(hold).flatMap((ticket) => ticket_types.map((type) => typePrice(hold, ticket, type)));
}

test('beside a member’s price, the other types show the most that they can cost', async () => {
  await loadWords('en');
  expect(pricesWith({})).toEqual(['€40', '€30', '€0']);
  expect(pricesWith({ discount: euros(800), member_benefit: 'price' })).toEqual(['€32', 'up to €30', '€0']);
});
