import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import {
  allowanceOf,
  countToCome,
  nextEvening,
  nightsOf,
  renewalOf,
  type SeasonTicket,
  soldSeats,
} from './season-showtimes';

const at = (day: number, hour = 19) => `2027-03-${day}T${hour}:00:00Z`;
const evening = (day: number, status = 'upcoming', more: object = {}) => ({
  showtime: `s${day}`,
  starts_at: at(day),
  status,
  card_admits: status === 'upcoming',
  ...more,
});
const ticket = (evenings: object[], more: object = {}) =>
  ({ evenings, returns_left: 0, ...more }) as unknown as SeasonTicket;

test('seats share a date’s row, and a line if the same has become of them', () => {
  const tickets = [
    ticket([evening(11), evening(12), evening(14)]),
    ticket([evening(11), evening(12, 'passed_on', { holder: { name: 'Sam' } }), evening(13)]),
  ];
  const { coming } = nightsOf(tickets, Date.parse(at(10)));
  expect(coming.map(({ first, groups }) => [first.showtime, ...groups.map(({ length }) => length)])).toEqual([
    ['s11', 2],
    ['s12', 1, 1],
    ['s13', 1],
    ['s14', 1],
  ]);
});

test('the clock decides what is past, but a postponed date is still to come and a refunded one is not', () => {
  const own = ticket([evening(10, 'postponed'), evening(11), evening(12, 'used'), evening(13, 'refunded')]);
  const { coming, past } = nightsOf([own], Date.parse(at(12, 21)));
  expect([coming, past].map((nights) => nights.map(({ first }) => first.showtime))).toEqual([
    ['s10', 's12'],
    ['s11', 's13'],
  ]);
});

test('cancelled and resold dates are listed, but not counted as dates to come', () => {
  const own = ticket([evening(11), evening(12, 'cancelled'), evening(13, 'resold'), evening(14, 'returned')]);
  const { coming } = nightsOf([own], Date.parse(at(10)));
  expect([coming.length, countToCome(coming)]).toEqual([4, 2]);
});

test('the card names the next date that its holder goes to', () => {
  const own = ticket([evening(11, 'used'), evening(12, 'returned'), evening(13, 'cancelled'), evening(14)]);
  const next = (day: number, hour: number) => nextEvening(own, Date.parse(at(day, hour)))?.showtime;
  expect([next(11, 21), next(12, 10), next(15, 10)]).toEqual(['s11', 's14', undefined]);
  const twice = ticket([evening(11, 'used', { showtime: 'matinee', starts_at: at(11, 15) }), evening(11)]);
  expect(nextEvening(twice, Date.parse(at(11, 18)))?.showtime).toBe('s11');
});

test('the allowance is what every season ticket still has', () => {
  const using = (used: number, fee: number, returns_left = 2) =>
    ticket([], { returns_left, exchanges: { used, max: 3, free: 1, fee: { amount: fee } } });
  expect(allowanceOf([using(0, 200)])).toMatchObject({ exchanges: { left: 3, freeLeft: 1 }, differs: false });
  expect(allowanceOf([using(1, 0)]).exchanges).toMatchObject({ left: 2, freeLeft: 2 });
  expect(allowanceOf([using(0, 200, 1), using(2, 200)])).toMatchObject({
    exchanges: { left: 1, freeLeft: 0 },
    returns: 1,
    differs: true,
  });
  expect(allowanceOf([ticket([])]).exchanges).toBeUndefined();
});

test('a seat counts as sold only if the ticket has moved since it was last given back', () => {
  const own = [{ id: 't', label: '103' }] as Schemas['Ticket'][];
  const step = (step: string, more: object = {}) => ({ at: at(10), by: 'node', ticket: 't', step, ...more });
  const [returned, moved] = [step('returned'), (from: string, more = {}) => step('reseated', { from, ...more })];
  expect(soldSeats(own, [returned, moved('104'), moved('105')])).toEqual([{ sold: '104', label: '103' }]);
  for (const history of [
    [returned],
    [moved('104')],
    [returned, moved('104'), step('taken_back'), returned],
    [returned, moved('103'), moved('104')],
    [returned, moved('104', { ticket: 'other' })],
    [returned, moved('104', { by: 'usr_1' })],
  ])
    expect(soldSeats(own, history)).toEqual([]);
});

test('nothing leads to a renewal whose seats have been released', () => {
  const shown = (state: string) => renewalOf([{ renewal: { state } } as SeasonTicket])?.state;
  expect(['open', 'paused', 'lapsed', 'ended'].map(shown)).toEqual(['open', 'paused', undefined, undefined]);
});
