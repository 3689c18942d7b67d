// The entries of the menu and their tabs. A new page becomes a tab or a setting, so that the menu fits on a tablet.
import { hasRight } from '$admin/shared/session/rights';
import type { Key as StaffKey } from 'texts:admin';
import { type EntryName, mayOpen, placeAt, type Viewer } from './places';

export const GROUPS = ['today', 'season', 'money', 'setup'] as const;

export type Link = { address: string; label: StaffKey };
/** `key` is the letter that follows `G`. */
export type Entry = Link & { name: EntryName; group: (typeof GROUPS)[number]; key: string };

const ENTRIES: Entry[] = [
  { name: 'today', group: 'today', address: '', label: 'nav.today', key: 't' },
  { name: 'desk', group: 'today', address: 'desk', label: 'nav.desk', key: 's' },
  { name: 'door', group: 'today', address: 'door', label: 'nav.door', key: 'd' },
  { name: 'programme', group: 'season', address: 'programme', label: 'nav.season', key: 'p' },
  { name: 'orders', group: 'season', address: 'orders', label: 'nav.orders', key: 'b' },
  { name: 'customers', group: 'season', address: 'customers', label: 'nav.customers', key: 'u' },
  { name: 'subscriptions', group: 'season', address: 'subscriptions', label: 'nav.packages', key: 'a' },
  { name: 'vouchers', group: 'season', address: 'vouchers', label: 'nav.vouchers', key: 'v' },
  { name: 'till', group: 'money', address: 'till', label: 'nav.till', key: 'c' },
  { name: 'reports', group: 'money', address: 'sales', label: 'nav.reports', key: 'r' },
  { name: 'accounting', group: 'money', address: 'month', label: 'nav.accounting', key: 'm' },
  { name: 'settings', group: 'setup', address: 'settings', label: 'nav.settings', key: 'e' },
];

const TABS: Partial<Record<EntryName, Link[]>> = {
  orders: [
    { address: 'orders', label: 'nav.orders' },
    { address: 'reservations', label: 'nav.reservations' },
    { address: 'gifts', label: 'nav.gifts' },
  ],
  customers: [
    { address: 'customers', label: 'nav.customers' },
    { address: 'memberships', label: 'nav.memberships' },
    { address: 'funds', label: 'nav.funds' },
    { address: 'post', label: 'nav.post' },
  ],
  reports: [
    { address: 'sales', label: 'nav.sales' },
    { address: 'reports', label: 'nav.takings' },
  ],
  accounting: [
    { address: 'month', label: 'nav.month' },
    { address: 'invoices', label: 'nav.invoices' },
    { address: 'bank', label: 'nav.bank' },
    { address: 'closings', label: 'nav.closings' },
  ],
};

/** These pages join the menu once the house has something on them. Until then Settings and the search lead there. */
const OPTIONAL = { subscriptions: 'subscriptions', memberships: 'memberships', post: 'letters' } as const;
type Optional = keyof typeof OPTIONAL;

export const unusedBy = ({ uses }: Viewer): Optional[] =>
  (Object.keys(OPTIONAL) as Optional[]).filter((address) => uses?.[OPTIONAL[address]] === false);

const isListed = (address: string, viewer: Viewer): boolean =>
  mayOpen(address, viewer) && !unusedBy(viewer).some((unused) => unused === address);

export const entriesFor = (viewer: Viewer): Entry[] =>
  ENTRIES.filter(({ name, address }) =>
    name === 'till' ? viewer.hasTills && hasRight(viewer.role, 'sell') : isListed(address, viewer),
  );

export const tabsOf = ({ name }: Entry, viewer: Viewer, current?: string): Link[] | undefined =>
  TABS[name]?.filter(({ address }) => address === current || isListed(address, viewer));

export function entryAt(address: string, viewer: Viewer): Entry | undefined {
  const entries = entriesFor(viewer);
  return placeAt(address)?.under.flatMap((name) => entries.filter((entry) => entry.name === name))[0];
}

export const homeOf = (viewer: Viewer): string =>
  ['', 'month', 'door'].find((address) => mayOpen(address, viewer)) ?? '';
