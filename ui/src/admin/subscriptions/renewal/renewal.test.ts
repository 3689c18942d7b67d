import { expect, test } from 'vitest';
import { bodyOf, faultOf, formOf } from './deadlines';
import { seatsByMark } from './plan-outlines';
import { found, isSettled, rateOf, stepsOf } from './renewal-figures';
import type { Renewal, Right, Swaps } from './renewal';
import { numbered } from './swaps';

const ZONE = 'Europe/Berlin';
const NOW = Date.parse('2027-03-10T12:00:00Z');

test('the renewal rate stays as it is when movers and the waitlist are offered seats', () => {
  const party = (state: string, origin = 'season') => ({ state, origin, seats: [{}, {}] }) as Right;
  const others = [party('kept'), party('ordered', 'import'), party('lapsed')];
  const rate = { renewing: 4, all: 8, share: 0.5 };
  expect(rateOf([...others, party('moving')])).toEqual(rate);
  expect(rateOf([...others, party('open'), party('open', 'waitlist')])).toEqual(rate);
});

test('the timeline has no swap round if it ends with the answers, and no current phase between two', () => {
  const at = '2027-04-01T10:00:00Z';
  const steps = stepsOf({ phase: 'waiting', answer_by: at, swaps_until: at } as Renewal, NOW);
  expect(steps.map(({ phase, status }) => `${phase} ${status}`)).toEqual([
    'renewal over',
    'new_subscribers ahead',
    'single_tickets ahead',
  ]);
});

test.each([
  ['2027-03-20', undefined, 'ahead'],
  ['2027-03-20', '2027-03-01', 'ahead'],
  ['2027-03-05', undefined, 'now'],
  ['2027-03-01', '2027-03-05', 'over'],
])('new subscribers from %s, with single tickets on sale from %s, are %s', (newFrom, singlesFrom, status) => {
  const renewal = { phase: 'single_tickets', new_subscribers_from: newFrom, single_tickets_from: singlesFrom };
  expect(stepsOf(renewal as Renewal, NOW).find(({ phase }) => phase === 'new_subscribers')?.status).toBe(status);
});

test('the list finds subscribers by name, seat and what is to be done', () => {
  const rights = [
    { name: 'Zoë', state: 'open', seats: [{ label: 'Stalls A-7' }] },
    { name: 'Ben', state: 'open', email: 'ben@example.org', cancelling: true, seats: [{ label: 'Circle B-1' }] },
    { name: 'Cy', state: 'lapsed', seats: [{ label: 'Circle B-2' }] },
    { name: 'Di', state: 'waiting', seats: [] },
  ] as Right[];
  const names = (...how: [Parameters<typeof found>[1], string]) =>
    found(rights, ...how)
      .map(({ name }) => name)
      .join();
  expect([names('', ''), names('', 'zoe'), names('undecided', 'circle'), names('letter', '')]).toEqual([
    'Zoë,Ben,Cy',
    'Zoë',
    'Ben',
    'Zoë',
  ]);
  expect(names('cancelling', '')).toBe('Ben');
});

test('the suggested deadlines are on the venue’s clocks, across the change to summer time', () => {
  const form = formOf({}, NOW, ZONE);
  expect(form.newFrom).toBe('2027-04-22T10:00');
  expect(bodyOf(form, {}, ZONE)).toEqual({
    answer_by: '2027-04-07T21:59:00.000Z',
    swaps_until: '2027-04-21T21:59:00.000Z',
    offer_days: 14,
  });
  expect(bodyOf({ ...form, hasSwaps: false }, {}, ZONE).swaps_until).toBe('2027-04-07T21:59:00.000Z');
});

test('deadlines must be in order, but one that has passed may stay', () => {
  const form = formOf({}, NOW, ZONE);
  const fault = (change: object) => faultOf({ ...form, ...change }, {}, NOW, ZONE)?.why;
  expect(
    [{}, { answerBy: '2027-03-01T10:00' }, { swapsUntil: form.answerBy }, { newFrom: form.answerBy }].map(fault),
  ).toEqual([undefined, 'past', 'swaps', 'new']);
  const saved = { answer_by: '2027-03-01T10:00:30Z', swaps_until: '2027-03-20T10:00:00Z' };
  expect(faultOf(formOf(saved, NOW, ZONE), saved, NOW, ZONE)).toBeUndefined();
  expect(bodyOf(formOf(saved, NOW, ZONE), saved, ZONE)).toMatchObject(saved);
});

test.each([
  ['2027-04-15T17:30:00Z', { answerBy: '2027-04-07T23:59', hasSwaps: true, swapsUntil: '2027-04-14T23:59' }],
  ['2027-03-15T18:30:00Z', { answerBy: '2027-03-14T23:59', hasSwaps: false }],
  ['2027-03-10T18:30:00Z', { answerBy: '2027-03-10T19:30', hasSwaps: false }],
])('no deadline is suggested or accepted after a first performance at %s', (first_starts_at, suggested) => {
  const saved = { first_starts_at };
  const form = formOf(saved, NOW, ZONE);
  const fault = (change: object) => faultOf({ ...form, ...change }, saved, NOW, ZONE);
  expect(form).toMatchObject(suggested);
  expect(fault({})).toBeUndefined();
  expect(fault({ answerBy: '2027-04-16T10:00' })).toEqual({ field: 'answerBy', why: 'late' });
  expect(fault({ hasSwaps: true, swapsUntil: '2027-04-16T10:00' })).toEqual({ field: 'swapsUntil', why: 'late' });
});

test('seats beyond the map, or with an unknown mark, are no subscriber’s', () => {
  expect(seatsByMark('ku?k', 5)).toMatchObject({ kept: [0, 3], undecided: [1], none: [2, 4] });
});

test('a chain that failed keeps its numbers but does not count as moved', () => {
  const chains = [{ moves: [{ right: 'a' }, { right: 'b' }], failed: 'taken' }, { moves: [{ right: 'c' }] }];
  const round = numbered({ chains, staying: [{ right: 'd' }] } as Swaps);
  expect(round).toMatchObject({ asked: 4, moves: [{ number: 3 }], stays: [{ number: 4 }] });
});

test('there is nothing to open once everybody has paid elsewhere', () => {
  const some = { rights: 2, seats: 3 };
  expect(isSettled({ phase: 'preparing', counts: { kept: some, ended: some } })).toBe(true);
  expect(isSettled({ phase: 'preparing', counts: { kept: some, draft: some } })).toBe(false);
  expect(isSettled({ phase: 'renewal', counts: { kept: some } })).toBe(false);
});
