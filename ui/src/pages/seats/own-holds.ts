//! The buyer's holds for one performance: the one in the basket, and those of unpaid orders.
import { type Hold, itemFor, loadHold, unpaidItems } from '../../basket/store.svelte';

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
