// Credit and tickets have codes, which whoever read the e-mails can still use after the links have ended.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { problemOf } from '$lib/api/problem';
import { type Profile, readCustomer } from './customer';
import { t } from 'texts:admin-links';

type Order = Schemas['Order'];
export type Owner = Order | Profile;

/** Latecomers are still admitted. */
const USABLE_AFTER_START_MS = 6 * 3_600_000;

const pathOf = (order: string) => ({ params: { path: { order } } });
const readOrder = (id: string): Promise<Order> => given(client.GET('/api/v1/orders/{order}', pathOf(id)));
/** A ticket that was passed on has a code which the buyer never saw. */
const ownTickets = ({ tickets }: Order) => tickets.filter(({ state, holder }) => state === 'valid' && !holder);

function upcomingOrders(owner: Owner): string[] {
  if ('next_visits' in owner) return owner.next_visits.flatMap(({ order }) => order ?? []);
  const since = cluster.now() - USABLE_AFTER_START_MS;
  return ownTickets(owner).some(({ starts_at }) => Date.parse(starts_at) > since) ? [owner.id] : [];
}

export const hasCredit = (owner: Owner): boolean => !!owner.credit?.length;
export const hasTickets = (owner: Owner): boolean => upcomingOrders(owner).length > 0;

async function replaceTickets(order: Order): Promise<void> {
  const own = ownTickets(order);
  if (!own.length) return;
  const body = { tickets: own.map(({ id }) => id) };
  await given(client.POST('/api/v1/orders/{order}/reissue', { ...pathOf(order.id), body }));
  for (const season_ticket of new Set(own.flatMap((ticket) => ticket.season_ticket ?? [])))
    await given(client.POST('/api/v1/season-tickets/{season_ticket}/card', { params: { path: { season_ticket } } }));
  if (!order.buyer.email) return;
  await given(client.POST('/api/v1/orders/{order}/letters', pathOf(order.id))).catch((error: unknown) => {
    // An e-mail that is still waiting is written when it is sent, and so has the new codes.
    if (problemOf(error).reason !== 'tickets-being-sent') throw error;
  });
}

/**
 * Call it after the links have ended, because they would show the new codes. It reads the owner again, so it can be
 * repeated after a failure.
 */
export async function replaceCodes(stale: Owner): Promise<void> {
  const owner = await ('next_visits' in stale ? readCustomer(stale.id) : readOrder(stale.id));
  for (const order of new Set(upcomingOrders(owner))) await replaceTickets(await readOrder(order));
  const body = { reason: t('links.codes.reason') };
  for (const { id: gift } of owner.credit ?? [])
    await given(client.POST('/api/v1/gift-vouchers/{gift}/replace', { params: { path: { gift } }, body }));
}
