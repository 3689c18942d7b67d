// What the order page shows of the server's balance of an order.
import type { Schemas } from '$lib/api/client';
import type { Money } from '$lib/i18n/format';
import { inMoney } from '$admin/shared/orders/owed';

type Order = Schemas['Order'];
type Balance = NonNullable<Order['balance']>;
export type Open = { kind: 'none' | 'due' | 'owed' | 'to_return'; amount: Money };

const WAYS_BACK = ['refunded', 'credited', 'paid_out', 'charged_back'] as const;

/** Both sides can owe something at once. The amounts are settled separately, so they are not set off. */
export function openAmounts({ state, total, transfer, unpaid, to_return, balance }: Order): Open[] {
  const due =
    state === 'pending'
      ? (transfer?.amount ?? total)
      : balance?.written_off
        ? unpaid
        : (balance?.owed_by_buyer ?? unpaid);
  const all = [
    ['due', due],
    ['owed', balance?.owed_to_buyer],
    ['to_return', to_return],
  ] as const;
  const open = all.flatMap(([kind, amount]) => (amount?.amount ? { kind, amount } : []));
  return open.length ? open : [{ kind: 'none', amount: { ...total, amount: 0 } }];
}

/** The part of a chargeback that no refund or payment covers, even if it was written off. */
export const chargebackOwed = ({ total, unpaid, balance }: Order): Money => ({
  ...total,
  amount: Math.max(0, (balance?.owed_by_buyer.amount ?? 0) - (unpaid?.amount ?? 0)),
});

/** What is left on the gift voucher that an order bought, if cancelling would set all of it off against a chargeback. */
export function giftToSetOff(order: Order): Money | undefined {
  const left = order.state === 'paid' ? order.gift?.balance : undefined;
  return left?.amount && left.amount <= chargebackOwed(order).amount ? left : undefined;
}

/** What the customer paid for a chargeback that was then won on appeal. No refund stands for it. */
export function overpaid(order: Order): Money {
  const hasPaid = order.disputes?.length && order.invoice_payments?.length;
  const open = order.refunds.filter(({ state }) => state !== 'done');
  const inRefunds = open.reduce((total, refund) => total + inMoney(refund).amount, 0);
  const amount = hasPaid ? (order.balance?.owed_to_buyer.amount ?? 0) - inRefunds : 0;
  return { ...order.total, amount: Math.max(0, amount) };
}

export const waysBack = (balance: Balance): (typeof WAYS_BACK)[number][] =>
  WAYS_BACK.filter((way) => balance[way].amount);

/** An order that was simply paid needs no breakdown, because its list of payments says the same. */
export const needsBreakdown = (balance: Balance): boolean =>
  waysBack(balance).length > 0 ||
  balance.disputed.amount > 0 ||
  balance.unpaid_written_off.amount > 0 ||
  (balance.paid.length > 0 && (balance.owed_by_buyer.amount > 0 || balance.owed_to_buyer.amount > 0));
