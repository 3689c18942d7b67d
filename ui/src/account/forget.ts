// Removes what a proved address has brought into this browser. Orders that were bought here have their own tokens, and stay.
import { client, given, type Schemas } from '../api/client';
import { allKept, keep, knownAs, ofOrder, rememberBuyer, rememberedBuyer } from '../api/kept';
import { ticketPath } from '../api/pictures';
import { visit } from '../api/storage';
import { dropItem, releaseHold } from '../basket/store.svelte';
import { forgetJoined } from '../members/joined.svelte';
import { keepMemberToken } from '../members/proof';
import { shelf, whenWritten } from '../pages/keep-offline';
import { keepOwnOrders } from '../pages/tickets/own-orders';
import { allReceived, forgetReceived } from '../pages/tickets/received';
import { changeAddress } from './session';

async function dropOrders(cache: Cache): Promise<void> {
  for (const request of await cache.keys()) {
    const id = /\/api\/v1\/orders\/(\w+)$/.exec(request.url)?.[1];
    if (!id || ofOrder(id)) continue;
    const order = (await (await cache.match(request))?.json()) as Schemas['Order'] | undefined;
    for (const ticket of order?.tickets ?? []) await dropTickets(cache, ticket.id);
    for (const seat of order?.season_tickets ?? []) await dropTickets(cache, seat.season_ticket);
    await cache.delete(`/api/v1/season-tickets?order=${id}`);
    await cache.delete(request);
  }
}

/** Drops a ticket with its code, and those that it was exchanged for. */
async function dropTickets(cache: Cache, id: string): Promise<void> {
  const ticket = (await (await cache.match(ticketPath(id)))?.json()) as Schemas['Ticket'] | undefined;
  await cache.delete(ticketPath(id), { ignoreSearch: true });
  if (ticket?.replaced_by) await dropTickets(cache, ticket.replaced_by);
}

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
  await given(client.POST('/api/v1/sessions/sign-out', {}));
  if (rememberedBuyer()?.email.trim().toLowerCase() === knownAs()?.toLowerCase()) rememberBuyer(undefined);
  keepMemberToken();
  forgetJoined();
  await changeAddress(undefined);
  // These are what was typed into forms, and the codes of credit.
  for (const key of visit.named('usher.')) visit.set(key);
  for (const item of allKept().filter(({ order }) => !order)) await releaseHold(item).catch(() => dropItem(item));
  if (hasAccount) await (await import('../admin/forget')).forgetStaff();
}
