// What was in the basket that an order was placed from, as far as the order itself tells.
import type { Schemas } from '$lib/api/client';
import type { Hold } from './store.svelte';
import { extrasOf, ticketsOf } from '$domain/basket/tickets';
import type { WantedLines } from './wanted-lines.svelte';

type Order = Pick<Schemas['Order'], 'items' | 'lines' | 'season_tickets' | 'placed_at'>;
type Item = Schemas['OrderItem'];

const isSingleAt = ({ items }: Order, showtime: string | null | undefined) =>
  items.some((item) => !item.package && item.showtime === showtime);
/** A cancelled order counts its lines as given back. */
const linesOf = ({ lines = [] }: Order) => lines.map((line) => ({ ...line, refunded: 0 }));

function packageOf(order: Order, { package: id, total }: Item): Schemas['HeldPackage'] | null {
  if (!id) return null;
  const seats = order.season_tickets?.filter((seat) => seat.package === id) ?? [];
  const dateOf = (item: Item) => ({
    ...item,
    event: '',
    venue_name: '',
    places: ticketsOf(item).map(({ label }) => ({ label, season_ticket: '', substitute: false })),
  });
  return {
    id,
    name: seats[0]?.package_name ?? '',
    pass: seats[0]?.pass ?? null,
    // No price is shown until the seats are held again.
    seats: seats.map((seat) => ({ ...seat, price: { ...total, amount: 0 } })),
    dates: order.items.filter((item) => item.package === id).map(dateOf),
  };
}

/** One released hold for each performance and each subscription. */
export function holdsOf(order: Order): Hold[] {
  const { items } = order;
  const joining = order.lines?.find(({ membership }) => membership && !membership.gift)?.membership?.scheme ?? null;
  return items
    .filter((item) => !item.package || item === items.find((other) => other.package === item.package))
    .map((item) => ({
      ...item,
      id: item.hold,
      state: 'released',
      expires_at: order.placed_at,
      extensions_left: 0,
      extras: item.package ? [] : linesOf(order).filter((line) => line.extra && line.showtime === item.showtime),
      joining,
      package: packageOf(order, item),
    }));
}

/** What no hold carries. */
export function wantedOf(order: Order): WantedLines {
  const lines = linesOf(order);
  const voucher = lines.find(({ gift }) => gift);
  return {
    extras: lines
      .filter(({ showtime }) => !isSingleAt(order, showtime))
      .flatMap((line) => extrasOf([line]).map((extra) => ({ ...extra, showtime: line.showtime ?? null }))),
    donations: lines.flatMap(({ fund, total }) => (fund ? { fund, amount: total.amount } : [])),
    gift: voucher ? { amount: voucher.total.amount, message: voucher.gift?.message ?? '' } : null,
  };
}
