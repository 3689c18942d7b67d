// Removes orders and tickets from the copies that are kept for use offline.
import type { Schemas } from '$lib/api/client';
import { ofOrder } from '$lib/api/kept';
import { ticketPath } from '$lib/api/pictures';

/** An order that was bought in this browser has a token, and stays. */
export async function dropOrders(cache: Cache): Promise<void> {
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
export async function dropTickets(cache: Cache, id: string): Promise<void> {
  const ticket = (await (await cache.match(ticketPath(id)))?.json()) as Schemas['Ticket'] | undefined;
  await cache.delete(ticketPath(id), { ignoreSearch: true });
  if (ticket?.replaced_by) await dropTickets(cache, ticket.replaced_by);
}
