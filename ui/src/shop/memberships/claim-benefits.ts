import { basketItems, changeHold, loadHold, wantedPlaces } from '$shop/basket/store.svelte';
import { readHousehold } from '$domain/memberships/membership-api';
import { currentMemberships } from '$domain/memberships/presale-rules';

/** Gives a member's benefits to the tickets that were chosen before their link was opened. It never fails. */
export async function claimBasket(): Promise<void> {
  for (const item of basketItems()) {
    const hold = await loadHold(item).catch(() => undefined);
    if (hold?.state !== 'active' || hold.package) continue;
    const people = await readHousehold(item.organization).catch(() => []);
    // A member need not buy the membership a second time.
    const isMember = people.flatMap(currentMemberships).some(({ scheme }) => scheme === hold.joining);
    const body = { ...wantedPlaces(hold), ...(isMember ? { joining: '' } : {}) };
    if (people.length) await changeHold(item, body).catch(() => undefined);
  }
}
