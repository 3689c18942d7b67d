//! The buyer's holds for one performance: the one in the basket, and those of unpaid orders.
import { client } from '$lib/api/client';
import { holdToken } from '$lib/api/kept';
import {
  type BasketItem,
  basketItems,
  type Hold,
  itemFor,
  loadHold,
  markOrdered,
  unpaidItems,
} from '$shop/basket/store.svelte';
import { isSpace, savedNeed, saveNeed } from '$domain/seat-map/wheelchair-need';

export type OwnHolds = { hold: Hold | undefined; unpaid: Hold[] };

/** The order is asked, because the cluster forgets its holds sooner than the time to pay ends. */
async function loadUnpaid({ order: id = '', token, showtime }: BasketItem): Promise<Hold[]> {
  const request = { params: { path: { order: id } }, headers: holdToken(token) };
  const { data: order } = await client.GET('/api/v1/orders/{order}', request);
  if (!order) return [];
  markOrdered([], order);
  const { holdsOf } = await import('$shop/basket/from-order');
  const own = holdsOf(order).filter((hold) => (hold.package?.id ?? hold.showtime) === showtime);
  return order.next?.actions.includes('cancel') ? own.map((hold) => ({ ...hold, order: id })) : [];
}

/** Asks the cluster about each. Throws if no node answers, because a hold must not be mistaken for somebody else's. */
export async function loadOwnHolds(showtime: string): Promise<OwnHolds> {
  const item = itemFor(showtime);
  const hold = item && (await loadHold(item));
  const orders = new Map(unpaidItems().flatMap((one) => (one.showtime === showtime ? [[one.order, one]] : [])));
  const unpaid = await Promise.all([...orders.values()].map(loadUnpaid));
  return { hold: hold?.state === 'active' ? hold : undefined, unpaid: unpaid.flat() };
}

/** A new window shares the basket but not the visit, so it learns the need for a wheelchair space from the other shows. */
export async function learnNeedFromBasket(showtime: string): Promise<void> {
  if (savedNeed() !== undefined) return;
  const others = basketItems().filter((item) => item.showtime !== showtime);
  const holds = await Promise.all(others.map((item) => loadHold(item).catch(() => undefined)));
  if (holds.some((hold) => hold?.places.some(isSpace))) saveNeed(true);
}
