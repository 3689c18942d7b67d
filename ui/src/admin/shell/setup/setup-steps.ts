// What a house needs before it is live, and how far it has come. Nothing that is part of the example counts.
import { client, given, type Schemas } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';
import { loadProfile } from '$domain/legal/seller';
import { isExample } from '$admin/shared/example/example.svelte';
import { loadSending } from '$admin/messages/outbox/sending-status';
import { paymentsOf, readPaymentMethod } from '$admin/shared/payments/online-payment-status';
import { isUnnamed } from '$admin/identity/seller/seller-form';
import { may, operates, organization } from '$admin/shared/session/session.svelte';
import type { Key } from 'texts:admin-setup';

export type StepName = 'venue' | 'event' | 'taxes' | 'seller' | 'mail' | 'payments' | 'backup' | 'purchase';
export type Step = {
  name: StepName;
  /** `unknown` is for what the viewer may not see, or what could not be read. */
  state: 'open' | 'done' | 'skipped' | 'unknown';
  text?: Key;
  links?: { href: string; label: Key }[];
  /** Whether card payments wait for a change to the configuration. */
  needsConfiguration?: boolean;
  maySkip?: boolean;
};
type Finding = Omit<Step, 'name'>;

const DONE: Finding = { state: 'done' };
const FEW = 20;
const ORDERS = 50;
const PAID = ['paid', 'partly_refunded', 'refunded'];

const house = () => organization() ?? '';
const open = (text: Key, href: string, label: Key): Finding => ({ state: 'open', text, links: [{ href, label }] });

/** A house that sells only at its desk skips the payments, and with them the purchase. This browser remembers it. */
const skipKey = (name: StepName) => `usher.${name === 'payments' ? 'desk-only' : `skipped-${name}`}.${house()}`;
const isSkipped = (name: StepName) => stored<boolean>(skipKey(name), false);
export const skip = (name: StepName): void => store(skipKey(name), true);

async function venue(): Promise<Finding> {
  const query = { organization: house(), limit: FEW };
  const { items } = await given(client.GET('/api/v1/venues', { params: { query } }));
  const own = items.filter(({ id }) => !isExample(id));
  if (!own[0]) return open('live.venue.open', '/admin/venues/new', 'live.venue.add');
  const plans = await Promise.all(
    own.map(({ id }) =>
      given(client.GET('/api/v1/venues/{venue}/plans', { params: { path: { venue: id }, query: { limit: 1 } } })),
    ),
  );
  if (plans.some((page) => page.items.length)) return DONE;
  return open('live.venue.open', `/admin/venues#${own[0].id}`, 'live.venue.plan');
}

async function event(): Promise<Finding> {
  const query = { organization: house(), limit: FEW };
  const { items } = await given(client.GET('/api/v1/events', { params: { query } }));
  const own = items.find(({ id }) => !isExample(id));
  if (!own) return open('live.event.open', '/admin/event/new', 'live.event.add');
  return open('live.event.open', `/admin/dates/${own.id}`, 'live.event.finish');
}

async function taxes(): Promise<Finding> {
  const { chosen } = await given(client.GET('/api/v1/price-defaults'));
  return chosen ? DONE : open('live.taxes.open', '/admin/price-defaults', 'live.taxes.add');
}

async function seller(): Promise<Finding> {
  const profile = await loadProfile(house());
  if (!profile.seller) return open('live.seller.open', '/admin/seller', 'live.seller.add');
  return isUnnamed(profile.name) ? open('live.seller.unnamed', '/admin/seller', 'live.seller.add') : DONE;
}

async function mail(): Promise<Finding> {
  if ((await loadSending()).has_mail_server) return DONE;
  if (!operates()) return { state: 'open', text: 'live.mail.operator' };
  return open('live.mail.open', '/admin/services#mail', 'live.mail.add');
}

