// The orders of the proved address. Their ids are kept, so that the coming ones can be listed without a network.
import { client, given, type Schemas } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';

const OWN_ORDERS = 'usher.own-orders';
const PAGE_SIZE = 100;

export const keptOwnOrders = (): string[] => stored<string[]>(OWN_ORDERS, []);
export const keepOwnOrders = (ids: string[]): void => store(OWN_ORDERS, ids);

/** Reads all pages, because the order that was placed first may be for the next performance. */
export async function readOwnOrders(): Promise<Schemas['Order'][]> {
  const orders: Schemas['Order'][] = [];
  let cursor: string | null | undefined;
  do {
    const query = { limit: PAGE_SIZE, ...(cursor ? { cursor } : {}) };
    const page = await given(client.GET('/api/v1/account/orders', { params: { query } }));
    orders.push(...page.items);
    cursor = page.next_cursor;
  } while (cursor);
  return orders;
}
