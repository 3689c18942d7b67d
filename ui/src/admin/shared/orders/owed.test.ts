import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { stepName, toPayOut } from './owed';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const order = (more: object) => ({ total: eur(5_000), payments: [], refunds: [], ...more }) as unknown as Schemas['Order'];
const paid = (...kinds: [string, number][]) => ({ payments: kinds.map(([kind, amount]) => ({ kind, captured: eur(amount), reference: 'REF' })) });

test('refunds that wait at the box office are to be paid out', () => {
  const refunds = [{ amount: eur(1_000), to_pay_out: true }, { amount: eur(700) }, { amount: eur(50), to_pay_out: true }];
  expect(toPayOut(order({ refunds }))).toEqual(eur(1_050));
});

test('a failed refund is still owed', () => {
  const refunds = ['failed', 'sent', 'done'].map((state) => ({ amount: eur(700), state }));
  expect(toPayOut(order({ refunds }))).toEqual(eur(700));
});

test('what came off the invoice is not paid out', () => {
  const refunds = [{ amount: eur(5_000), deducted: eur(3_500), to_pay_out: true }];
  const partly = order({ ...paid(['invoice', 5_000]), invoice_payments: [{ method: 'card', amount: 1_500 }], refunds });
  expect(toPayOut(partly)).toEqual(eur(1_500));
});

test('the history does not call an invoice paid or refunded when no money moved', () => {
  const invoiced = order({ ...paid(['invoice', 5_000]), refunds: [{ id: 'ref', amount: eur(5_000), deducted: eur(5_000) }] });
  const names = [{ step: 'paid' }, { step: 'refunding', refund: 'ref' }, { step: 'refunded', refund: 'ref' }].map((step) => stepName(invoiced, step as Schemas['OrderStep']));
  expect(names).toEqual(['sold_on_invoice', 'tickets_cancelled', 'deducted']);
});

test('what was credited to a voucher is not paid out again', () => {
  const payments = [{ method: 'transfer', captured: eur(3_500) }, { method: 'gift', kind: 'gift', captured: eur(1_500), reference: 'REF' }];
  const refunded = order({ payments, refunds: [{ amount: eur(5_000), credited: [{ code: 'REF', amount: eur(1_500) }], to_pay_out: true }] });
  expect(toPayOut(refunded)).toEqual(eur(3_500));
});
