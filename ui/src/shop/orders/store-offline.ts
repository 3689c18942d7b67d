// Stores what an open order shows, so that its page and "My tickets" open without a network.
import type { Schemas } from '$lib/api/client';
import { ticketPath } from '$lib/api/pictures';
import { dropTicket, keepOffline } from '$domain/offline/keep-offline';
import type { OpenOrder } from './open-order.svelte';

/** A card shows one fixed file of its poster, because only a file that is known can be stored. */
export const posterFile = (event: Schemas['Event'] | undefined): string | undefined =>
  event?.images?.[0]?.files?.[0]?.url.replace('.jpg', '.webp');

export async function putAside(open: OpenOrder, tickets: Schemas['Ticket'][]): Promise<void> {
  const { order, house, showtimes, events, venues, codes } = open;
  const answers = new Map<string, unknown>();
  const add = (kind: string, things: ({ id: string } | undefined)[]) => {
    for (const thing of things) if (thing) answers.set(`/api/v1/${kind}/${thing.id}`, thing);
  };
  add('orders', [order]);
  add('organizations', [house]);
  add('showtimes', Object.values(showtimes));
  add('events', Object.values(events));
  add('venues', Object.values(venues));
  add('tickets', tickets);
  if (order && open.seasonTickets.length)
    answers.set(`/api/v1/season-tickets?order=${order.id}`, { items: open.seasonTickets });
  for (const { id, state } of tickets) if (state !== 'valid') await dropTicket(id);
  // Each of the two pages links to the other, and only code that has been loaded is stored.
  await Promise.allSettled([import('$shop/pages/OrderPage.svelte'), import('$shop/pages/MyTicketsPage.svelte')]);
  // The device may have signed out while the order was loading.
  if (open.isSignedOut) return;
  const pictures = [house?.logo?.files?.[0]?.url, ...Object.values(events).map(posterFile)];
  await keepOffline(
    answers,
    new Map(Object.entries(codes).map(([ticket, svg]) => [ticketPath(ticket), svg])),
    pictures.flatMap((url) => url ?? []),
  );
  document.documentElement.dataset.kept = 'yes';
}
