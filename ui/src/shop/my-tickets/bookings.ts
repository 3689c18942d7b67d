// The rows of "My tickets": one for each performance of an order, and one for each subscription, gift voucher and order
// without places.
import type { Schemas } from '$lib/api/client';
import type { Kept } from '$lib/api/kept';
import { localZone as zone } from '$lib/i18n/format';
import { hasOnlyLines, isDonated, lineName, linesOf } from '$domain/order-lines/lines';
import { currentItems, isOnResale, packageOf, packagesIn } from '$domain/orders/items';
import type { Received } from './received-tickets';

type Order = Schemas['Order'];
export type Performance = Pick<
  Schemas['Showtime'],
  'id' | 'state' | 'starts_at' | 'runs_until' | 'moved_from' | 'choice'
>;

export type Booking = {
  key: string;
  /** For a ticket that somebody passed on, the id of that ticket. */
  order: string;
  received?: Received;
  href: string;
  title: string;
  showtime?: string;
  /** The id of a subscription. Its row has the time of its next date, and counts season tickets. */
  package?: string;
  isPass?: boolean;
  /** A date of a subscription, which is listed only while the buyer has a choice to make. */
  isInSeason?: boolean;
  /** What has happened to the performance. */
  change?: 'cancelled' | 'postponed' | 'moved' | undefined;
  /** Whether the buyer is asked what is to become of the tickets. */
  hasChoice?: boolean;
  /** For a gift voucher, when it was ordered. */
  startsAt: string;
  /** The end of a performance of several days. */
  runsUntil?: string | null;
  zone: string;
  giftValue?: Schemas['Money'] | undefined;
  /** An order for extras or a donation alone. `startsAt` is when it was placed. */
  isOther?: boolean;
  /** This and the following are missing until the order has been loaded. */
  reference?: string;
  /** Valid tickets. */
  tickets?: number;
  status?: 'unpaid' | 'cancelled' | 'refunded' | 'donated' | 'resale' | undefined;
};
export type Group = 'upcoming' | 'postponed' | 'gifts' | 'other' | 'past';

/** A performance that has begun stays at the top for latecomers and for the interval. */
export const UPCOMING_AFTER_START_MS = 6 * 3_600_000;
const GROUPS: Group[] = ['upcoming', 'postponed', 'gifts', 'other', 'past'];

/** With `showtime`, the order's page opens at that show. */
export const orderLink = (order: string, token?: string, showtime?: string): string =>
  `/o/${order}${showtime ? `?show=${showtime}` : ''}${token ? `#${token}` : ''}`;

function statusOf(order: Order, hasValidTickets: boolean, tickets: Order['tickets'] = []): Booking['status'] {
  if (order.state === 'pending') return 'unpaid';
  if (order.state === 'cancelled' || order.state === 'failed') return 'cancelled';
  if (!hasValidTickets && tickets.length && isDonated(order, tickets)) return 'donated';
  return order.state === 'refunded' || !(hasValidTickets || order.gift) ? 'refunded' : undefined;
}

function fromPackages(order: Order, token: string | undefined, now: number, performances: Performance[]): Booking[] {
  return [...packagesIn(order)].map(([id, title]) => {
    const items = order.items.filter((item) => item.package === id);
    const own = order.tickets.filter(
      (one) => packageOf(order, one) === id && (one.state === 'valid' || isOnResale(one)),
    );
    const dates = (own.length ? own : items).map(
      ({ showtime, starts_at }) => performances.find((one) => one.id === showtime) ?? { starts_at, state: undefined },
    );
    const starts = dates
      .filter(({ state }) => state !== 'cancelled')
      .map(({ starts_at }) => starts_at)
      .sort((a, b) => Date.parse(a) - Date.parse(b));
    const next = starts.find((at) => Date.parse(at) + UPCOMING_AFTER_START_MS > now);
    return {
      key: order.id + id,
      order: order.id,
      href: orderLink(order.id, token),
      reference: order.booking_reference,
      package: id,
      ...(order.season_tickets?.some((seat) => seat.package === id && seat.pass) ? { isPass: true } : {}),
      title,
      startsAt: next ?? starts.at(-1) ?? items[0]?.starts_at ?? order.placed_at,
      change: !next && dates.some(({ state }) => state === 'postponed') ? 'postponed' : undefined,
      zone: items[0]?.zone ?? 'UTC',
      tickets: new Set(own.map(({ season_ticket }) => season_ticket)).size,
      status: statusOf(order, own.length > 0),
    };
  });
}

