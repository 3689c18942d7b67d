//! The buyer's holds for one performance: the one in the basket, and those of unpaid orders.
import { basketItems, type Hold, itemFor, loadHold, unpaidItems } from '$shop/basket/store.svelte';
import { isSpace, savedNeed, saveNeed } from '$domain/seat-map/wheelchair-need';

export type OwnHolds = { hold: Hold | undefined; unpaid: Hold[] };

/** Asks the cluster about each. Throws if no node answers, because a hold must not be mistaken for somebody else's. */
export async function loadOwnHolds(showtime: string): Promise<OwnHolds> {
  const items = [itemFor(showtime) ?? [], unpaidItems().filter((item) => item.showtime === showtime)].flat();
  const holds = await Promise.all(items.map(loadHold));
  const isUnpaid = (id: string) => unpaidItems().some((item) => item.hold === id);
  return {
    hold: holds.find((hold) => hold?.state === 'active'),
    unpaid: holds.flatMap((hold) => (hold?.state === 'confirmed' && isUnpaid(hold.id) ? hold : [])),
  };
}

/** A new window shares the basket but not the visit, so it learns the need for a wheelchair space from the other shows. */
export async function learnNeedFromBasket(showtime: string): Promise<void> {
  if (savedNeed() !== undefined) return;
  const others = basketItems().filter((item) => item.showtime !== showtime);
  const holds = await Promise.all(others.map((item) => loadHold(item).catch(() => undefined)));
  if (holds.some((hold) => hold?.places.some(isSpace))) saveNeed(true);
}
