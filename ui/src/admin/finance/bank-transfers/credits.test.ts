import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { candidates, decisionsFor, inFours, isFoundBy, undecided } from './credits';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const credit = (more: object = {}) => ({ state: 'unmatched', payer: 'SEDGE WANDA', amount: eur(2_000), rest: eur(2_000), orders: [], ...more }) as unknown as Schemas['BankCredit'];
const order = (id: string, name: string, amount: object | undefined) =>
  ({ id, booking_reference: 'K7TM-4QXP', buyer: { name }, state: amount ? 'pending' : 'paid', payments: [], transfer: amount && { amount, reference: 'RF18 5390 0754' } }) as unknown as Schemas['Order'];

test('the payer’s own order is proposed first, then one with the same amount', () => {
  const orders = [order('other', 'Ivo Juniper', eur(900)), order('amount', 'Otis Yarrow', eur(2_000)), order('name', 'Wanda Sedge', eur(3_000))];
  expect(candidates(credit(), [...orders, ...orders]).map(({ id }) => id)).toEqual(['name', 'amount', 'other']);
});

test('orders that were paid another way, are in another currency or are already linked to the credit are not proposed', () => {
  const orders = [order('paid', 'Wanda Sedge', undefined), order('francs', 'Wanda Sedge', { amount: 2_000, currency: 'CHF' }), order('linked', 'Wanda Sedge', eur(500))];
  expect(candidates(credit({ state: 'short', orders: [{ id: 'linked' }] }), orders)).toEqual([]);
});

test('a paid order is proposed if the transfer may have been recorded for it by hand', () => {
  const orders = [order('amount', 'Otis Yarrow', eur(2_000)), order('recorded', 'Wanda Sedge', undefined)];
  expect(candidates(credit({ suggestions: [{ order: 'recorded', recorded: true }] }), orders).map(({ id }) => id)).toEqual(['recorded', 'amount']);
});

test('a cancelled order on invoice can take a credit', () => {
  const cancelled = { ...order('cancelled', 'Wanda Sedge', undefined), state: 'refunded', total: eur(2_000), payments: [{ kind: 'invoice' }] } as Schemas['Order'];
  expect(candidates(credit(), [cancelled])).toEqual([cancelled]);
});

test('a reversal is money going out, and cannot be assigned', () => {
  expect(undecided(credit({ doubt: 'reversal' }))).toEqual(eur(-2_000));
  expect(['unmatched', 'ignored'].map((state) => decisionsFor(credit({ state, doubt: 'reversal' })))).toEqual([['ignore'], []]);
});

test('an order is found by its buyer or by a part of its reference', () => {
  expect(['sedge', '185390', 'rf18 53', 'k7tm 4qxp', 'Juniper'].map((search) => isFoundBy(order('ord_1', 'Wanda Sedge', eur(1)), search))).toEqual([true, true, true, true, false]);
});

test('an IBAN is shown in groups of four', () => expect(['at611904300234573201', 'AT61 1904 3002 3457 3201'].map(inFours)).toEqual(Array(2).fill('AT61 1904 3002 3457 3201')));

test('a payment that came back can be assigned to a cash sale, but not to an order that was never sold', () => {
  const amount = { amount: 2_000, currency: 'EUR' };
  const sold = { id: 'sold', state: 'refunded', buyer: {}, payments: [{ method: 'box_office', kind: 'cash' }], tickets: [{}], total: amount };
  const orders = [sold, { ...sold, id: 'unsold', state: 'failed', tickets: [] }] as unknown as Schemas['Order'][];
  const found = (doubt?: string) => candidates({ state: 'unmatched', amount, orders: [], doubt } as unknown as Schemas['BankCredit'], orders).map(({ id }) => id);
  expect([found('returned'), found()]).toEqual([['sold'], []]);
});
