import { expect, test } from 'vitest';
import { ticketsOfReference } from './collect-extras';

test('a booking reference stands for a ticket of its party, however it is typed', () => {
  const parties = [{ booking_reference: 'DXT8-8YKK', ticket: 'tkt_1' }];
  for (const text of ['DXT8-8YKK', ' dxt8 8ykk'])
    expect(ticketsOfReference(text, parties)).toEqual([{ ticket: 'tkt_1' }]);
  expect(ticketsOfReference('DXT8', parties)).toEqual([]);
});
