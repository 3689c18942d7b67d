// The addresses of the staff pages: who may open each, and which menu entry it belongs to.
import type { Schemas } from '$lib/api/client';
import { hasRight, type Right, type Role } from '$admin/shared/session/rights';

export type EntryName =
  | 'today'
  | 'desk'
  | 'door'
  | 'programme'
  | 'orders'
  | 'customers'
  | 'subscriptions'
  | 'vouchers'
  | 'till'
  | 'reports'
  | 'accounting'
  | 'settings';
/** Without `uses`, the house counts as having everything. */
export type Viewer = { role: Role | undefined; isOperator: boolean; hasTills: boolean; uses?: Schemas['Uses'] };
export type Place = {
  /** The first of these that the viewer's menu has is highlighted. */
  under: EntryName[];
  /** Any one of these is enough. */
  for: (Right | 'operator')[];
};

/** By the address after `/admin/`. The page gets the second segment as its `id`. */
const PLACES = {
  '': { under: ['today'], for: ['sell', 'operator'] },
  'lost-sales': { under: ['today', 'accounting'], for: ['finance'] },
  withdrawals: { under: ['today'], for: ['sell'] },
  desk: { under: ['desk'], for: ['sell'] },
  sale: { under: ['desk'], for: ['sell'] },
  door: { under: ['door'], for: ['door'] },
  'front-of-house': { under: ['today', 'door', 'orders'], for: ['door', 'orders'] },
  attendees: { under: ['programme', 'today'], for: ['sell'] },
  programme: { under: ['programme'], for: ['manage'] },
  'programme/import': { under: ['programme'], for: ['manage'] },
  event: { under: ['programme'], for: ['manage'] },
  dates: { under: ['programme'], for: ['manage'] },
  prices: { under: ['programme'], for: ['manage'] },
  queue: { under: ['programme'], for: ['manage'] },
  audience: { under: ['programme'], for: ['manage'] },
  house: { under: ['programme', 'today', 'orders'], for: ['orders'] },
  waitlist: { under: ['programme', 'today', 'orders'], for: ['orders'] },
  orders: { under: ['orders'], for: ['orders'] },
  order: { under: ['orders'], for: ['orders'] },
  reservations: { under: ['orders'], for: ['orders'] },
  gifts: { under: ['orders'], for: ['orders'] },
  customers: { under: ['customers'], for: ['sell'] },
  customer: { under: ['customers'], for: ['sell'] },
  'customers/duplicates': { under: ['customers'], for: ['sell'] },
  'customers/import': { under: ['customers'], for: ['manage'] },
  post: { under: ['customers'], for: ['sell'] },
  subscriptions: { under: ['subscriptions', 'settings'], for: ['manage'] },
  subscription: { under: ['subscriptions', 'programme', 'orders'], for: ['orders'] },
  vouchers: { under: ['vouchers'], for: ['manage'] },
  till: { under: ['till', 'accounting', 'orders'], for: ['orders'] },
  sales: { under: ['reports'], for: ['finance'] },
  reports: { under: ['reports'], for: ['finance'] },
  month: { under: ['accounting'], for: ['finance'] },
  bank: { under: ['accounting'], for: ['finance'] },
  closings: { under: ['accounting'], for: ['finance'] },
  invoices: { under: ['accounting', 'orders'], for: ['orders'] },
  settings: { under: ['settings'], for: ['manage', 'operator'] },
  venues: { under: ['settings'], for: ['manage'] },
  venue: { under: ['settings'], for: ['manage'] },
  plan: { under: ['settings'], for: ['manage'] },
  'plan-import': { under: ['settings'], for: ['manage'] },
  'plan-generate': { under: ['settings'], for: ['manage'] },
  'plan-move': { under: ['settings'], for: ['manage'] },
  seller: { under: ['settings'], for: ['manage'] },
  looks: { under: ['settings'], for: ['manage'] },
  translations: { under: ['settings'], for: ['manage'] },
  widget: { under: ['settings'], for: ['manage'] },
  extras: { under: ['settings'], for: ['manage'] },
  funds: { under: ['customers'], for: ['manage'] },
  memberships: { under: ['customers'], for: ['manage'] },
  register: { under: ['settings'], for: ['manage'] },
  messages: { under: ['settings'], for: ['manage'] },
  reminders: { under: ['settings'], for: ['manage'] },
  'price-defaults': { under: ['settings'], for: ['manage'] },
  marketing: { under: ['settings'], for: ['manage'] },
  privacy: { under: ['settings'], for: ['manage'] },
  'move-in': { under: ['settings'], for: ['manage'] },
  'move-in/tickets': { under: ['settings'], for: ['manage'] },
  'gifts/shop': { under: ['settings'], for: ['manage'] },
  'bank/settings': { under: ['settings'], for: ['manage'] },
  'invoices/settings': { under: ['settings'], for: ['manage'] },
  'reports/schedule': { under: ['settings'], for: ['manage'] },
  'month/settings': { under: ['settings', 'accounting'], for: ['finance'] },
  outbox: { under: ['settings', 'orders'], for: ['orders', 'operator'] },
  payments: { under: ['settings'], for: ['own'] },
  wallets: { under: ['settings'], for: ['own'] },
  staff: { under: ['settings'], for: ['own'] },
  keys: { under: ['settings'], for: ['own'] },
  apps: { under: ['settings'], for: ['own'] },
  webhooks: { under: ['settings'], for: ['own'] },
  export: { under: ['settings'], for: ['own'] },
  audit: { under: ['settings'], for: ['own', 'operator'] },
  services: { under: ['settings'], for: ['operator'] },
  health: { under: ['settings'], for: ['operator'] },
} satisfies Record<string, Place>;

export type Address = keyof typeof PLACES;
export const places: Record<string, Place> = PLACES;

export const hrefOf = (address: string): string => `/admin${address && `/${address}`}`;

export function placeAt(address: string): Place | undefined {
  const path = address.replace(/[?#].*/, '');
  const segments = path.split('/');
  const key = [path, segments[0] ?? ''].find((one) => Object.keys(places).includes(one));
  return key === undefined || segments.length > 2 ? undefined : places[key];
}

export const mayOpen = (address: string, { role, isOperator }: Viewer): boolean =>
  !!placeAt(address)?.for.some((who) => (who === 'operator' ? isOperator : hasRight(role, who)));
