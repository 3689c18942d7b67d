// The memberships that were bought on this device with a typed address. The server gives no proof for such an address,
// so without this the pages would offer the membership again until its link has been opened.
import type { Schemas } from '$lib/api/client';
import { store, stored, visit } from '$lib/api/storage';

/** `until` is absent while the order is unpaid. */
type Joined = { order: string; organization: string; scheme: string; until?: number };
type Order = Pick<Schemas['Order'], 'id' | 'organization' | 'state' | 'placed_at' | 'lines'>;
const JOINED = 'usher.joined';
const KEPT_MAX = 20;
/** An order does not name the last day, so an average month has to do. */
const MONTH_MS = (365.25 / 12) * 86_400_000;

const read = () => stored<Joined[]>(JOINED, []);
let all = $state.raw(read());
addEventListener('storage', () => (all = read()));
addEventListener('pageshow', () => (all = read()));

function keep(joined: Joined[]): void {
  all = joined.slice(0, KEPT_MAX);
  store(JOINED, all);
}

const ownLines = ({ lines = [] }: Order) =>
  lines.flatMap(({ membership, refunded }) => (membership && !membership.gift && !refunded ? membership : []));

export const hasJoined = (scheme: string): boolean =>
  all.some((one) => one.scheme === scheme && (one.until ?? 0) > Date.now());

/** Whether one of these presales will be open to the visitor once they have opened their link. */
export const hasJoinedFor = (presales: Schemas['Presale'][], schemes: { id: string }[]): boolean =>
  schemes.some(({ id }) => hasJoined(id) && presales.some(({ scheme }) => scheme === id));

/** Call this when an order has been placed here. The choice to join is used up by it. */
export function notePlaced(order: Order): void {
  const { id, organization } = order;
  const schemes = ownLines(order).map(({ scheme }) => scheme);
  for (const key of visit.named('usher.presale.')) {
    const chosen = stored<{ joining?: string }>(key, {}, visit);
    if (schemes.includes(chosen.joining ?? '')) store(key, { ...chosen, joining: '' }, visit);
  }
  keep([...schemes.map((scheme) => ({ order: id, organization, scheme })), ...read()]);
  followOrder(order);
}

/** An order that was placed elsewhere is ignored, because its link may have been passed on. */
export function followOrder(order: Order): void {
  if (order.state === 'pending') return;
  const lines = ['cancelled', 'failed', 'refunded'].includes(order.state) ? [] : ownLines(order);
  const follow = (one: Joined): Joined | [] => {
    if (one.order !== order.id) return one;
    const line = lines.find(({ scheme }) => scheme === one.scheme);
    return line ? { ...one, until: Date.parse(order.placed_at) + line.months * MONTH_MS } : [];
  };
  keep(read().flatMap(follow));
}

export const forgetJoinedBy = (order: string): void => keep(read().filter((one) => one.order !== order));

/** Without an organization, all are forgotten. */
export const forgetJoined = (organization?: string): void =>
  keep(read().filter((one) => organization && one.organization !== organization));
