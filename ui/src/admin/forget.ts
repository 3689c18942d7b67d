// Removes what a member of staff leaves in the browser, because the next person may use the same computer.
import type { Schemas } from '../api/client';
import { ofOrder } from '../api/kept';
import { ticketPath } from '../api/pictures';
import { device, visit } from '../api/storage';
import { shelf } from '../pages/keep-offline';
import { forgetDoors } from './kept-door';

/** Who worked here last: at a door without a network nobody can be asked. It opens nothing by itself. */
export const WHO = 'usher.staff';

/** Staff can open any customer's order in the shop. One that was bought in this browser has a token, and stays. */
async function forgetOthersOrders(): Promise<void> {
  const cache = await shelf();
  if (!cache) return;
  for (const request of await cache.keys()) {
    const id = /\/api\/v1\/orders\/(\w+)$/.exec(request.url)?.[1];
    if (!id || ofOrder(id)) continue;
    const order = (await (await cache.match(request))?.json()) as Schemas['Order'];
    const cards = (order.season_tickets ?? []).map((seat) => seat.season_ticket);
    const tickets = [...order.tickets.map((ticket) => ticket.id), ...cards];
    for (const ticket of tickets) await cache.delete(ticketPath(ticket), { ignoreSearch: true });
    await cache.delete(`/api/v1/season-tickets?order=${id}`);
    await cache.delete(request);
  }
}

/** Scans that no node has yet stay, because they exist nowhere else. They name nobody. */
export async function forgetStaff(): Promise<void> {
  device.set(WHO);
  // Unsaved forms hold promo codes and the addresses of people to invite.
  for (const key of visit.named('usher.')) visit.set(key);
  await forgetDoors();
  await forgetOthersOrders();
}
