import { expect, test } from 'vitest';
import {
  balanceChange,
  cashChange,
  fromBank,
  isLockedByClosing,
  mistakesOf,
  type Posting,
  type Tender,
} from './correction-effect';

const posting = (kind: Posting['kind'], amount: number, method: Tender['method'], more: Partial<Posting> = {}) =>
  ({ kind, amount, tenders: [{ method, amount: Math.abs(amount) }], reversible: true, ...more }) as Posting;

test('only a payment of an invoice can have the wrong amount', () => {
  expect(mistakesOf(posting('invoice_payment', 1, 'cash', { changeable_amount: 1 }))).toEqual([
    'amount',
    'method',
    'never',
  ]);
  expect(mistakesOf(posting('payout', -1, 'cash'))).toEqual(['never']);
  expect(mistakesOf(posting('sale', 1, 'cash', { reversible: false }))).toEqual([]);
});

test('the balance changes by what was not really paid', () => {
  expect(balanceChange(posting('invoice_payment', 3_000, 'cash'), 'amount', [{ method: 'cash', amount: 300 }])).toBe(
    2_700,
  );
  expect(balanceChange(posting('payout', -500, 'cash'), 'never', [])).toBe(-500);
  expect(balanceChange(posting('sale', 500, 'cash'), 'method', [{ method: 'invoice', amount: 500 }])).toBe(500);
});

test('cash is rounded as in the till, and a reversed payout puts it back', () => {
  expect(cashChange(posting('sale', 503, 'card', { cash_step: 5 }), [{ method: 'cash', amount: 503 }])).toBe(505);
  expect(cashChange(posting('payout', -500, 'cash'), [])).toBe(500);
});

test('a transfer from a statement is listed beside an equal one that staff recorded', () => {
  const transfer: Tender = { method: 'transfer', amount: 300 };
  expect(fromBank([transfer, transfer], [posting('invoice_payment', 300, 'transfer')])).toEqual([transfer]);
});

test('a sale says why it cannot be corrected once its till is closed', () => {
  const sale = (more: Partial<Posting>) => posting('sale', 1, 'cash', { reversible: false, till: 'till', ...more });
  const sales = [{ till_open: false }, { till_open: true, changeable_amount: 1 }, { till: null, till_open: false }];
  expect(sales.map((more) => isLockedByClosing(sale(more)))).toEqual([true, false, false]);
});
