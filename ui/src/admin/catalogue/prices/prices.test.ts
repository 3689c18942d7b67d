//! Amounts as people write them, sums as the server reckons them, and prices that survive the way to the interface and back.
import { expect, test } from 'vitest';
import { amountOf, rateOf, textOf } from '$admin/kit/money/amounts';
import { alone, further } from '$domain/showtimes/calculate-price';
import { faults, fitted, fullHouse, keyOf, pricesOf, type Priced, regrouped, sheetOf, takenOver, type Tier, totals, widened } from './sheet';

test.each([
  ['42', 'EUR', 4200], ['42.5', 'EUR', 4250], ['42,50', 'EUR', 4250], ['€ 42,50', 'EUR', 4250], ['42.50 €', 'EUR', 4250], ['1.234,50', 'EUR', 123450], ['1,234.50', 'EUR', 123450],
  ['1.234', 'EUR', undefined], ['1,234,567', 'EUR', 123456700], ["1'234.50", 'CHF', 123450], ['1 234,50', 'EUR', 123450], ['CHF 20.-', 'CHF', 2000], ['0', 'EUR', 0], ['1,500', 'JPY', 1500],
  ['1.250', 'KWD', 1250], ['1,250.500', 'KWD', 1250500], ['42,', 'EUR', 4200],
  ['', 'EUR', undefined], ['free', 'EUR', undefined], ['-5', 'EUR', undefined], ['42,505', 'EUR', 4250500], ['4,2505', 'EUR', undefined], ['12.5', 'JPY', undefined], ['1.234.50', 'EUR', undefined], ['1,234.567,00', 'EUR', undefined], ['99999999999', 'EUR', undefined],
])('“%s” in %s is %s', (text, currency, amount) => expect(amountOf(text, currency)).toBe(amount));

test('a field shows what it would be read as', () => {
  for (const [amount, currency] of [[4250, 'EUR'], [123456, 'EUR'], [1500, 'JPY'], [1250, 'KWD'], [0, 'TRY']] as const) expect(amountOf(textOf(amount, currency), currency)).toBe(amount);
  expect([rateOf('7.5'), rateOf('7,5 %'), rateOf('100'), rateOf('101'), rateOf('x')]).toEqual([750, 750, 10000, undefined, undefined]);
});

const eur = (amount: number) => ({ amount, currency: 'EUR' });
test('fees, taxes on top and taxes in the price are reckoned as on the server', () => {
  const fees = [{ name: 'Booking', basis_points: 250 }, { name: 'Post', amount: eur(290), per: 'order' as const }];
  const on = [{ name: 'VAT', basis_points: 1900, included: false }];
  // 33.33: a fee of 0.83 (half up) and one of 1.50; taxes 6.33 and 0.44.
  expect(alone(3333, 150, fees, on)).toBe(3333 + 150 + 83 + 633 + 44 + 290 + 55);
  expect(alone(3333, 0, [], [{ name: 'VAT', basis_points: 1900, included: true }])).toBe(3333);
  expect([alone, further].map((sum) => sum(4999, 0, [{ name: 'Service', basis_points: 333, per: 'order' }, fees[1] as (typeof fees)[1]], []))).toEqual([5165 + 290, 5165]);
});

const tier = (id: string, categories: string[], price: number, more: object = {}): Tier => ({ id, name: id, categories, price: eur(price), fees: eur(0), ...more });
const rich: Priced = {
  price_tiers: [
    { id: 'a', name: 'Stalls', categories: ['Stalls', 'Box'], fees: eur(250), ticket_types: [{ id: 'full', name: 'Full', price: eur(4200), min_per_order: 1, max_per_order: 100, hidden: false, early_prices: [{ until: '2027-01-01T00:00:00.000Z', price: eur(3800) }] }, { id: 'staff', name: 'Staff', description: 'With a pass', price: eur(0), min_per_order: 1, max_per_order: 2, hidden: true }] },
    { id: 'b', name: 'Circle', categories: ['Circle'], fees: eur(0), ticket_types: [{ id: 'full', name: 'Full', price: eur(2600), min_per_order: 1, max_per_order: 100, hidden: false }] },
  ],
  fees: [{ name: 'Post', amount: eur(290), per: 'order' }], taxes: [{ name: 'VAT', basis_points: 1900, included: true, on: ['tickets', 'fees'] }],
};

test('prices that nobody touched come out as they went in', () => {
  expect(pricesOf(sheetOf(rich, ['Stalls', 'Box', 'Circle']))).toEqual(rich);
  const plain = { price_tiers: [tier('x', ['A'], 1000, { early_prices: [{ until: '2027-01-01T00:00:00.000Z', price: eur(900) }] })], fees: [], taxes: [] };
  expect(pricesOf(sheetOf(plain, ['A']))).toEqual(plain);
});

test('a category without a price has a row, and is named', () => {
  const sheet = sheetOf(rich, ['Stalls', 'Box', 'Circle', 'Gods']);
  expect(sheet.groups.map((group) => group.name)).toEqual(['Stalls', 'Circle', 'Gods']);
  expect(faults(sheet)).toEqual([{ at: 'gods/full/0', phase: 0, what: 'none', name: 'Gods' }]);
  expect(pricesOf(sheet).price_tiers).toHaveLength(2);
  // What a new date has before anybody thought of prices.
  const fresh = sheetOf({ price_tiers: [tier('price', [], 0)] }, ['Stalls', 'Circle']);
  expect(fresh.groups.map(({ id, name, cells }) => [id, name, cells])).toEqual([['price', 'Stalls', {}], ['circle', 'Circle', {}]]);
  expect(faults(fresh).map((fault) => fault.name)).toEqual(['Stalls', 'Circle']);
});

