import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { chargebackOwed, giftToSetOff, needsBreakdown, openAmounts, overpaid } from './balance';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const balance = (more: object = {}): Schemas['OrderBalance'] => ({
  paid: [{ method: 'online', amount: eur(5_000) }],
  refunded: eur(0),
  credited: eur(0),
  paid_out: eur(0),
  charged_back: eur(0),
  disputed: eur(0),
  owed_to_buyer: eur(0),
  owed_by_buyer: eur(0),
  repaid_twice: eur(0),
  lost_donations: eur(0),
  unpaid_written_off: eur(0),
  written_off: false,
  ...more,
});
const open = (more: object) =>
  openAmounts({ state: 'paid', total: eur(5_000), ...more } as Schemas['Order']).map(
    ({ kind, amount }) => `${kind} ${amount.amount}`,
  );

test('an order that was simply paid, or is simply unpaid, has no breakdown', () => {
  expect(needsBreakdown(balance())).toBe(false);
  expect(needsBreakdown(balance({ paid: [], owed_by_buyer: eur(5_000) }))).toBe(false);
  for (const field of ['credited', 'disputed', 'owed_by_buyer', 'owed_to_buyer', 'unpaid_written_off'])
    expect(needsBreakdown(balance({ [field]: eur(1) }))).toBe(true);
});

test('what each side owes is shown without setting it off', () => {
  expect(open({ balance: balance() })).toEqual(['none 0']);
  expect(open({ state: 'pending' })).toEqual(['due 5000']);
  expect(open({ balance: balance({ owed_by_buyer: eur(700), owed_to_buyer: eur(700) }) })).toEqual([
    'due 700',
    'owed 700',
  ]);
});

test('a chargeback that was written off is no longer to pay, but an invoice is', () => {
  const writtenOff = balance({ owed_by_buyer: eur(5_000), written_off: true });
  expect(open({ balance: writtenOff })).toEqual(['none 0']);
  expect(open({ balance: writtenOff, unpaid: eur(300) })).toEqual(['due 300']);
});

const disputed = (more: object) =>
  ({ total: eur(5_000), refunds: [], disputes: [{}], ...more }) as unknown as Schemas['Order'];

test('the chargeback is what the customer owes besides an invoice', () => {
  const owing = balance({ owed_by_buyer: eur(5_000) });
  expect(chargebackOwed(disputed({ balance: owing }))).toEqual(eur(5_000));
  expect(chargebackOwed(disputed({ balance: owing, unpaid: eur(300) }))).toEqual(eur(4_700));
  expect(chargebackOwed(disputed({ unpaid: eur(300) }))).toEqual(eur(0));
});

test('a customer has overpaid only by what no refund stands for', () => {
  const paid = { balance: balance({ owed_to_buyer: eur(900) }), invoice_payments: [{ method: 'cash', amount: 400 }] };
  expect(overpaid(disputed({ ...paid, refunds: [{ amount: eur(500), to_pay_out: true }] }))).toEqual(eur(400));
  expect(overpaid(disputed({ ...paid, refunds: [{ amount: eur(900), state: 'pending' }] }))).toEqual(eur(0));
  expect(overpaid(disputed({ ...paid, invoice_payments: [] }))).toEqual(eur(0));
});

test('the rest of a gift voucher is set off only if the chargeback covers it', () => {
  const setOff = (left: number, owed: number) =>
    giftToSetOff(
      disputed({ state: 'paid', gift: { balance: eur(left) }, balance: balance({ owed_by_buyer: eur(owed) }) }),
    );
  expect([setOff(1_600, 5_000), setOff(1_600, 1_600)]).toEqual([eur(1_600), eur(1_600)]);
  expect([setOff(1_600, 1_599), setOff(0, 5_000)]).toEqual([undefined, undefined]);
});
