import { expect, test } from 'vitest';
import { additionsTo, type Answer, callerOf, channelsOf, liftsUnseenRefusal, unknownCaller } from './caller';
import type { Details } from './customer';

const nobody = unknownCaller('en');
const record = (details: Partial<Details>) => ({ emails: [], phone: '', postal_address: '', ...details }) as Details;

test('a new caller is asked only about the ways in which they can be reached', () => {
  expect(channelsOf({ ...nobody, name: 'Ada' })).toEqual([]);
  expect(channelsOf({ ...nobody, phone: '0123' })).toEqual([]);
  expect(channelsOf({ ...nobody, name: 'Ada', phone: '0123' })).toEqual(['phone', 'sms']);
  expect(channelsOf({ ...nobody, email: 'ada@example.org' })).toEqual(['email']);
});

test('a record gains a typed number only if it has none', () => {
  const caller = { ...callerOf({ customer: 'cus_1' }, 'en'), phone: ' 0123 ' };
  expect(additionsTo(record({}), caller)).toEqual({ phone: '0123' });
  expect(additionsTo(record({ phone: '0456' }), caller)).toEqual({});
  expect(channelsOf(caller, record({ postal_address: '1 Mill Lane' }))).toEqual(['post', 'phone', 'sms']);
});

test('a reservation does not bring back a number that was removed from the record', () => {
  const caller = callerOf({ customer: 'cus_1', name: 'Ada', phone: '0123' }, 'en');
  expect(additionsTo(record({}), caller)).toEqual({});
  expect(channelsOf(caller, record({}))).toEqual([]);
});

test('only the refusal that the clerk saw may be lifted', () => {
  const yes: Answer = { channel: 'email', granted: true, wording: 'May we?' };
  const refusal = { channel: 'email', state: 'refused', at: 'Tuesday', source: 'link', wording: '' } as const;
  expect(liftsUnseenRefusal(yes, [refusal])).toBe(true);
  expect(liftsUnseenRefusal({ ...yes, replaces: 'Monday' }, [refusal])).toBe(true);
  expect(liftsUnseenRefusal({ ...yes, replaces: 'Tuesday' }, [refusal])).toBe(false);
  expect(liftsUnseenRefusal({ ...yes, channel: 'sms' }, [refusal])).toBe(false);
});
