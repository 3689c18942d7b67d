import { expect, test } from 'vitest';
import { priceOf, requestFor, ticketsOf } from './tickets';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const cost = { tier: 'a', price: euros(2000), fees: euros(150) };
const tickets = ticketsOf({
  places: [{ ...cost, id: '1-1', label: 'Stalls A-1', discount: euros(400), tax: euros(10) }],
  areas: [
    { ...cost, area: 'floor', label: 'Floor', quantity: 2, ticket_type: 'adult' },
    { ...cost, area: 'floor', label: 'Floor', quantity: 1, ticket_type: 'child' },
  ],
});

test('each place in an area is a ticket of its own', () => {
  expect(tickets.map(({ key }) => key)).toEqual(['seat-1-1', 'area-floor-0', 'area-floor-1', 'area-floor-2']);
});

test('places of one area and ticket type are asked for together', () => {
  const changed = tickets.map((ticket, n) => (n === 1 ? { ...ticket, ticket_type: 'child' } : ticket));
  expect(requestFor(changed)).toEqual({
    places: [{ id: '1-1', ticket_type: null }],
    areas: [
      { area: 'floor', quantity: 2, ticket_type: 'child' },
      { area: 'floor', quantity: 1, ticket_type: 'adult' },
    ],
  });
});

test('a price includes fees, added taxes and the discount', () => {
  expect(tickets.slice(0, 2).map(priceOf)).toEqual([euros(1760), euros(2150)]);
});
