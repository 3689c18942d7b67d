import { expect, test } from 'vitest';
import { paidBack } from './refund';

const euros = (amount: number) => ({ amount, currency: 'EUR' });

test('what went to a gift voucher or came back by a chargeback is not paid back as well', () => {
  const credited = [{ code: 'A', amount: euros(5000) }];
  expect(paidBack({ amount: euros(7470), credited })).toEqual(euros(2470));
  expect(paidBack({ amount: euros(7470), credited, charged_back: euros(2470) })).toEqual(euros(0));
  expect(paidBack({ amount: euros(7470) })).toEqual(euros(7470));
});
