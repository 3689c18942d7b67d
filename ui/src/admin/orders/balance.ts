// What the order page shows of the server's balance of an order.
import type { Schemas } from '../../api/client';
import type { Money } from '../../i18n/format';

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

export const waysBack = (balance: Balance): (typeof WAYS_BACK)[number][] =>
  WAYS_BACK.filter((way) => balance[way].amount);

/** An order that was simply paid needs no breakdown, because its list of payments says the same. */
export const needsBreakdown = (balance: Balance): boolean =>
  waysBack(balance).length > 0 ||
  balance.disputed.amount > 0 ||
  (balance.paid.length > 0 && (balance.owed_by_buyer.amount > 0 || balance.owed_to_buyer.amount > 0));
