import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { groupRefunds, losesSpace } from './refunds';

const refund = (id: string, amount: number, more: object) => ({
  id,
  amount: { amount, currency: 'EUR' },
  tickets: [],
  ...more,
});

test('the parts of a refund are added up, under the show of its own tickets', () => {
  const order = {
    items: [
      { showtime: 'moon', title: 'Moon' },
      { showtime: 'boat', title: 'Boat' },
    ],
    tickets: [
      { id: 't1', showtime: 'moon' },
      { id: 't2', showtime: 'boat' },
      { id: 't3', showtime: 'boat' },
    ],
    exchanges: [{ id: 'x', tickets: ['t1'] }],
    refunds: [
      refund('a', 7_000, { exchange: 'x' }),
      refund('b', 380, { tickets: ['t2', 't3'] }),
      refund('c', 500, {}),
      refund('d', 2_140, { part_of: 'b' }),
    ],
  } as unknown as Schemas['Order'];
  const outline = groupRefunds(order).map(({ parts, total, shows }) => [
    parts.map(({ id }) => id).join(''),
    total.amount,
    ...shows.map(({ title }) => title),
  ]);
  expect(outline).toEqual([
    ['a', 7_000, 'Moon'],
    ['bd', 2_520, 'Boat'],
    ['c', 500],
  ]);
});

test('a wheelchair space is only missed if an ordinary seat stays for its performance', () => {
  const ticket = (id: string, more = {}) => ({ id, showtime: 'a', state: 'valid', ...more }) as Schemas['Ticket'];
  const [space, seat] = [ticket('space', { seat: { attributes: ['wheelchair'] } }), ticket('seat')];
  const tickets = [space, seat, ticket('void', { state: 'void' }), ticket('later', { showtime: 'b' })];
  expect([[space], [seat], [space, seat]].map((chosen) => losesSpace({ tickets }, chosen))).toEqual([
    true,
    false,
    false,
  ]);
});
