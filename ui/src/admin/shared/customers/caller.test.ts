import { expect, test } from 'vitest';
import {
  additionsTo,
  type Answer,
  buyerOf,
  callerOf,
  channelsOf,
  liftsUnseenRefusal,
  meant,
  recognised,
  renamed,
  setContact,
  suggested,
  unknownCaller,
} from './caller';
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

const [yesToEmail, yesToCalls, noToTexts] = [
  { channel: 'email', granted: true, wording: '' },
  { channel: 'phone', granted: true, wording: '' },
  { channel: 'sms', granted: false, wording: '' },
] as const;
const answered = () => ({ ...nobody, email: 'ada@ex', phone: '0123', answers: [yesToEmail, yesToCalls, noToTexts] });

test('a no stays when the caller turns out to be a customer, but does not pass from one customer to another', () => {
  const ada = recognised(answered(), { ...record({}), id: 'cus_1' });
  expect(ada).toMatchObject({ customer: 'cus_1', answers: [noToTexts] });
  expect(recognised(ada, { ...record({}), id: 'cus_2' }).answers).toEqual([]);
  expect(recognised(ada, undefined).answers).toEqual([]);
});

test('a suggested customer keeps a number that was typed first, but not one that was typed for another', () => {
  const ada = suggested({ ...nobody, phone: '0123' }, { ...record({ emails: ['ada@example.org'] }), id: 'cus_1' });
  expect(ada).toMatchObject({ customer: 'cus_1', phone: '0123', email: 'ada@example.org' });
  expect(suggested(ada, { ...record({}), id: 'cus_2' })).toMatchObject({ phone: '', email: '' });
});

test('a suggested customer keeps each yes, unless their record has another address or number', () => {
  const pick = (details: Partial<Details>) => suggested(answered(), { ...record(details), id: 'cus_1' });
  const all = { answers: answered().answers, toAskAgain: [] };
  expect(pick({})).toMatchObject(all);
  expect(pick({ emails: ['Ada@ex'], phone: '01 23' })).toMatchObject(all);
  expect(pick({ emails: ['bea@ex'] })).toMatchObject({ answers: [yesToCalls, noToTexts], toAskAgain: ['email'] });
  expect(pick({ phone: '0456' })).toMatchObject({ answers: [yesToEmail, noToTexts], toAskAgain: ['phone'] });
  expect(suggested(pick({}), { ...record({}), id: 'cus_2' }).answers).toEqual([]);
});

test('a number or a yes without a name is asked about, and goes to whoever is chosen', () => {
  const address = { ...nobody, email: 'ada@ex' };
  expect(buyerOf({ ...address, phone: '0123' })?.if_name_differs).toBe('ask');
  expect(buyerOf({ ...address, name: ' ', answers: [yesToEmail] })?.if_name_differs).toBe('ask');
  expect(buyerOf({ ...address, answers: [{ ...yesToEmail, granted: false }] })?.if_name_differs).toBeUndefined();

  const ada = { ...record({ emails: ['ada@ex'] }), id: 'cus_1' };
  expect(meant(answered(), ada)).toMatchObject({ phone: '0123', answers: answered().answers });
});

test('a number that came with another name stays with the booking, and off the chosen record', () => {
  const ada = { ...record({ emails: ['ada@ex'] }), id: 'cus_1' };
  const caller = meant({ ...answered(), name: 'Bea' }, ada);
  expect(caller).toMatchObject({ phone: '0123', answers: [noToTexts] });
  expect(additionsTo(ada, caller)).toEqual({});
});

test('a yes stays while its contact detail is completed, and goes when that is replaced', () => {
  const caller = answered();
  setContact(caller, 'email', 'ada@example.org');
  setContact(caller, 'phone', '0123 456');
  expect(caller.answers).toHaveLength(3);
  setContact(caller, 'email', 'b');
  expect(caller).toMatchObject({ email: 'b', answers: [yesToCalls, noToTexts] });
  setContact(caller, 'phone', '0');
  expect(caller.answers).toEqual([noToTexts]);
});

test('only the refusal that the clerk saw may be lifted', () => {
  const yes: Answer = { channel: 'email', granted: true, wording: 'May we?' };
  const refusal = { channel: 'email', state: 'refused', at: 'Tuesday', source: 'link', wording: '' } as const;
  expect(liftsUnseenRefusal(yes, [refusal])).toBe(true);
  expect(liftsUnseenRefusal({ ...yes, replaces: 'Monday' }, [refusal])).toBe(true);
  expect(liftsUnseenRefusal({ ...yes, replaces: 'Tuesday' }, [refusal])).toBe(false);
  expect(liftsUnseenRefusal({ ...yes, channel: 'sms' }, [refusal])).toBe(false);
  expect(liftsUnseenRefusal(yes, [{ ...refusal, refused_by: 'cus_2' }])).toBe(false);
});

function picked(name: string) {
  const caller = recognised(nobody, { ...record({ name, emails: ['home@example.org'] }), id: 'cus_1' });
  return { ...caller, phone: '0123', answers: [yesToEmail, noToTexts] };
}

test.each(['Hans Schäfer', 'Käthe', ''])('“%s” over a picked customer’s name keeps only what was typed', (name) => {
  expect(renamed(picked('Käthe Schäfer'), name)).toEqual({ ...nobody, name, phone: '0123' });
});

test.each([
  ['Käthe Schäfer', 'Dr SCHAFER, Käthe'],
  ['', 'Käthe Schäfer'],
])('the customer “%s” stays picked as “%s”', (before, name) => {
  expect(renamed(picked(before), name)).toMatchObject({ customer: 'cus_1', name, email: 'home@example.org' });
});

test('the desk asks again who is meant once the name or the address has changed', () => {
  const hans = { ...nobody, name: 'Hans', email: 'home@example.org', isOtherPerson: true };
  expect(buyerOf(hans)?.if_name_differs).toBe('other_person');
  expect(buyerOf(renamed(hans, 'Lena'))?.if_name_differs).toBe('ask');
  setContact(hans, 'email', 'work@example.org');
  expect(buyerOf(hans)?.if_name_differs).toBe('ask');
  expect(buyerOf(nobody)).toBeUndefined();
});
