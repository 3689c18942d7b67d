//! Who has a seat, asked when somebody points at it. Deliberately not here: blocks, which the house's page lists whole.
import { client, given, type Schemas } from '$lib/api/client';
import { HELD } from '$domain/seat-map/house';
import { has } from '$admin/kit/fold';

/** An order, with the seat's ticket once there is one; or a hold that nobody has ordered yet; or nobody any more. */
export type Owner = { order?: Schemas['Order']; ticket?: Schemas['Ticket']; hold?: Schemas['Hold'] };

/** What orders are called: by who bought. */
export const nameOf = (order: Schemas['Order']): string => order.buyer.name || order.buyer.email || order.booking_reference;

/** The people on an order's tickets whom a search for `words` has found, other than its buyer. */
export function holdersLike({ tickets, buyer }: Schemas['Order'], words: string): string[] {
  const people = words.trim() ? tickets.map(({ holder, name }) => ({ name: name ?? '', email: '', ...holder })) : [];
  return [...new Set(people.flatMap(({ name, email }) => (name !== buyer.name && has(`${name} ${email ?? ''}`, words) ? name : [])))];
}

/** Reads who has it now. `state` is the seat's, as the map has it. */
export async function ownerOf(showtime: string, place: string, state: number | undefined): Promise<Owner> {
  if (state === HELD) {
    const [hold] = (await given(client.GET('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime }, query: { place } } }))).items;
    if (hold) return { hold };
  }
  // Each answer looks through a part of the showtime's orders only.
  let cursor: string | null | undefined;
  do {
    const query = { showtime, place, sort: 'newest', ...(cursor ? { cursor } : {}) };
    const page = await given(client.GET('/api/v1/orders', { params: { query } }));
    const [order] = page.items;
    const ticket = order?.tickets.find((of) => of.place === place && of.showtime === showtime && of.state === 'valid');
    if (order) return { order, ...(ticket ? { ticket } : {}) };
    cursor = page.next_cursor;
  } while (cursor);
  return {};
}
