import { expect, test } from 'vitest';
import { lifting, needed } from './overrides';

const showtime = { state: 'on_sale', on_sale_from: '2030-01-01T10:00:00Z', starts_at: '2030-02-01T19:00:00Z', max_places_per_order: 10 } as const;
const at = Date.parse;

test('an override is offered only when it applies', () => {
  expect(needed(showtime, 10, at('2030-01-15'))).toEqual([]);
  expect(needed(showtime, 11, at('2029-12-31'))).toEqual(['before_sale', 'group']);
  expect(needed(showtime, 1, at('2030-02-01T19:05:00Z'))).toEqual(['after_sale']);
  expect(needed({ ...showtime, state: 'closed' }, 1, at('2030-01-15'))).toEqual(['after_sale']);
  expect(needed({ ...showtime, state: 'cancelled' }, 1, at('2031-01-01'))).toEqual([]);
});

test('a refusal says which override would help', () => {
  expect([{ code: 'not-on-sale', from: '2030' }, { code: 'not-on-sale' }, { code: 'too-many-places' }, { code: 'seats-taken' }].map(lifting)).toEqual(['before_sale', 'after_sale', 'group', undefined]);
  expect(lifting({ code: 'not-on-sale', reason: 'sales-closed' })).toBeUndefined();
  expect(lifting({ code: 'not-on-sale', reason: 'date-mismatch' })).toBeUndefined();
});
