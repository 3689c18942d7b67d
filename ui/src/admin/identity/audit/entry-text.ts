//! Deeds of the audit log in words.
import type { Schemas } from '$lib/api/client';
import { ROLES } from '$admin/shared/session/rights';
import { t } from 'texts:admin+admin-audit';

export type Deed = Schemas['Deed'];
type Action = Deed['action'];

/** Actions whose `name` lists the sales rules that staff overrode. */
const OVERRIDING: Action[] = ['hold_overridden', 'order_sold', 'order_given', 'order_placed'];
const OVERRIDES = ['before_sale', 'after_sale', 'group', 'blocked', 'beyond_limit'] as const;

export function actorOf({ actor, actor_name: name }: Pick<Deed, 'actor' | 'actor_name'>): string {
  if (actor.startsWith('key_')) return name ? t('audit.key', { name }) : t('audit.key.gone');
  if (name) return name;
  if (actor.startsWith('usr_')) return t('audit.user.gone');
  return t(actor === 'node' ? 'audit.node' : 'audit.somebody');
}

/** What was done, such as “Ada blocked 12 places of Hamlet”. */
export function sentence(
  deed: Pick<Deed, 'action' | 'actor' | 'actor_name' | 'object' | 'object_name' | 'name' | 'count'>,
): string {
  const role = deed.action.startsWith('member_') ? ROLES.find((one) => one === deed.name) : undefined;
  const name = role ? t(`member.${role}`) : deed.name || '—';
  // Refunded as a whole, an order's tickets were not named.
  const action = deed.action === 'order_refunded' && !deed.count ? 'order_refunded.all' : deed.action;
  const text = t(action === 'customers_exported' && !deed.count ? 'did.customers_exported.all' : `did.${action}`, {
    who: actorOf(deed),
    whom: deed.object_name ?? t('audit.user.gone'),
    name,
    thing: deed.object,
    n: deed.count,
  });
  const tidy = text.replace(/: —$/, '');
  const overrides = OVERRIDING.includes(deed.action) ? OVERRIDES.filter((one) => deed.name.includes(one)) : [];
  return overrides.length ? `${tidy} (${overrides.map((one) => t(`did.override.${one}`)).join(', ')})` : tidy;
}
