//! Deeds of the audit log in words.
import type { Schemas } from '../api/client';
import { word } from './audit/words';
import { tell } from './words';

export type Deed = Schemas['Deed'];
type Action = Deed['action'];

/** All that can be looked for: whoever adds an action is told by the types. */
const KNOWN: Record<Action, true> = {
  organization_created: true, key_created: true, key_revoked: true, venue_created: true, venue_changed: true, venue_deleted: true,
  plan_imported: true, event_created: true, event_changed: true, event_deleted: true, showtimes_created: true,
  showtime_changed: true, showtime_cancelled: true, places_blocked: true, places_unblocked: true, image_added: true,
  vouchers_created: true, voucher_changed: true, voucher_deleted: true, order_sold: true, order_given: true, order_changed: true,
  order_cancelled: true, order_refunded: true, showtime_refunded: true, ticket_transferred: true, task_retried: true,
  task_resolved: true, ticket_key_changed: true, member_invited: true, invitation_revoked: true, member_joined: true,
  member_changed: true, member_removed: true, ownership_transferred: true, signed_in: true, signed_out: true, password_set: true,
  account_changed: true, account_deleted: true, second_factor_set: true, second_factor_removed: true, operator_added: true,
  operator_removed: true, signing_key_added: true, client_created: true, client_changed: true, client_deleted: true,
  program_allowed: true, program_ended: true, token_reused: true, password_guessed: true, code_guessed: true, node_added: true,
  node_removed: true, node_promoted: true, leader_moved: true, backup_taken: true,
  organization_changed: true, tickets_moved: true, tickets_sent: true, letter_retried: true,
  passkey_added: true, passkey_removed: true, node_drained: true, node_resumed: true, order_placed: true, hold_extended: true, hold_released: true,
  waitlist_changed: true, seats_offered: true, waitlist_entry_removed: true, quiet_hours_changed: true, buyer_erased: true, retention_changed: true,
  template_used: true, template_reset: true, waitlist_invited: true, message_sent: true, message_stopped: true, messages_changed: true, orders_imported: true, imported_tickets_sent: true,
  payment_keys_saved: true, payment_mode_changed: true, queue_changed: true,
  gift_blocked: true, gift_unblocked: true, gift_replaced: true, gift_voided: true, other_register_on: true, other_register_off: true,
  accounting_settings_changed: true, month_closed: true,
  backup_set_up: true, backup_turned_off: true, backup_restored: true, sales_opened: true, set_aside_sent: true,
  cluster_replaced: true, lost_sale_restored: true, lost_sale_refunded: true, lost_sale_dismissed: true, lost_sale_reopened: true,
  join_token_used: true,
  mail_server_set: true, mail_server_turned_off: true, hold_changed: true,
  wallet_saved: true, wallet_removed: true,
  webhook_created: true, webhook_changed: true, webhook_deleted: true, sites_changed: true,
  showtime_deleted: true, plan_deleted: true, example_made: true, example_removed: true,
  posting_reversed: true, payment_method_changed: true,
  hold_overridden: true, seats_reserved: true, refund_paid_out: true, invoice_paid: true, tickets_reissued: true, till_opened: true,
  cash_moved: true, till_closed: true, gift_sold: true, invoice_issued: true, invoice_settings_changed: true, report_schedule_changed: true,
  bank_account_changed: true, gift_shop_changed: true, bank_statement_imported: true, bank_credit_decided: true,
  bank_credit_corrected: true, bank_columns_changed: true, operator_invited: true,
  time_set_forward: true, time_set_back: true,
};
export const ACTIONS = Object.keys(KNOWN) as Action[];

const ROLES = ['scanner', 'staff', 'owner'] as const;
/** Actions whose `name` lists the sales rules that staff overrode. */
const OVERRIDING: Action[] = ['hold_overridden', 'order_sold', 'order_given', 'order_placed'];
const OVERRIDES = ['before_sale', 'after_sale', 'group', 'beyond_limit'] as const;
const who = (actor: string): string => (actor === 'node' ? tell('audit.node') : actor === 'buyer' ? tell('audit.somebody') : actor);

/** What was done, such as “Ada blocked 12 places of Hamlet”. */
export function sentence(deed: Pick<Deed, 'action' | 'actor' | 'actor_name' | 'object' | 'object_name' | 'name' | 'count'>): string {
  const role = deed.action.startsWith('member_') ? ROLES.find((one) => one === deed.name) : undefined;
  const name = role ? tell(`member.${role}`) : deed.name || '—';
  // Refunded as a whole, an order's tickets were not named.
  const action = deed.action === 'order_refunded' && !deed.count ? 'order_refunded.all' : deed.action;
  const text = word(`did.${action}`, { who: deed.actor_name ?? who(deed.actor), whom: deed.object_name ?? deed.object, name, thing: deed.object, n: deed.count });
  const overrides = OVERRIDING.includes(deed.action) ? OVERRIDES.filter((one) => deed.name.includes(one)) : [];
  return overrides.length ? `${text} (${overrides.map((one) => word(`did.override.${one}`)).join(', ')})` : text;
}
