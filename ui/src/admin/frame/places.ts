// The staff pages: how each is loaded, who may open it, and which menu entry it belongs to. A new page is a row here.
import type { Component } from 'svelte';
import { hasRight, type Right, type Role } from '../rights';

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
export type Viewer = { role: Role | undefined; isOperator: boolean; hasTills: boolean };
export type Place = {
  /** The first of these that the viewer's menu has is highlighted. */
  under: EntryName[];
  /** Any one of these is enough. */
  for: (Right | 'operator')[];
  load: () => Promise<{ default: Component<{ id: string }> }>;
};

/** By the address after `/admin/`. The page gets the second segment as its `id`. */
export const places: Record<string, Place> = {
  '': { under: ['today'], for: ['sell', 'operator'], load: () => import('../Today.svelte') },
  'lost-sales': {
    under: ['today', 'accounting'],
    for: ['finance'],
    load: () => import('../lost-sales/LostSales.svelte'),
  },
  withdrawals: { under: ['today'], for: ['sell'], load: () => import('../withdrawals/Withdrawals.svelte') },
  desk: { under: ['desk'], for: ['sell'], load: () => import('../desk/Desk.svelte') },
  sale: { under: ['desk'], for: ['sell'], load: () => import('../desk/Desk.svelte') },
  door: { under: ['door'], for: ['door'], load: () => import('../Door.svelte') },
  'front-of-house': {
    under: ['today', 'door', 'orders'],
    for: ['door', 'orders'],
    load: () => import('../front-of-house/FrontOfHouse.svelte'),
  },
  programme: { under: ['programme'], for: ['manage'], load: () => import('../programme/Programme.svelte') },
  event: { under: ['programme'], for: ['manage'], load: () => import('../event/Event.svelte') },
  dates: { under: ['programme'], for: ['manage'], load: () => import('../dates/Dates.svelte') },
  prices: { under: ['programme'], for: ['manage'], load: () => import('../prices/Prices.svelte') },
  queue: { under: ['programme'], for: ['manage'], load: () => import('../queue/Queue.svelte') },
  audience: { under: ['programme'], for: ['manage'], load: () => import('../audience/Audience.svelte') },
  house: { under: ['programme', 'today', 'orders'], for: ['orders'], load: () => import('../House.svelte') },
  waitlist: { under: ['programme', 'today', 'orders'], for: ['orders'], load: () => import('../Waitlist.svelte') },
  orders: { under: ['orders'], for: ['orders'], load: () => import('../Orders.svelte') },
  order: { under: ['orders'], for: ['orders'], load: () => import('../OrderOf.svelte') },
  reservations: { under: ['orders'], for: ['orders'], load: () => import('../reservations/Reservations.svelte') },
  gifts: { under: ['orders'], for: ['orders'], load: () => import('../gifts/Gifts.svelte') },
  customers: { under: ['customers'], for: ['sell'], load: () => import('../customers/Customers.svelte') },
  customer: { under: ['customers'], for: ['sell'], load: () => import('../customers/Customer.svelte') },
  'customers/duplicates': { under: ['customers'], for: ['sell'], load: () => import('../customers/Duplicates.svelte') },
  'customers/import': {
    under: ['customers'],
    for: ['manage'],
    load: () => import('../customers/import/Import.svelte'),
  },
  post: { under: ['customers'], for: ['sell'], load: () => import('../post/Post.svelte') },
  subscriptions: {
    under: ['subscriptions'],
    for: ['manage'],
    load: () => import('../subscriptions/Subscriptions.svelte'),
  },
  subscription: {
    under: ['subscriptions', 'orders'],
    for: ['orders'],
    load: () => import('../subscriptions/Views.svelte'),
  },
  vouchers: { under: ['vouchers'], for: ['manage'], load: () => import('../vouchers/Vouchers.svelte') },
  till: { under: ['till', 'accounting', 'orders'], for: ['orders'], load: () => import('../till/Till.svelte') },
  sales: { under: ['reports'], for: ['finance'], load: () => import('../sales/Sales.svelte') },
  reports: { under: ['reports'], for: ['finance'], load: () => import('../reports/Reports.svelte') },
  month: { under: ['accounting'], for: ['finance'], load: () => import('../month/MonthEnd.svelte') },
  bank: { under: ['accounting'], for: ['finance'], load: () => import('../bank/Bank.svelte') },
  closings: { under: ['accounting'], for: ['finance'], load: () => import('../till/Closings.svelte') },
  invoices: { under: ['accounting', 'orders'], for: ['orders'], load: () => import('../invoices/Invoices.svelte') },
  settings: { under: ['settings'], for: ['manage', 'operator'], load: () => import('../settings/Settings.svelte') },
  venues: { under: ['settings'], for: ['manage'], load: () => import('../venues/Venues.svelte') },
  venue: { under: ['settings'], for: ['manage'], load: () => import('../venue/Venue.svelte') },
  plan: { under: ['settings'], for: ['manage'], load: () => import('../plan/Plan.svelte') },
  'plan-import': { under: ['settings'], for: ['manage'], load: () => import('../venues/Import.svelte') },
  'plan-generate': { under: ['settings'], for: ['manage'], load: () => import('../venues/Generate.svelte') },
  'plan-move': { under: ['settings'], for: ['manage'], load: () => import('../venues/Move.svelte') },
  seller: { under: ['settings'], for: ['manage'], load: () => import('../seller/Seller.svelte') },
  looks: { under: ['settings'], for: ['manage'], load: () => import('../Looks.svelte') },
  translations: { under: ['settings'], for: ['manage'], load: () => import('../branding/Translations.svelte') },
  widget: { under: ['settings'], for: ['manage'], load: () => import('../widget/Widget.svelte') },
  extras: { under: ['settings'], for: ['manage'], load: () => import('../extras/Extras.svelte') },
  funds: { under: ['customers'], for: ['manage'], load: () => import('../extras/Funds.svelte') },
  memberships: { under: ['customers'], for: ['manage'], load: () => import('../memberships/Schemes.svelte') },
  register: { under: ['settings'], for: ['manage'], load: () => import('../register/Register.svelte') },
  messages: { under: ['settings'], for: ['manage'], load: () => import('../messages/Messages.svelte') },
  reminders: { under: ['settings'], for: ['manage'], load: () => import('../settings/Reminders.svelte') },
  'price-defaults': { under: ['settings'], for: ['manage'], load: () => import('../prices/Defaults.svelte') },
  marketing: { under: ['settings'], for: ['manage'], load: () => import('../customers/Marketing.svelte') },
  privacy: { under: ['settings'], for: ['manage'], load: () => import('../privacy/Privacy.svelte') },
  'move-in': { under: ['settings'], for: ['manage'], load: () => import('../move-in/MoveIn.svelte') },
  'move-in/tickets': { under: ['settings'], for: ['manage'], load: () => import('../moving/Moving.svelte') },
  'gifts/shop': { under: ['settings'], for: ['manage'], load: () => import('../gifts/Gifts.svelte') },
  'bank/settings': { under: ['settings'], for: ['manage'], load: () => import('../bank/Bank.svelte') },
  'invoices/settings': { under: ['settings'], for: ['manage'], load: () => import('../invoices/Invoices.svelte') },
  'reports/schedule': { under: ['settings'], for: ['manage'], load: () => import('../reports/Reports.svelte') },
  'month/settings': {
    under: ['settings', 'accounting'],
    for: ['finance'],
    load: () => import('../month/MonthEnd.svelte'),
  },
  outbox: { under: ['settings', 'orders'], for: ['orders', 'operator'], load: () => import('../outbox/Outbox.svelte') },
  payments: { under: ['settings'], for: ['own'], load: () => import('../payments/Payments.svelte') },
  wallets: { under: ['settings'], for: ['own'], load: () => import('../wallets/Wallets.svelte') },
  staff: { under: ['settings'], for: ['own'], load: () => import('../staff/Staff.svelte') },
  keys: { under: ['settings'], for: ['own'], load: () => import('../Keys.svelte') },
  apps: { under: ['settings'], for: ['own'], load: () => import('../apps/Apps.svelte') },
  webhooks: { under: ['settings'], for: ['own'], load: () => import('../webhooks/Webhooks.svelte') },
  export: { under: ['settings'], for: ['own'], load: () => import('../export/Export.svelte') },
  audit: { under: ['settings'], for: ['own', 'operator'], load: () => import('../audit/Audit.svelte') },
  services: { under: ['settings'], for: ['operator'], load: () => import('../services/Services.svelte') },
  health: { under: ['settings'], for: ['operator'], load: () => import('../health/Health.svelte') },
};

export const hrefOf = (address: string): string => `/admin${address && `/${address}`}`;

export function placeAt(address: string): Place | undefined {
  const path = address.replace(/[?#].*/, '');
  const segments = path.split('/');
  const key = [path, segments[0] ?? ''].find((one) => Object.keys(places).includes(one));
  return key === undefined || segments.length > 2 ? undefined : places[key];
}

export const mayOpen = (address: string, { role, isOperator }: Viewer): boolean =>
  !!placeAt(address)?.for.some((who) => (who === 'operator' ? isOperator : hasRight(role, who)));
