import { expect, test } from 'vitest';
import { TENDERS_MAX } from '$admin/kit/limits';
import { creditParts } from './credit';

const voucher = (code: string, amount: number, currency = 'EUR') => ({ id: code, code, balance: { amount, currency } });
const due = { amount: 50, currency: 'EUR' };

test('credit pays only what is due, in its own currency, and each voucher once', () => {
  const credit = [voucher('A', 10), voucher('B', 90, 'GBP'), voucher('C', 30), voucher('D', 30), voucher('E', 5)];
  const parts = creditParts(credit, due, [{ method: 'gift', amount: 10, reference: 'A' }]);
  expect(parts.map(({ reference, amount }) => `${reference} ${amount}`)).toEqual(['C 30', 'D 10']);
});

test('many small vouchers leave room for paying the rest', () => {
  expect(
    creditParts(
      [...'ABCDEFGHIJKL'].map((code) => voucher(code, 1)),
      due,
      [],
    ),
  ).toHaveLength(TENDERS_MAX - 1);
});
