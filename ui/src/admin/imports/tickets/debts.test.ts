import { expect, test } from 'vitest';
import { ticketOf } from '$admin/shared/spreadsheets/columns';
import { tableOfPretix } from './pretix';
import type { Answers } from './review';
import { read } from './testing';

/** For each ticket its price and debt as they are sent, and last the number of open questions. */
function sent(file: Parameters<typeof read>[0], answers?: Answers): (string | number)[] {
  const { sold, open } = read(file, answers).review;
  const tickets = sold.map((entry) => {
    const { price = '?', price_covers, unpaid, owes, owes_is_for_order } = ticketOf(entry, undefined);
    const debt = unpaid ? 'unpaid' : owes && `${owes_is_for_order ? 'order owes' : 'owes'} ${owes}`;
    return [price + (price_covers ? `/${price_covers}` : ''), debt].filter(Boolean).join(' ');
  });
  return [...tickets, open];
}

test('a status says that tickets are unpaid, unless staff say otherwise', () => {
  const file = 'Order,Price,Status\n1,20,paid\n2,30,offen\n3,40,reserved';
  expect(sent(file)).toEqual(['20', '30 unpaid', 0]);
  expect(sent(file, { statuses: { paid: 'unsold', offen: 'sold', reserved: 'unpaid' } })).toEqual([
    '30',
    '40 unpaid',
    0,
  ]);
  expect(sent('Order,Price,Paid\n1,20,Yes\n2,30,No')).toEqual(['20', '30 unpaid', 0]);
});

test('an unpaid ticket for which nothing was paid has no price, and is not free', () => {
  expect(sent('Order,Amount paid,Status\n1,0.00,paid\n2,0.00,unpaid')).toEqual(['0.00', '? unpaid', 0]);
});

test('pending orders from pretix are unpaid, but not their merchandise or those that await approval', () => {
  const order = (item: number, more = {}) => ({ code: 'A', status: 'n', positions: [{ item, price: '9' }], ...more });
  const items = [{ id: 1 }, { id: 2, admission: false }];
  const event = { name: 'Lear', items, orders: [order(1), order(2), order(1, { require_approval: true })] };
  expect(sent(tableOfPretix(JSON.stringify({ event })) ?? [])).toEqual(['9 unpaid', 0]);
});

test.each([
  ['Price,Balance due', '1,20,\n2,20,0.00\n3,20,"12,50 €"', ['20', '20', '20 owes 12.5', 0]],
  ['Price,Balance due', '1,20,5\n1,20,10', ['20 owes 5', '20 owes 10', 0]],
  ['Price,Balance due', '1,20,30\n1,20,', ['20 order owes 30', '20 order owes 30', 0]],
  ['Price,Balance due', '1,20,-5', ['20 owes -5', 0]],
  ['Price,Order still owes', '1,20,15\n1,20,15', ['20 order owes 15', '20 order owes 15', 0]],
  ['Price,Order still owes', '1,20,15\n1,20,5', ['20 order owes 15', '20 order owes 5', 0]],
  ['Price,Balance due,Status', '1,20,5,unpaid\n2,20,,unpaid\n3,20,0,unpaid', ['20 owes 5', '20 unpaid', '20', 0]],
  ['Qty,Seat,Total,Balance due', '1,3,1-3,60,10', ['60/3 owes 3.34', '60/3 owes 3.33', '60/3 owes 3.33', 0]],
  ['Amount paid,Balance due', '1,10,20\n2,,30\n3,30,', ['30 owes 20', '30 owes 30', '30', 0]],
  ['Price,Amount paid,Balance due', '1,30.00,10,20\n2,30.00,10,5', ['30.00 owes 20', '15 owes 5', 0]],
  ['Price,Paid so far', '1,30,10\n2,30,\n3,30,31', ['30 owes 20', '30 owes 30', '30', 0]],
])('debts under "%s" in %j', (headings, lines, expected) => {
  expect(sent(`Order,${headings}\n${lines}`)).toEqual(expected);
});

test('an amount that the lines of an order repeat is asked about', () => {
  const file = 'Order,Price,Balance due\n1,20,15\n1,20,15';
  expect(sent(file).at(-1)).toBe(1);
  expect(sent(file, { owedFor: 'line' })).toEqual(['20 owes 15', '20 owes 15', 0]);
  expect(sent(file, { owedFor: 'order' })).toEqual(['20 order owes 15', '20 order owes 15', 0]);
  const paid = 'Order,Price,Paid so far\n1,20,15\n1,20,15';
  expect(sent(paid, { owedFor: 'order' })).toEqual(['20 order owes 25', '20 order owes 25', 0]);
});

test('less paid than the price is asked about', () => {
  const file = 'Order,Price,Amount paid\n1,30,30\n2,30,10';
  expect(read(file).review).toMatchObject({ open: 1, shortfall: { heading: 'Price', lines: [3] } });
  expect(sent(file, { isDiscount: true })).toEqual(['30', '10', 0]);
  expect(sent('Order,Price,Amount paid\n1,30,32')).toEqual(['32', 0]);
});

test.each([
  ['Amount due', ['owes']],
  ['Balance', ['owes']],
  ['Unpaid amount', ['owes']],
  ['Deposit', ['paid_so_far']],
  ['Due date', []],
  ['Showing', []],
])('a column "%s" may be %j', (heading, suspected) => {
  const { suspects } = read(`Order,Price,${heading}\n1,30,10`).review;
  expect(suspects.map((column) => column.suspected)).toEqual(suspected);
});
