import { beforeAll, expect, test } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import { reductionLines } from './reductions';

const amount = { amount: 500, currency: 'EUR' };
beforeAll(() => loadWords('en'));

test('each reason is named, and an unknown one is a discount', () => {
  const reasons = [{ reason: 'voucher', code: 'HALF' }, { reason: 'voucher' }, { reason: 'lottery' }];
  const lines = reductionLines({ reductions: reasons.map((one) => ({ ...one, amount })), fees_waived: true });
  expect(lines.map(({ name }) => name)).toEqual(['Promo code HALF', 'Promo code', 'Discount', 'Fees waived']);
});

test('the savings of two schemes are one line', () => {
  const saving = { reason: 'membership', amount };
  expect(reductionLines({ reductions: [saving, saving] })).toEqual([{ name: 'Member’s saving', amount: '−€10.00' }]);
});
