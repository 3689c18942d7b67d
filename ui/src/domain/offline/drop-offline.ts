// Removes orders and tickets from the copies that are kept for use offline.
import type { Schemas } from '$lib/api/client';
import { ofOrder } from '$lib/api/kept';
import { ticketPath } from '$lib/api/pictures';

/** An order that was bought in this browser has a token, and stays. */
export async function dropOrders(cache: Cache): Promise<void> {
  for (const request of await cache.keys()) {
    const id = idIn(request, 'orders');
    if (!id || ofOrder(id)) continue;
    const order = (await (await cache.match(request))?.json()) as Schemas['Order'] | undefined;
    for (const ticket of order?.tickets ?? []) await dropTickets(cache, ticket.id);
    for (const seat of order?.season_tickets ?? []) await dropTickets(cache, seat.season_ticket);
    await cache.delete(`/api/v1/season-tickets?order=${id}`);
    await cache.delete(request);
  }
  await dropUnusedRecords(cache);
}

/** Drops the performances, events and venues that no kept order or ticket needs, because they may be unpublished. */
async function dropUnusedRecords(cache: Cache): Promise<void> {
  const orders = await keptRecords<Partial<Schemas['Order']>>(cache, 'orders');
  const tickets = await keptRecords<Schemas['Ticket']>(cache, 'tickets');
  const orderParts = orders.flatMap((order) => [...(order.items ?? []), ...(order.lines ?? [])]);
  const usedShowtimes = [...orderParts, ...tickets].map(({ showtime }) => showtime);
  await dropRecordsExcept(cache, 'showtimes', usedShowtimes);

  const showtimes = await keptRecords<Schemas['Showtime']>(cache, 'showtimes');
  const usedEvents = showtimes.map(({ event }) => event);
  const usedVenues = showtimes.map(({ venue }) => venue);
  await dropRecordsExcept(cache, 'events', usedEvents);
  await dropRecordsExcept(cache, 'venues', usedVenues);
}

/** The id in a kept address such as `/api/v1/events/evt_1`, if the address is of this collection. */
const idIn = ({ url }: Request, collection: string): string | undefined =>
  new RegExp(`/api/v1/${collection}/(\\w+)$`).exec(url)?.[1];

async function keptRecords<T>(cache: Cache, collection: string): Promise<T[]> {
  const records: T[] = [];
  for (const request of await cache.keys()) {
    const answer = idIn(request, collection) && (await cache.match(request));
    if (answer) records.push((await answer.json()) as T);
  }
  return records;
}

async function dropRecordsExcept(cache: Cache, collection: string, usedIds: unknown[]): Promise<void> {
  for (const request of await cache.keys()) {
    const id = idIn(request, collection);
    if (id && !usedIds.includes(id)) await cache.delete(request);
  }
}

/** Drops a ticket with its code, and those that it was exchanged for. */
export async function dropTickets(cache: Cache, id: string): Promise<void> {
  const ticket = (await (await cache.match(ticketPath(id)))?.json()) as Schemas['Ticket'] | undefined;
  await cache.delete(ticketPath(id), { ignoreSearch: true });
  if (ticket?.replaced_by) await dropTickets(cache, ticket.replaced_by);
}
