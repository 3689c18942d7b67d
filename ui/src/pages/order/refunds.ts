// The API has a refund for each payment that money goes back to. A buyer knows only the one that they asked for.
import type { Schemas } from '../../api/client';
import { sum } from '../../i18n/format';

type Refund = Schemas['Refund'];
export type RefundGroup = { first: Refund; parts: Refund[]; total: Schemas['Money']; shows: Schemas['OrderItem'][] };

/** Each refund with its parts, their total, and the shows of the tickets that were given up. */
export function groupRefunds(
  order: Pick<Schemas['Order'], 'refunds' | 'exchanges' | 'tickets' | 'items'>,
): RefundGroup[] {
  const { refunds, exchanges, tickets, items } = order;
  const isPart = ({ part_of }: Refund) => refunds.some(({ id }) => id === part_of);
  return refunds
    .filter((refund) => !isPart(refund))
    .map((first) => {
      const parts = [first, ...refunds.filter(({ part_of }) => part_of === first.id)];
      const givenUp = exchanges?.find(({ id }) => id === first.exchange)?.tickets ?? first.tickets;
      const showtimes = new Set(tickets.filter(({ id }) => givenUp.includes(id)).map(({ showtime }) => showtime));
      const amounts = parts.map(({ amount }) => amount);
      return {
        first,
        parts,
        total: sum(amounts, first.amount.currency),
        shows: [...showtimes].flatMap((id) => items.find(({ showtime }) => showtime === id) ?? []),
      };
    });
}

/** Only money can be donated, so not what is still owed or was paid by gift voucher alone. */
export const mayDonate = ({ total, unpaid, payments }: Schemas['Order']): boolean =>
  total.amount > 0 && !unpaid && payments.some(({ kind }) => kind !== 'gift');
