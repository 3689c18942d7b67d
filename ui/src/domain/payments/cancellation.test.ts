import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { cancelledState, isOnlyCredited, isOnlyDeducted, splitRefund } from './cancellation';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const order = (state: string, refund: object, more = {}) =>
  ({ state, refunds: [{ amount: eur(500), ...refund }], ...more }) as unknown as Schemas['Order'];

test('an order is called refunded only if its money has gone back', () => {
  expect(cancelledState(order('refunded', {}))).toBeUndefined();
  expect(cancelledState(order('refunded', { deducted: eur(500) }))).toBe('cancelled');
  expect(cancelledState(order('refunded', { to_pay_out: true }))).toBe('cancelled');
  expect(cancelledState(order('refunded', { charged_back: eur(500) }))).toBe('cancelled');
  expect(cancelledState(order('refunded', {}, { unpaid: eur(200) }))).toBe('cancelled');
  expect(cancelledState(order('partly_refunded', { deducted: eur(500) }))).toBe('partly_cancelled');
  expect(cancelledState(order('paid', {}, { refunds: [], unpaid: eur(200) }))).toBeUndefined();
});

test('a list is headed "Refunds" if any of them gave something back', () => {
  const refunds = [{ deducted: eur(500) }, { deducted: eur(300) }, {}];
  expect(refunds.map((refund) => isOnlyDeducted(order('refunded', refund)))).toEqual([true, false, false]);
});

test('a refund first reduces what is unpaid', () => {
  expect(splitRefund(9_250, 37_000)).toEqual({ deducted: 9_250, paidBack: 0, left: 27_750 });
  expect(splitRefund(27_750, 7_750)).toEqual({ deducted: 7_750, paidBack: 20_000, left: 0 });
});

test('a voucher whose code is hidden is not the buyer’s credit', () => {
  const isCredit = (hidden: boolean) =>
    isOnlyCredited(order('refunded', { credited: [{ amount: eur(500), hidden }] }).refunds);
  expect([isCredit(false), isCredit(true)]).toEqual([true, false]);
});
