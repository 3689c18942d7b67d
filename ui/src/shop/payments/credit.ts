// A guest's credit. It is known only through the orders whose refunds made it.
import { client, given, type Schemas } from '$lib/api/client';
import { allKept, holdToken, type Kept, noteCredit } from '$lib/api/kept';

export type Credit = Schemas['CustomerCredit'] & { organization: string };
/** Staff can give credit at any time, so this many of the newest orders are asked even if they had none before. */
const RECENT = 6;

/** Several orders can name the same credit, which counts once. */
export function creditOf(orders: Pick<Schemas['Order'], 'credit' | 'organization'>[]): Credit[] {
  const all = orders.flatMap(({ credit = [], organization }) => credit.map((one) => ({ ...one, organization })));
  return [...new Map(all.map((one) => [one.id, one])).values()].filter(({ balance }) => balance.amount > 0);
}

/** The orders that may have credit with this organisation, each with its token. */
export function ordersToAsk(kept: Kept[], organization: string): [string, string][] {
  const own = kept.filter((one) => one.order && !one.gift && (one.organization ?? organization) === organization);
  // Ids sort by time.
  const orders = [...new Map(own.map(({ order = '', token }) => [order, token]))].sort(([a], [b]) => (a < b ? 1 : -1));
  return orders.filter(([id], n) => n < RECENT || own.some(({ order, hasCredit }) => order === id && hasCredit));
}

/** The credit of the orders in this browser. An order that cannot be read is left out. */
export async function loadKeptCredit(organization: string): Promise<Credit[]> {
  const read = async ([order, token]: [string, string]) => {
    const request = { params: { path: { order } }, headers: holdToken(token) };
    const found = await given(client.GET('/api/v1/orders/{order}', request)).catch(() => undefined);
    if (found) noteCredit(order, !!found.credit?.length);
    return found?.organization === organization ? [found] : [];
  };
  return creditOf((await Promise.all(ordersToAsk(allKept(), organization).map(read))).flat());
}
