import { expect, test } from 'vitest';
import type { Kept } from '$lib/api/kept';
import { creditOf, ordersToAsk } from './credit';

const credit = (id: string, amount: number) => ({ id, code: id, balance: { amount, currency: 'EUR' } });

test('credit that several orders name counts once, and spent credit not at all', () => {
  const orders = [
    { organization: 'a', credit: [credit('x', 500), credit('y', 0)] },
    { organization: 'a', credit: [credit('x', 500)] },
    { organization: 'b' },
  ];
  expect(creditOf(orders)).toEqual([{ ...credit('x', 500), organization: 'a' }]);
});

test('the newest orders of the organisation are asked, and older ones only if they had credit', () => {
  const kept = (order: string | undefined, more = {}) => ({ order, token: 't', organization: 'a', ...more }) as Kept;
  const all = [
    kept('0', { hasCredit: true }),
    ...[...'12345677'].map((order) => kept(order)),
    kept('8', { organization: 'b' }),
    kept(undefined),
  ];
  expect(ordersToAsk(all, 'a').map(([order]) => order)).toEqual([...'7654320']);
});
