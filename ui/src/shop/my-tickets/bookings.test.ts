import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import type { Kept } from '$lib/api/kept';
import { groupBookings } from './bookings';

const NOW = Date.parse('2027-03-10T20:00:00Z');
const startOf = (day: number) => `2027-03-${day}T19:00:00Z`;

/** An order with one valid ticket for a performance on each of these days. */
const order = (id: string, days: number[], more: object = {}) =>
  ({
    id,
    booking_reference: id.toUpperCase(),
    state: 'paid',
    placed_at: startOf(10),
    items: days.map((day) => ({ showtime: `s${day}`, title: `${id} ${day}`, starts_at: startOf(day), zone: 'UTC' })),
    tickets: days.map((day) => ({ showtime: `s${day}`, state: 'valid' })),
    refunds: [],
    ...more,
  }) as unknown as Schemas['Order'];

const kept = (id: string | undefined, day: number): Kept => ({
  hold: `h${day}`,
  token: 'uht_1',
  showtime: `s${day}`,
  title: 'stored',
  startsAt: startOf(day),
  zone: 'UTC',
  ...(id ? { order: id } : {}),
});

const outline = (orders: Schemas['Order'][], now = NOW) =>
  groupBookings(orders, [], now).map(([group, rows]) => [group, ...rows.map((row) => row.status ?? row.title)]);

test('the next performance comes first, even if it has begun, and past ones follow', () => {
  expect(outline([order('a', [20, 11]), order('b', [12]), order('c', [15, 10])], NOW + 2 * 86_400_000)).toEqual([
    ['upcoming', 'b 12', 'c 15', 'a 20'],
    ['past', 'a 11', 'c 10'],
  ]);
});

test('an order without valid tickets is upcoming only while it can be paid', () => {
  const tickets = [
    { showtime: 's13', state: 'void' },
    { showtime: 's14', state: 'valid' },
  ];
  const orders = [
    order('a', [11], { state: 'pending', tickets: [] }),
    order('b', [12], { state: 'failed', tickets: [] }),
    order('c', [13, 14], { state: 'partly_refunded', tickets }),
    order('d', [], { gift: { value: { amount: 2_000, currency: 'EUR' } } }),
  ];
  expect(outline(orders)).toEqual([
    ['upcoming', 'unpaid', 'c 14'],
    ['gifts', ''],
    ['past', 'refunded', 'cancelled'],
  ]);
});

test('a performance whose refund was donated says so', () => {
  const tickets = [13, 14].map((day) => ({ id: `t${day}`, showtime: `s${day}`, state: 'void' }));
  const refunds = [{ tickets: ['t13'], donated: { amount: 2_000, currency: 'EUR' } }, { tickets: ['t14'] }];
  expect(outline([order('a', [13, 14], { state: 'refunded', tickets, refunds })])).toEqual([
    ['past', 'refunded', 'donated'],
  ]);
});

test('an order is listed once, with its token if this browser has it', () => {
  const orders = [order('a', [11]), order('a', [11]), order('b', [12])];
  const rows = groupBookings(orders, [kept('a', 11), kept('c', 13), kept(undefined, 14)], NOW)[0]?.[1];
  expect(rows?.map(({ href, title, reference }) => [href, title, reference])).toEqual([
    ['/o/a#uht_1', 'a 11', 'A'],
    ['/o/b', 'b 12', 'B'],
    ['/o/c#uht_1', 'stored', undefined],
  ]);
});

test('a show of an order with several links to its own card', () => {
  const rows = groupBookings([order('a', [11, 12])], [kept('a', 11)], NOW)[0]?.[1];
  expect(rows?.map(({ href }) => href)).toEqual(['/o/a?show=s11#uht_1', '/o/a?show=s12#uht_1']);
});

test('a postponed performance waits beyond its old date, a cancelled one is over, and a moved one has its new date', () => {
  const groups = groupBookings([order('a', [10, 11, 20])], [], NOW + 5 * 86_400_000, [
    { id: 's10', state: 'postponed', starts_at: startOf(10) },
    { id: 's11', state: 'on_sale', starts_at: startOf(25), moved_from: startOf(11) },
    { id: 's20', state: 'cancelled', starts_at: startOf(20) },
  ]);
  expect(groups).toMatchObject([
    ['upcoming', [{ change: 'moved', startsAt: startOf(25) }]],
    ['postponed', [{ change: 'postponed' }]],
    ['past', [{ change: 'cancelled' }]],
  ]);
});

test('a subscription is one row at its next date, beside single tickets for the same performance', () => {
  const days = [11, 15, 20];
  const plain = order('a', days);
  const season = {
    ...plain,
    season_tickets: [{ season_ticket: 'stk_1', package: 'pkg_1', package_name: 'Tuesdays' }],
    items: [...plain.items.map((item) => ({ ...item, package: 'pkg_1' })), plain.items[2]],
    tickets: [
      ...days.map((day) => ({ showtime: `s${day}`, starts_at: startOf(day), state: 'valid', season_ticket: 'stk_1' })),
      plain.tickets[2],
    ],
  } as Schemas['Order'];
  const rows = (day: number) =>
    groupBookings([season], [], Date.parse(startOf(day))).flatMap(([group, rows]) =>
      rows.map((row) => [group, row.title, row.startsAt, row.tickets]),
    );
  expect(rows(12)).toEqual([
    ['upcoming', 'Tuesdays', startOf(15), 1],
    ['upcoming', 'a 20', startOf(20), 1],
  ]);
  expect(rows(25).map(([group]) => group)).toEqual(['past', 'past']);
});

test('an order without places has a row of its own, which is past once it is refunded', () => {
  const lines = [{ kind: 'extra', name: 'Wine', quantity: 2 }];
  const groups = groupBookings([order('a', [], { lines }), order('b', [], { lines, state: 'refunded' })], [], NOW);
  expect(groups.map(([group, rows]) => [group, rows.map(({ title }) => title)])).toEqual([
    ['other', ['2 × Wine']],
    ['past', ['2 × Wine']],
  ]);
});
