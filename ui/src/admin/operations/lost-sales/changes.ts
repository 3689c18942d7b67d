//! The changes besides sales that a restore has lost, and the page on which each is entered again.
import { client, given, type Schemas } from '$lib/api/client';

/** The schema types actions as plain strings. */
export type Change = Schemas['LostChange'] & Pick<Schemas['Deed'], 'action'>;
export const LISTS = ['open', 'done', 'repeated'] as const;
export type List = (typeof LISTS)[number];

export async function decide({ id }: Change, decision: 'done' | 'reopen' | 'repeat', headers = {}): Promise<void> {
  const params = { path: { change: id } };
  await given(client.POST('/api/v1/lost-changes/{change}/decision', { params, headers, body: { decision } }));
}

/** The first that fits the action counts. They are lists and settings, because the object itself may be lost. */
const PAGES: [action: RegExp, address: string][] = [
  [/^(tickets_scanned|admission_undone)/, 'door'],
  [/^(extras_collected|pickup)/, 'front-of-house'],
  [/^(venue|plan)_/, 'venues'],
  [/^vouchers?_/, 'vouchers'],
  [/^(package|renewal|rolled|swap|subscri|rights?_|season_ticket|card_)/, 'subscriptions'],
  [/^extra_/, 'extras'],
  [/^fund_/, 'funds'],
  [/^(membership_scheme|members_)/, 'memberships'],
  [/^customer_settings/, 'marketing'],
  [/^customers_imported/, 'customers/import'],
  [/^customers_(un)?merged/, 'customers/duplicates'],
  [/^(customer|consent|membership|links)/, 'customers'],
  [/^(buyer_erased|retention)/, 'privacy'],
  [/^termination/, 'withdrawals'],
  [/^letters_posted/, 'post'],
  [/^(letter_retried|set_aside)/, 'outbox'],
  [/^(hold_|seats_reserved)/, 'reservations'],
  [/^(orders_imported|imported_)/, 'move-in/tickets'],
  [/^gifts_imported/, 'move-in'],
  [/^gift_shop/, 'gifts/shop'],
  [/^gift_/, 'gifts'],
  [/^(till|cash|posting|payment_method)/, 'till'],
  [/^invoice_settings/, 'invoices/settings'],
  [/^invoice_/, 'invoices'],
  [/^bank_account/, 'bank/settings'],
  [/^bank_/, 'bank'],
  [/^accounting/, 'month/settings'],
  [/^month/, 'month'],
  [/^report/, 'reports/schedule'],
  [/^payment_/, 'payments'],
  [/^other_register/, 'register'],
  [/^(template|quiet_hours)/, 'messages'],
  [/^messages_/, 'reminders'],
  [/^organization_changed/, 'looks'],
  [/^organization_exported/, 'export'],
  [/^sites/, 'widget'],
  [/^wallet/, 'wallets'],
  [/^webhook/, 'webhooks'],
  [/^(key|access)_/, 'keys'],
  [/^(client|program|token)_/, 'apps'],
  [/^(member|invitation|ownership|operator|account|signed|password|second_factor|passkey|code)_/, 'staff'],
  [/^(backup|mail_server|sales_opened|cluster)/, 'services'],
  [/^(node|leader|join|time|signing_key|ticket_key|archive)_/, 'health'],
  [/^(organization|example)/, 'settings'],
  [/^lost_sale/, 'lost-sales'],
  [/^task/, ''],
  [/^(order|tickets?|transfer|refund)_/, 'orders'],
  [/^(event|showtimes?|places|image|choice|waitlist|seats|alert|queue|message|party|promoter|guests)_/, 'programme'],
];

export const listOf = (action: string): string | undefined => PAGES.find(([pattern]) => pattern.test(action))?.[1];

/** The address after `/admin/`. The server names an order, subscription, performance or customer only if it exists. */
export function pageOf({ action, object, order, performance, package: subscription, people }: Change): string {
  const list = listOf(action) ?? 'settings';
  if (subscription && /^(renewal|swap|subscri|rights?_)/.test(action))
    return `subscription/${subscription}?view=renewal${object.startsWith('rgt_') ? `&right=${object}` : ''}`;
  // A rollover starts from the season before, which the server does not name.
  if (action === 'rolled_over') return list;
  if (subscription && action === 'package_waitlist_joined') return `subscription/${subscription}?view=waitlist`;
  if (performance && /^(places_|guests_|tickets_moved|party_rung|hold_)/.test(action)) return `house/${object}`;
  if (performance && /^(waitlist|queue)_changed/.test(action)) return `${action.replace('_changed', '')}/${object}`;
  if (order) return `order/${order}`;
  if (subscription) return `subscription/${subscription}`;
  const customer = people[0]?.customer;
  return customer && ['customers', 'orders', 'subscriptions'].includes(list) ? `customer/${customer}` : list;
}
