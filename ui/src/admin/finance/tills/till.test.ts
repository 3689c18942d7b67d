import { expect, test } from 'vitest';
import { byMethod, check, suggested, takings } from './till';

const till = { currency: 'EUR', expected_cash: 10_000, methods: [] };
const nothing = { reason: '', terminal: '', stays: '' };

test('a difference needs a reason, and a reason without one is dropped', () => {
  expect(check(till, 9_500, { ...nothing, reason: ' ' })).toMatchObject({ difference: -500, gap: 'reason' });
  expect(check(till, 9_500, { ...nothing, reason: 'Wrong change' }).gap).toBeUndefined();
  expect(check(till, 10_000, { ...nothing, reason: 'Wrong change' })).toEqual({ difference: 0, reason: '', terminal: undefined, stays: 0, gap: undefined });
});

test('the float cannot be more than was counted', () => {
  expect(['100', '100.01', 'all'].map((stays) => check(till, 10_000, { ...nothing, stays }).gap)).toEqual([undefined, 'stays', 'stays']);
});

test('the terminal total is optional but must be an amount', () => {
  expect(check(till, 10_000, { ...nothing, terminal: '0' }).terminal).toBe(0);
  expect(check(till, 10_000, { ...nothing, terminal: 'x' }).gap).toBe('terminal');
});

test('a card difference needs a reason of its own', () => {
  expect(check(till, 10_000, { ...nothing, terminal: '18.50' }).gap).toBe('card_reason');
  expect(check(till, 10_000, { ...nothing, terminal: '18.50', cardReason: 'Tip' })).toMatchObject({ card_reason: 'Tip', gap: undefined });
});

test('takings are net of refunds', () => {
  const methods = [{ method: 'cash' as const, received: 3_000, received_count: 2, paid_out: 1_000, paid_out_count: 1 }];
  expect([takings({ methods }), byMethod({ methods }, 'card').received]).toEqual([2_000, 0]);
});

test('a desk that is in use is not suggested', () => {
  expect(suggested([{ desk: 'Foyer' }, { desk: 'Bar' }], [{ desk: 'Foyer' }])).toEqual({ desk: 'Bar' });
  expect(suggested([{ desk: 'Foyer' }], [{ desk: 'foyer' }])).toBeUndefined();
});
