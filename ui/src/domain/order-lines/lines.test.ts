import { beforeAll, expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { loadWords } from '$lib/i18n/words.svelte';
import { chargedLines, giftLineOf, hasOnlyLines, lineName, refundedLines, showsLines } from './lines';
import { goingWith, statusOf, toCollect, wasDonated } from './line-status';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const line = (more: Partial<Schemas['OrderLine']> = {}): Schemas['OrderLine'] => ({
  line: 0,
  kind: 'extra',
  name: 'Wine',
  quantity: 3,
  refunded: 0,
  price: eur(500),
  total: eur(1_500),
  showtime: 's1',
  ...more,
});
const order = (more: object) => ({ items: [], tickets: [], ...more }) as unknown as Schemas['Order'];
const gift = line({ line: 1, kind: 'gift_voucher', name: '', quantity: 1 });
const donated = line({ line: 2, kind: 'donation', name: 'Roof', quantity: 1, instead_of: 'ref_1' });

beforeAll(() => loadWords('en'));

test('only extras are named with their quantity', () => {
  expect([line(), gift, donated].map(lineName)).toEqual(['3 × Wine', 'Gift voucher', 'Donation: Roof']);
});

test('a donated refund is not on the receipt', () => {
  expect(chargedLines(order({ lines: [line(), gift, donated] }))).toEqual([line(), gift]);
});

test('an order from the gift voucher shop is shown as if it had no lines', () => {
  const fromShop = order({ gift: {}, lines: [gift] });
  expect([showsLines(fromShop), hasOnlyLines(fromShop), giftLineOf(fromShop)]).toEqual([false, false, undefined]);
  expect(refundedLines(fromShop, [{ line: 1, quantity: 1, amount: eur(500) }])).toEqual([]);
  expect([hasOnlyLines(order({ lines: [gift] })), hasOnlyLines(order({}))]).toEqual([true, false]);
});

test('a refund names the quantity that it returns', () => {
  const refunded = [{ line: 0, quantity: 2, amount: eur(1_000) }];
  expect(refundedLines(order({ lines: [line()] }), refunded)).toEqual([{ name: '2 × Wine', amount: eur(1_000) }]);
});

test.each([
  ['unpaid', line(), 'pending'],
  ['cancelled', line(), 'failed'],
  ['to_collect', line({ refunded: 2 }), 'partly_refunded'],
  ['refunded', line({ refunded: 3 }), 'partly_refunded'],
  ['collected', line({ collected_at: '2027-01-01T20:00:00Z' }), 'paid'],
  ['instead', donated, 'refunded'],
  ['refunded', { ...donated, refunded: 1 }, 'refunded'],
  [undefined, gift, 'paid'],
])('a line is %s', (status, one, state) => expect(statusOf(one, state)).toBe(status));

test('extras that were bought later go only with the last ticket for their performance', () => {
  const tickets = ['a', 'b'].map((id) => ({ id, showtime: 's1', state: 'valid' }));
  const lines = [line({ refunded: 1 }), line({ collected_at: '2027-01-01T20:00:00Z' }), line({ showtime: 's2' })];
  const additions = ['partly_refunded', 'pending'].map((state) => ({ state, lines }));
  const whole = order({ tickets, additions });
  expect(goingWith(whole, ['a'])).toEqual([]);
  expect(goingWith(whole, ['a', 'b']).map(lineName)).toEqual(['2 × Wine']);
});

test('an extra counts as donated only if all its refunds were', () => {
  const lines = [{ line: 0 }];
  const donation = { lines, donated: eur(500) };
  const cases = [[donation], [donation, { lines }], []];
  expect(cases.map((refunds) => wasDonated(order({ refunds }), line()))).toEqual([true, false, false]);
});

test('a show’s card lists the extras that are still to collect there', () => {
  const additions = [{ state: 'paid', lines: [line(), line({ showtime: 's2' })] }];
  const whole = order({ state: 'partly_refunded', lines: [line({ refunded: 1 })], additions });
  expect(toCollect(whole, 's1').map(lineName)).toEqual(['2 × Wine', '3 × Wine']);
});