function fromOrder(order: Order, token?: string): Booking[] {
  const common = { order: order.id, href: orderLink(order.id, token), reference: order.booking_reference };
  if (order.gift) {
    const status = statusOf(order, false);
    return [
      { ...common, key: order.id, title: '', startsAt: order.placed_at, zone, giftValue: order.gift.value, status },
    ];
  }
  if (hasOnlyLines(order)) {
    const [title, status] = [linesOf(order).map(lineName).join(' · '), statusOf(order, true)];
    return [{ ...common, key: order.id, title, startsAt: order.placed_at, zone, isOther: true, status }];
  }
  const items = currentItems(order);
  return items.map(({ showtime, title, starts_at: startsAt, runs_until: runsUntil, zone }) => {
    const all = order.tickets.filter((ticket) => ticket.showtime === showtime);
    const singles = all.filter(({ season_ticket }) => !season_ticket);
    const isInSeason = all.length ? !singles.length : items.every((item) => item.showtime !== showtime || item.package);
    const tickets = (isInSeason ? all : singles).filter(({ state }) => state === 'valid').length;
    const isReselling = singles.some(isOnResale);
    return {
      ...common,
      href: orderLink(order.id, token, items.some((item) => item.showtime !== showtime) ? showtime : ''),
      key: order.id + showtime,
      showtime,
      title,
      startsAt,
      runsUntil,
      zone,
      tickets,
      ...(isInSeason ? { isInSeason } : {}),
      status: !tickets && isReselling ? 'resale' : statusOf(order, tickets > 0, all),
    };
  });
}

function fromReceived(received: Received): Booking {
  const { ticket, token, isByAddress, ...show } = received;
  const href = `/t/${ticket}${isByAddress ? '' : `#${token}`}`;
  return { ...show, key: ticket, order: ticket, href, tickets: 1, received };
}

function withChange(booking: Booking, performances: Performance[]): Booking {
  const performance = performances.find(({ id }) => id === booking.showtime);
  if (!performance) return booking;
  const { state, starts_at: startsAt, runs_until: runsUntil, moved_from, choice } = performance;
  // The choice is the buyer's.
  const hasChoice = !!choice && !!booking.tickets && !booking.received;
  if (state === 'cancelled' || state === 'postponed') return { ...booking, startsAt, change: state, hasChoice };
  return { ...booking, startsAt, runsUntil, change: moved_from ? 'moved' : undefined };
}

function groupOf({ giftValue, isOther, startsAt, runsUntil, status, change, hasChoice }: Booking, now: number): Group {
  if (hasChoice && change === 'cancelled') return 'upcoming';
  if (status === 'cancelled' || status === 'refunded' || status === 'donated' || change === 'cancelled') return 'past';
  if (change === 'postponed') return 'postponed';
  if (giftValue) return 'gifts';
  if (isOther) return 'other';
  return Date.parse(runsUntil ?? startsAt) + UPCOMING_AFTER_START_MS > now ? 'upcoming' : 'past';
}

/**
 * The groups that have rows: the next performance first, and otherwise the newest first. What this browser has `kept` is
 * shown from its storage unless the order is among the loaded `orders`.
 */
export function groupBookings(
  orders: Order[],
  kept: Kept[],
  now: number,
  performances: Performance[] = [],
  received: Received[] = [],
): [Group, Booking[]][] {
  const stored = kept.flatMap(({ order, token, showtime, title, startsAt, zone, gift }): Booking[] =>
    !order || orders.some(({ id }) => id === order)
      ? []
      : [
          {
            key: order + showtime,
            order,
            href: orderLink(
              order,
              token,
              kept.some((item) => item.order === order && item.showtime !== showtime) ? showtime : '',
            ),
            showtime,
            title,
            startsAt,
            zone,
            giftValue: gift?.value,
            isOther: !showtime,
          },
        ],
  );
  const loaded = orders.flatMap((order) => {
    const token = kept.find((item) => item.order === order.id)?.token;
    return [...fromPackages(order, token, now, performances), ...fromOrder(order, token)];
  });
  const bookings = [
    ...new Map(
      [...stored, ...loaded, ...received.map(fromReceived)].map((booking) => [
        booking.key,
        withChange(booking, performances),
      ]),
    ).values(),
  ].filter(({ isInSeason, hasChoice }) => !isInSeason || hasChoice);
  bookings.sort((a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt));
  return GROUPS.flatMap((group): [Group, Booking[]][] => {
    const rows = bookings.filter((booking) => groupOf(booking, now) === group);
    return rows.length ? [[group, group === 'upcoming' ? rows : rows.reverse()]] : [];
  });
}
