import { expect, test } from 'vitest';
import { withDefaults } from './defaults';
import { faults, fitted, pricesOf, type Sheet, sheetOf, takenOver, type Tier, totals } from './sheet';

const price = { amount: 900, currency: 'EUR' };
const band = (id: string, hidden: boolean): Tier => ({
  id,
  name: id,
  categories: [id],
  ticket_types: [
    { id: 'early', name: 'Early', price, quota: 50 },
    { id: 'full', name: 'Full', price },
    { id: 'guest', name: 'Guest', price, hidden },
  ],
});
const tiers = [band('A', true), band('B', false)];

test('editing keeps quotas, and types that only some bands hide', () => {
  expect(pricesOf(sheetOf({ price_tiers: tiers }, ['A', 'B'])).price_tiers).toMatchObject(tiers);
});

test('each band needs a public type without a quota', () => {
  const sheet = sheetOf({ price_tiers: tiers }, ['A', 'B']);
  Object.assign(sheet.columns[1] ?? {}, { quota: '0' });
  expect(faults(sheet)).toMatchObject([{ what: 'unlimited', name: 'A' }]);
});

test('a band that has lost its seats follows the new quota', () => {
  const sheet = sheetOf({ price_tiers: tiers }, ['A']);
  Object.assign(sheet.columns[0] ?? {}, { quota: '7' });
  expect(fitted(tiers, pricesOf(sheet).price_tiers, false).map((tier) => tier.ticket_types?.[0]?.quota)).toEqual([
    7, 7,
  ]);
});

test('defaults are only filled in where there are no prices', () => {
  const defaults = { fees: [{ name: 'Fee', amount: { amount: 150, currency: 'GBP' } }], taxes: [] };
  expect(withDefaults({ price_tiers: tiers }, defaults).fees).toBeUndefined();
  expect(sheetOf(withDefaults({ price_tiers: [] }, defaults), ['A'])).toMatchObject({
    currency: 'GBP',
    fees: [{ value: '1.50' }],
  });
});

test('a type for companions stays one when prices are edited or taken over, and is never a band’s only type', () => {
  const sheet = sheetOf({ price_tiers: tiers }, ['A', 'B']);
  Object.assign(sheet.columns[1] ?? {}, { companion: true });
  expect(faults(sheet)).toMatchObject([{ what: 'unlimited', name: 'A' }]);
  const flags = (of: Sheet) => pricesOf(of).price_tiers.map((tier) => tier.ticket_types?.[1]?.companion);
  const copy = takenOver(pricesOf(sheet), ['a', 'b']);
  expect(flags(copy)).toEqual([true, true]);
  Object.assign(copy.columns[1] ?? {}, { companion: false });
  expect(flags(copy)).toEqual([undefined, undefined]);
});

test('a companion pays no fees', () => {
  const fees = [
    { name: 'Ticket', per: 'ticket' as const, amount: { ...price, amount: 100 } },
    { name: 'Order', per: 'order' as const, amount: { ...price, amount: 200 } },
  ];
  const sheet = sheetOf({ price_tiers: tiers, fees }, ['A', 'B']);
  const shown = () => sheet.groups.map((group) => totals(sheet, group, 'full'))[0];
  expect(shown()).toEqual({ alone: 1200, further: 1000 });
  Object.assign(sheet.columns[1] ?? {}, { companion: true });
  expect(shown()).toEqual({ alone: 900, further: 900 });
});

test('editing keeps price steps, also two of one size, and a copy keeps those without a date', () => {
  const [less, least] = [
    { ...price, amount: 800 },
    { ...price, amount: 700 },
  ];
  const steps = [
    { tickets: 5, price: least },
    { tickets: 5, price: less },
  ];
  const early_prices = [...steps, { until: '2027-01-01T00:00:00.000Z', price: { ...price, amount: 850 } }];
  const price_tiers = [{ id: 'a', name: 'A', categories: ['A'], price, early_prices }];
  const sheet = sheetOf({ price_tiers }, ['A']);
  expect([faults(sheet), pricesOf(sheet).price_tiers[0]?.early_prices]).toEqual([[], early_prices]);
  expect(pricesOf(takenOver({ price_tiers }, ['A'])).price_tiers[0]?.early_prices).toEqual(steps);
});

test('a type that is no longer for the desk is public again', () => {
  const ticket_types = [
    { id: 'full', name: 'Full', price },
    { id: 'gate', name: 'Gate', price, hidden: true, desk_only: true },
  ];
  const sheet = sheetOf({ price_tiers: [{ ...band('A', false), ticket_types }] }, ['A']);
  expect(pricesOf(sheet).price_tiers[0]?.ticket_types).toEqual(ticket_types);
  Object.assign(sheet.columns[1] ?? {}, { desk: false });
  expect(pricesOf(sheet).price_tiers[0]?.ticket_types?.[1]).toEqual({ id: 'gate', name: 'Gate', price, hidden: false });
});

test('an early price without a regular one is pointed out, because its ticket type would be lost', () => {
  const sheet = sheetOf({ price_tiers: tiers }, ['A']);
  sheet.early = [{ until: '', tickets: '100' }];
  Object.assign(sheet.groups[0]?.cells ?? {}, { guest: ['', '25'] });
  expect(faults(sheet)).toEqual([{ at: 'A/guest/0', phase: 0, what: 'usual', name: 'A, Guest' }]);
});
