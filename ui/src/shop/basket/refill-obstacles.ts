// What would keep an order's tickets from going back into the basket. It is asked before the order is cancelled.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { ofHold, queued } from '$lib/api/kept';
import { type BasketItem, itemFor, refreshBasket } from './store.svelte';

type Order = Schemas['Order'];
type Item = Schemas['OrderItem'];
type Reason = 'closed' | 'waitlist' | 'sold_out' | 'queue';
export type Obstacle = { hold: string; title: string; reason: Reason };

/** Cancelling and holding again take a moment, for which the sale and a turn in the queue must last. */
const MARGIN_MS = 15_000;

async function isSubscriptionClosed(id: string): Promise<boolean> {
  const { sale } = await given(client.GET('/api/v1/packages/{package}', { params: { path: { package: id } } }));
  return sale === 'over' || sale === 'unavailable';
}

async function reasonFor(item: Item, isReleased: boolean): Promise<Reason | undefined> {
  // A subscriber's own seats are kept for them whatever happens to the order.
  if (ofHold(item.hold)?.renewal) return undefined;
  const params = { path: { showtime: item.showtime } };
  const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params, cache: 'no-cache' }));
  const salesEnd = Date.parse(showtime.on_sale_until ?? showtime.starts_at);
  const isClosed = item.package
    ? await isSubscriptionClosed(item.package)
    : showtime.state !== 'on_sale' || salesEnd < cluster.now() + MARGIN_MS;
  if (isClosed) return 'closed';
  if (showtime.waitlist.waiting) return 'waitlist';
  if (isReleased && showtime.waitlist.sold_out) return 'sold_out';
  const turnEnd = queued(item.showtime).until ?? 0;
  return showtime.queue && !item.package && turnEnd < Date.now() + MARGIN_MS ? 'queue' : undefined;
}

export async function obstaclesTo({ items, state }: Order): Promise<Obstacle[]> {
  const reasons = await Promise.all(items.map((item) => reasonFor(item, state !== 'pending')));
  return items.flatMap(({ hold, title }, n) => (reasons[n] ? { hold, title, reason: reasons[n] } : []));
}

/** The basket has one hold for each performance, so these and the order's own cannot both be in it. */
export function rivalsOf({ items }: Order): BasketItem[] {
  refreshBasket();
  const ids = new Set(items.map((item) => item.package ?? item.showtime));
  return [...ids].flatMap((id) => itemFor(id) ?? []).filter(({ hold }) => !items.some((item) => item.hold === hold));
}

export { releaseHold } from './store.svelte';
