import type { BasketContents } from '../basket/contents.svelte';
import { basketItems, changeHold, loadHold, wantedPlaces } from '../basket/store.svelte';
import { readHousehold } from './api';
import { currentMemberships } from './rules';

/** Gives a member's benefits to the tickets that were chosen where they were not known. It never fails. */
export async function claimBasket(items = basketItems()): Promise<void> {
  for (const item of items) {
    const hold = await loadHold(item).catch(() => undefined);
    if (hold?.state !== 'active' || hold.package) continue;
    const people = await readHousehold(item.organization).catch(() => []);
    // A member need not buy the membership a second time.
    const isMember = people.flatMap(currentMemberships).some(({ scheme }) => scheme === hold.joining);
    const body = { ...wantedPlaces(hold), ...(isMember ? { joining: '' } : {}) };
    if (people.length) await changeHold(item, body).catch(() => undefined);
  }
}

/** An offer from the waitlist stays as it is, because it was priced for its customer. */
export async function claimHandedOver(contents: BasketContents): Promise<void> {
  const lines = contents.lines.filter((line) => !line.isOffer && !line.tickets.some((one) => one.member_benefit));
  await claimBasket(lines.map(({ item }) => item));
  await contents.load();
}
