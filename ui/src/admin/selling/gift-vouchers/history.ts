//! A gift voucher's history: the changes to its balance and to its state, in one list.
import type { Schemas } from '$lib/api/client';

export type Entry = { at: string; key: string; href?: string; amount?: number; detail?: string };

export function historyOf({ uses = [], history = [] }: Pick<Schemas['GiftVoucher'], 'uses' | 'history'>): Entry[] {
  const entries = (uses ?? []).map(({ at, kind, amount, order }): Entry => ({
    at,
    key: kind,
    amount,
    href: order ? `/admin/order/${order}` : undefined,
  }));
  for (const { at, action, by_name, reason, other } of history ?? []) {
    // Voiding and replacing also move the balance, which is shown on the same line.
    const kind = action.startsWith('replace') ? 'moved' : action;
    const entry = entries.find((use) => use.at === at && use.key === kind);
    const step = {
      at,
      key: action,
      detail: [by_name, reason].filter(Boolean).join(': '),
      href: other ? `/admin/gifts/${other}` : entry?.href,
    };
    if (entry) Object.assign(entry, step);
    else entries.push(step);
  }
  return entries.sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
}
