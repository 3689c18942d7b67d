import { expect, test, vi } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { Payment } from './payment.svelte';
import type { OwnTill } from './till.svelte';

vi.mock('$admin/shared/session/session.svelte', () => ({ may: () => true, usesOtherRegister: () => false }));

const till = { step: () => 1 } as unknown as OwnTill;
const paymentOf = (due: { amount: number }) =>
  new Payment({ due: () => ({ ...due, currency: 'EUR' }), ways: () => ['cash', 'card', 'gift'], till });

test('only the customer’s credit leaves the payment with the customer', () => {
  const payment = paymentOf({ amount: 5_000 });
  const kept = [
    { method: 'card', amount: 1_000 },
    { method: 'gift', amount: 1_000, reference: 'TYPED' },
  ] as const;
  payment.parts = [...kept, { method: 'gift', amount: 1_000, reference: 'CREDIT' }];
  payment.credit = ['CREDIT'];
  expect([payment.removeCredit(), payment.removeCredit(), payment.parts]).toEqual([true, false, kept]);
});

test('a gift voucher that stops covering the total holds the sale up', () => {
  const due = { amount: 2_000 };
  const payment = paymentOf(due);
  payment.choose('gift');
  payment.gift = { balance: 2_000 } as Schemas['GiftVoucher'];
  expect(payment.missing).toBeUndefined();
  due.amount = 2_400;
  expect(payment.missing).toBe('gift_short');
});
