// The API has a refund for each payment that money goes back to. A buyer knows only the one that they asked for.
import type { Schemas } from '$lib/api/client';
import { sum } from '$lib/i18n/format';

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

/** Whether the buyer gives up a wheelchair space, and keeps an ordinary seat for the same performance. */
export function losesSpace({ tickets }: Pick<Schemas['Order'], 'tickets'>, givenUp: Schemas['Ticket'][]): boolean {
  const isSpace = ({ seat }: Schemas['Ticket']) => seat?.attributes?.includes('wheelchair');
  const kept = tickets.filter((one) => one.state === 'valid' && !givenUp.some(({ id }) => id === one.id));
  return givenUp.some(
    (one) => isSpace(one) && kept.some((other) => other.showtime === one.showtime && !isSpace(other)),
  );
}

/** Only money can be donated, so not what is still owed or was paid by gift voucher alone. */
export const mayDonate = ({ total, unpaid, payments }: Schemas['Order']): boolean =>
  total.amount > 0 && !unpaid && payments.some(({ kind }) => kind !== 'gift');