async function payments(): Promise<Finding> {
  const standing = paymentsOf(await readPaymentMethod());
  if (standing === 'card' || standing === 'transfer') return DONE;
  if (standing === 'none' && isSkipped('payments')) return { state: 'skipped' };
  const stripe = may('own') ? await given(client.GET('/api/v1/stripe')) : undefined;
  const links: Step['links'] = [];
  if (stripe?.available) links.push({ href: '/admin/payments', label: 'live.payments.stripe' });
  // Transfers would not replace the test payments, which customers could still choose.
  if (standing === 'none') links.push({ href: '/admin/bank/settings?offer', label: 'live.payments.transfer' });
  return {
    state: 'open',
    text: `live.payments.${standing}`,
    links,
    needsConfiguration: !stripe?.available,
    maySkip: standing === 'none',
  };
}

async function backup(): Promise<Finding> {
  if (!operates()) return { state: 'unknown', text: 'live.backup.operator' };
  const { condition, behind_seconds: behind, on_data_disk } = await given(client.GET('/api/v1/cluster/backup/status'));
  if (condition === 'off') return open('live.backup.open', '/admin/services#backup', 'live.backup.add');
  if (typeof behind !== 'number') return open('live.backup.unready', '/admin/services#backup', 'live.backup.see');
  if (!on_data_disk) return DONE;
  if (isSkipped('backup')) return { state: 'skipped', text: 'live.backup.data_disk' };
  return { ...open('live.backup.data_disk', '/admin/services#backup', 'live.backup.see'), maySkip: true };
}

const isPaidOnline = (order: Schemas['Order']): boolean =>
  PAID.includes(order.state) &&
  !order.test &&
  order.payments.some(({ id, method }) => method === 'transfer' || (id && method !== 'mock'));

/** What the test purchase still needs. A house with a second paid order is selling, and has none to refund. */
async function testOrder(): Promise<Finding> {
  const orders = new Map<string, Schemas['Order']>();
  for (const sort of ['newest', 'oldest'] as const) {
    const page = await given(client.GET('/api/v1/orders', { params: { query: { sort, limit: ORDERS } } }));
    for (const order of page.items) orders.set(order.id, order);
    if (!page.next_cursor) break;
  }
  const [paid, second] = [...orders.values()].filter(isPaidOnline);
  if (paid?.state === 'paid' && !second)
    return open('live.purchase.refund', `/admin/order/${paid.id}`, 'live.purchase.order');
  if (paid) return DONE;
  const awaited = [...orders.values()].find(
    ({ state, payments }) => state === 'pending' && payments.some(({ method }) => method === 'transfer'),
  );
  if (awaited) return open('live.purchase.record', `/admin/order/${awaited.id}`, 'live.purchase.order');
  return open('live.purchase.open', '/', 'live.purchase.shop');
}

async function purchase(isSelling: boolean, paying: Finding): Promise<Finding> {
  if (paying.state === 'skipped') return paying;
  if (!isSelling || paying.state !== 'done') return { state: 'open', text: 'live.purchase.open' };
  // Remembered, so that a live house does not read its orders on every visit.
  const key = `usher.purchased.${house()}`;
  const found = stored<boolean>(key, false) ? DONE : await testOrder();
  if (found === DONE) {
    store(key, true);
    return DONE;
  }
  if (isSkipped('purchase')) return { state: 'skipped' };
  return { ...found, maySkip: true };
}

async function check(name: StepName, finding: Finding | Promise<Finding>): Promise<Step> {
  try {
    return { ...(await finding), name };
  } catch {
    return { name, state: 'unknown', text: 'live.unknown' };
  }
}

/** In the order of doing. An operator who manages no house has only the steps of the installation. */
export function readSteps(isSelling: boolean): Promise<Step[]> {
  if (!may('manage')) return Promise.all([check('mail', mail()), check('backup', backup())]);
  const paying = check('payments', payments());
  const buying = paying.then((found) => purchase(isSelling, found));
  return Promise.all([
    check('venue', isSelling ? DONE : venue()),
    check('event', isSelling ? DONE : event()),
    check('taxes', taxes()),
    check('seller', seller()),
    check('mail', mail()),
    paying,
    check('backup', backup()),
    check('purchase', buying),
  ]);
}