test('what is wrong is found where it is', () => {
  const sheet = sheetOf(rich, ['Stalls', 'Box', 'Circle']);
  (sheet.groups[1] as (typeof sheet.groups)[0]).cells.full = ['lots'];
  sheet.taxes.push({ name: 'Culture', kind: 'levy', rate: '5', included: false, on: ['tickets'] });
  sheet.fees.push({ name: 'Post', value: '1', share: false, per: 'ticket' });
  expect(faults(sheet).map(({ at, what }) => [at, what])).toEqual([['b/full/0', 'amount'], ['fee/1/name', 'twice'], ['tax/1/included', 'mixed']]);
});

test('a new tax needs a kind, and tickets and fees have one VAT each', () => {
  const sheet = sheetOf({ ...rich, taxes: [{ name: 'VAT', kind: 'vat', basis_points: 700, on: ['tickets'] }] }, ['Stalls', 'Box', 'Circle']);
  const withSecond = (kind: 'vat' | 'levy' | '', on: 'tickets' | 'fees') => {
    sheet.taxes[1] = { name: 'Other', kind, rate: '5', included: false, on: [on] };
    return faults(sheet).map(({ at, what }) => `${at} ${what}`);
  };
  expect(withSecond('', 'fees')).toEqual(['tax/1/kind kind']);
  expect(withSecond('vat', 'tickets')).toEqual(['tax/1/kind vat']);
  expect(withSecond('vat', 'fees')).toEqual([]);
  expect(withSecond('levy', 'tickets')).toEqual([]);
  expect(pricesOf(sheet).taxes?.map(({ kind }) => kind)).toEqual(['vat', 'levy']);
});

test('totals and a full house', () => {
  const sheet = sheetOf(rich, ['Stalls', 'Box', 'Circle']);
  const [stalls, circle] = sheet.groups as [(typeof sheet.groups)[0], (typeof sheet.groups)[0]];
  expect(totals(sheet, stalls, 'full')).toEqual({ alone: 4200 + 250 + 290, further: 4450 });
  expect(totals(sheet, stalls, 'full', 1)?.further).toBe(4050);
  expect(totals(sheet, circle, 'staff')).toBeUndefined();
  expect(fullHouse(sheet, 'full', (group) => (group === stalls ? 100 : 10))).toBe(445_000 + 26_000);
});

test('a date keeps the names and the order of its price groups', () => {
  const next = [tier('c', ['C'], 3), tier('b', ['B'], 2), tier('a', ['A'], 1)];
  expect(fitted([tier('a', ['A'], 9), tier('b', ['B'], 9)], next, false).map((of) => [of.id, of.price?.amount])).toEqual([['a', 1], ['b', 2], ['c', 3]]);
  // Other names there for the same seats.
  expect(fitted([tier('x', ['B'], 9), tier('y', ['A'], 9)], next, false).map((of) => [of.id, of.categories[0]])).toEqual([['x', 'B'], ['y', 'A'], ['c', 'C']]);
  const merged = [tier('a', ['A', 'B'], 1)];
  expect(fitted([tier('a', ['A'], 9), tier('b', ['B'], 9)], merged, false).map((of) => [of.id, of.categories])).toEqual([['a', ['A', 'B']], ['b', []]]);
  expect(fitted([tier('a', ['A'], 9), tier('b', ['B'], 9)], merged, true)).toHaveLength(1);
  // A name that another group has there already.
  const ids = fitted([tier('b', ['A'], 9)], [tier('a', ['A'], 1), tier('b', ['B'], 2)], false).map((of) => of.id);
  expect([ids[0], new Set(ids).size]).toEqual(['b', 2]);
});

test('dates with the same prices are known as such, whatever their groups are called inside', () => {
  const key = (price_tiers: Tier[]) => keyOf({ plan: 'p', price_tiers });
  expect(key([tier('a', ['A'], 1), { ...tier('old', [], 5) }])).toBe(key([{ ...tier('z', ['A'], 1), name: 'a' }]));
  expect(key([tier('a', ['A'], 1)])).not.toBe(key([tier('a', ['A'], 2)]));
});

test('prices of another event are taken over by the names of categories', () => {
  const sheet = takenOver(rich, ['CIRCLE', 'Stalls', 'Gods']);
  expect(sheet.groups.map((group) => [group.categories, group.cells.full?.[0]])).toEqual([[['Stalls'], '42.00'], [['CIRCLE'], '26.00'], [['Gods'], undefined]]);
  expect(sheet.early).toEqual([]);
  expect(takenOver({ price_tiers: [tier('all', ['Floor'], 1500)] }, ['A', 'B']).groups.map((group) => [group.categories, group.cells['']?.[0]])).toEqual([[['A', 'B'], '15.00']]);
});

test('categories change their price group, and a second kind of ticket names the first', () => {
  const sheet = sheetOf({ price_tiers: [tier('a', ['A'], 100), tier('b', ['B'], 200)] }, ['A', 'B']);
  const one = regrouped(sheet, 'B', 'a');
  expect(one.groups.map((group) => group.categories)).toEqual([['A', 'B']]);
  const two = regrouped(one, 'A', '');
  expect(two.groups.map((group) => [group.id, group.categories, group.cells['']])).toEqual([['a', ['B'], ['1.00']], ['a-2', ['A'], ['1.00']]]);
  const wide = widened(sheet, 'Full price', 'Reduced');
  expect([wide.columns.map((column) => column.id), wide.groups[0]?.cells]).toEqual([['full-price', 'reduced'], { 'full-price': ['1.00'] }]);
  expect(pricesOf(wide).price_tiers[0]?.ticket_types).toHaveLength(1);
});
