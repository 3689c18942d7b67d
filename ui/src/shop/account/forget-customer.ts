// Removes what a proved address has brought into this browser. Orders with their own tokens only go on signing out.
import { client, given } from '$lib/api/client';
import { allKept, keep, knownAs, rememberBuyer, rememberedBuyer } from '$lib/api/kept';
import { visit } from '$lib/api/storage';
import { dropItem, releaseHold } from '$shop/basket/store.svelte';
import { forgetPlaced } from '$shop/order-lines/buying/placed-order';
import { forgetJoined } from '$domain/memberships/joined.svelte';
import { keepMemberToken } from '$domain/memberships/proof';
import { dropOrders, dropTickets } from '$domain/offline/drop-offline';
import { shelf, whenWritten } from '$domain/offline/keep-offline';
import { keepOwnOrders, keptOwnOrders, readOwnOrders } from '$shop/my-tickets/own-orders';
import { allReceived, forgetReceived } from '$shop/my-tickets/received-tickets';
import { changeAddress } from './session';

export async function forgetAddress(): Promise<void> {
  const received = allReceived().filter(({ isByAddress }) => isByAddress);
  for (const { ticket, token } of received) forgetReceived(ticket, token);
  for (const { renewal, ...item } of allKept()) if (renewal) keep(item);
  keepOwnOrders([]);
  await whenWritten();
  const cache = await shelf();
  if (!cache) return;
  for (const { ticket } of received) await dropTickets(cache, ticket);
  await dropOrders(cache);
}

/** The basket is emptied too, because its seats may have a member's price or be a subscriber's own. */
export async function signOut(hasAccount: boolean): Promise<void> {
  // A session that has run out lists nothing, which must not stop signing out.
  const own = await readOwnOrders().then((orders) => orders.map(({ id }) => id), keptOwnOrders);
  await given(client.POST('/api/v1/sessions/sign-out', {}));
  for (const item of allKept()) if (own.includes(item.order ?? '')) dropItem(item);
  forgetPlaced(own);
  if (rememberedBuyer()?.email.trim().toLowerCase() === knownAs()?.toLowerCase()) rememberBuyer(undefined);
  keepMemberToken();
  forgetJoined();
  await changeAddress(undefined);
  // These are what was typed into forms, and the codes of credit.
  for (const key of visit.named('usher.')) visit.set(key);
  for (const item of allKept().filter(({ order }) => !order)) await releaseHold(item).catch(() => dropItem(item));
  if (hasAccount) await (await import('$domain/offline/forget-staff')).forgetStaff();
}
