// What a house needs before it is live, and how far it has come. Nothing that is part of the example counts.
import { client, given, type Schemas } from '../../api/client';
import { store, stored } from '../../api/storage';
import { loadProfile } from '../../legal/seller';
import { isExample } from '../example/example.svelte';
import { loadSending } from '../outbox/sending';
import { paymentsOf, readPaymentMethod } from '../payments/standing';
import { may, operates, organization } from '../session.svelte';
import type { Key } from 'texts:admin-setup';

export type StepName = 'venue' | 'event' | 'seller' | 'mail' | 'payments' | 'backup' | 'purchase';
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

async function seller(): Promise<Finding> {
  return (await loadProfile(house())).seller ? DONE : open('live.seller.open', '/admin/seller', 'live.seller.add');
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
  if (standing === 'none') links.push({ href: '/admin/bank/settings', label: 'live.payments.transfer' });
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
  const { condition, behind_seconds: behind } = await given(client.GET('/api/v1/cluster/backup/status'));
  if (condition === 'off') return open('live.backup.open', '/admin/services#backup', 'live.backup.add');
  return typeof behind === 'number' ? DONE : open('live.backup.unready', '/admin/services#backup', 'live.backup.see');
}

const isPaidOnline = (order: Schemas['Order']): boolean =>
  PAID.includes(order.state) &&
  !order.test &&
  order.payments.some(({ id, method }) => method === 'transfer' || (id && method !== 'mock'));

async function hasPurchase(): Promise<boolean> {
  for (const sort of ['newest', 'oldest'] as const) {
    const page = await given(client.GET('/api/v1/orders', { params: { query: { sort, limit: ORDERS } } }));
    if (page.items.some(isPaidOnline)) return true;
    if (!page.next_cursor) break;
  }
  return false;
}

async function purchase(isSelling: boolean, paying: Finding): Promise<Finding> {
  if (paying.state === 'skipped') return paying;
  if (!isSelling || paying.state !== 'done') return { state: 'open', text: 'live.purchase.open' };
  // Remembered, so that a live house does not read its orders on every visit.
  const key = `usher.purchased.${house()}`;
  if (stored<boolean>(key, false) || (await hasPurchase())) {
    store(key, true);
    return DONE;
  }
  if (isSkipped('purchase')) return { state: 'skipped' };
  return { ...open('live.purchase.open', '/', 'live.purchase.shop'), maySkip: true };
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
    check('seller', seller()),
    check('mail', mail()),
    paying,
    check('backup', backup()),
    check('purchase', buying),
  ]);
}
