import { expect, test } from 'vitest';
import { holdBody, ticketsOf } from './offer-tickets';

const price = { amount: 1_500, currency: 'EUR' };
const ticket = { tier: 'all', ticket_type: 'adult', label: '', price, fees: price };

test('one of three standing tickets gets another type, and the seat stays as it is', () => {
  const tickets = ticketsOf({ places: [{ ...ticket, id: 'A-1' }], areas: [{ ...ticket, area: 'pit', quantity: 3 }] });
  expect(holdBody(tickets.map((one, at) => (at === 2 ? { ...one, ticket_type: 'child' } : one)))).toEqual({
    places: [{ id: 'A-1', ticket_type: 'adult' }],
    areas: [
      { area: 'pit', quantity: 2, ticket_type: 'adult' },
      { area: 'pit', quantity: 1, ticket_type: 'child' },
    ],
  });
});
