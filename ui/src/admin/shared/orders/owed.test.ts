import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { stepName, toPayOut, usualPayout } from './owed';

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

test('added tickets go back the way that they were paid', () => {
  const tickets = ['a', 'b', 'c', 'd', 'e', 'f'].map((id) => ({ id, showtime: 'sho_1', tier: 'all' }));
  const added = {
    tickets,
    items: [{ showtime: 'sho_1', places: [], areas: [{ tier: 'all', quantity: 6, price: eur(1_000) }] }],
    exchanges: [{ id: 'more', tickets: [], new_tickets: ['c', 'd', 'e'] }, { id: 'swap', tickets: ['c'], new_tickets: ['f'] }],
    payments: [{ kind: 'card', captured: eur(2_000) }, { kind: 'cash', captured: eur(3_000), exchange: 'more' }],
  };
  const [card, cash] = [(amount: number) => ({ method: 'card', amount }), (amount: number) => ({ method: 'cash', amount })];
  expect(usualPayout(order(added), 1_000, false, ['e'])).toEqual([cash(1_000)]);
  expect(usualPayout(order(added), 1_000, false, ['f'])).toEqual([cash(1_000)]);
  expect(usualPayout(order(added), 1_000, false, ['a'])).toEqual([card(1_000)]);
  expect(usualPayout(order(added), 2_000, false, ['e', 'a'])).toEqual([card(1_000), cash(1_000)]);
  const refunds = [{ tickets: ['a', 'b'], paid_out: [cash(2_000)] }];
  expect(usualPayout(order({ ...added, refunds }), 2_000, false, ['d', 'e'])).toEqual([card(1_000), cash(1_000)]);
});

test('money goes back the way it came, with cash last', () => {
  const mixed = paid(['cash', 1_000], ['card', 2_500], ['gift', 1_500]);
  expect(usualPayout(order(mixed), 5_000)).toEqual([{ method: 'gift', amount: 1_500, reference: 'REF' }, { method: 'card', amount: 2_500 }, { method: 'cash', amount: 1_000 }]);
  expect(usualPayout(order({ ...mixed, refunds: [{ paid_out: [{ method: 'gift', amount: 1_500 }] }] }), 700)).toEqual([{ method: 'card', amount: 700 }]);
  expect(usualPayout(order({}), 700)).toEqual([{ method: 'cash', amount: 700 }]);
});

test('what came off the invoice is not paid out, and the rest goes back the way the invoice was paid', () => {
  const refunds = [{ amount: eur(5_000), deducted: eur(3_500), to_pay_out: true }];
  const partly = order({ ...paid(['invoice', 5_000]), invoice_payments: [{ method: 'card', amount: 1_500 }], refunds });
  expect(toPayOut(partly)).toEqual(eur(1_500));
  expect(usualPayout(partly, 1_500)).toEqual([{ method: 'card', amount: 1_500 }]);
});

test('the history does not call an invoice paid or refunded when no money moved', () => {
  const invoiced = order({ ...paid(['invoice', 5_000]), refunds: [{ id: 'ref', amount: eur(5_000), deducted: eur(5_000) }] });
  const names = [{ step: 'paid' }, { step: 'refunding', refund: 'ref' }, { step: 'refunded', refund: 'ref' }].map((step) => stepName(invoiced, step as Schemas['OrderStep']));
  expect(names).toEqual(['sold_on_invoice', 'tickets_cancelled', 'deducted']);
});

test('what was credited to a voucher is not paid out again, and a transfer goes back by transfer', () => {
  const payments = [{ method: 'transfer', captured: eur(3_500) }, { method: 'gift', kind: 'gift', captured: eur(1_500), reference: 'REF' }];
  const refunded = order({ payments, refunds: [{ amount: eur(5_000), credited: [{ code: 'REF', amount: eur(1_500) }], to_pay_out: true }] });
  expect(toPayOut(refunded)).toEqual(eur(3_500));
  expect(usualPayout(refunded, 3_500)).toEqual([{ method: 'transfer', amount: 3_500 }]);
});

test('a voucher that paid at the desk and got its balance back is not proposed again', () => {
  const mixed = paid(['cash', 3_500], ['gift', 1_500]);
  const refunds = [{ amount: eur(5_000), credited: [{ code: 'REF', amount: eur(1_500) }], to_pay_out: true }];
  expect(usualPayout(order({ ...mixed, refunds }), 3_500)).toEqual([{ method: 'cash', amount: 3_500 }]);
  expect(usualPayout(order(mixed), 500, true)).toEqual([{ method: 'cash', amount: 500 }]);
});
