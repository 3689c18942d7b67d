// The lists in which something may wait for a person, the most urgent first.
import { client, given, meta, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import { now } from '$lib/api/now.svelte';
import { date, dayKey, dayShort } from '$lib/i18n/format';
import { houseZone, today } from '$admin/kit/time/days';
import { isUnratedExtra, isUnratedScheme } from '$admin/catalogue/extras/missing-vat-rate';
import { addMonths } from '$admin/finance/month-end/months';
import { loadSending } from '$admin/messages/outbox/sending-status';
import { isOnlyRefunded } from '$admin/selling/disputes/dashboard-refunds';
import { dueAt } from '$admin/selling/orders/payment-due';
import { readPaymentMethod } from '$admin/shared/payments/online-payment-status';
import type { Right } from '$admin/shared/session/rights';
import { may, operates, organization } from '$admin/shared/session/session.svelte';
import type { Key as TodoKey } from 'texts:admin-todo';

type KindOf<Key> = Key extends `todo.${infer Kind}` ? Kind : never;
export type Chore = {
  kind: KindOf<TodoKey>;
  href?: string | undefined;
  values?: Record<string, string | number>;
};
type Source = { right: Right; read: () => Promise<Chore[]>; everyMs?: number; isUrgent?: boolean };
type Page = { items: unknown[]; next_cursor?: string | null };

const limit = 50;

const counted = (kind: Chore['kind'], href: string, { items, next_cursor }: Page): Chore[] =>
  items.length ? [{ kind, href, values: { n: next_cursor ? `${items.length}+` : items.length } }] : [];

async function lostSales(): Promise<Chore[]> {
  const { open, changes } = await given(client.GET('/api/v1/lost-sales-search'));
  const chore = (kind: Chore['kind'], href: string, n: number): Chore[] => (n ? [{ kind, href, values: { n } }] : []);
  return [
    ...chore('lost_sales', '/admin/lost-sales', open),
    ...chore('lost_changes', '/admin/lost-sales/changes', changes.open),
  ];
}

async function selling(): Promise<Chore[]> {
  const found = await readPaymentMethod();
  const chores: Chore[] = found.sales_closed ? [{ kind: meta('closed')[0] === 'date' ? 'date' : 'closed' }] : [];
  // Managers have this on their checklist.
  if (!found.method && !found.transfer && !may('manage')) chores.push({ kind: 'no_payment' });
  return chores;
}

async function tooSoon(): Promise<Chore[]> {
  const values = await (await import('$admin/shared/payments/transfer-cut-off')).readTooSoon();
  return values ? [{ kind: 'too_soon', href: '/admin/bank/settings', values }] : [];
}

async function sending(): Promise<Chore[]> {
  const { has_mail_server, pauses } = await loadSending();
  if (has_mail_server) return pauses.length ? [{ kind: 'paused', href: '/admin/outbox' }] : [];
  // Managers and operators have this on their checklist.
  return may('manage') || operates() ? [] : [{ kind: 'no_mail', href: '/admin/outbox' }];
}

async function webhooks(): Promise<Chore[]> {
  const all = await every((query) => given(client.GET('/api/v1/webhooks', { params: { query } })));
  return all.some(({ failed }) => failed) ? [{ kind: 'webhooks', href: '/admin/webhooks' }] : [];
}

async function wallets(): Promise<Chore[]> {
  const { apple, google } = await given(client.GET('/api/v1/wallets'));
  return apple?.trouble || google?.trouble ? [{ kind: 'wallets', href: '/admin/wallets' }] : [];
}

async function provider(): Promise<Chore[]> {
  const alerts = await given(client.GET('/api/v1/payment-alerts'));
  if (alerts.refusals || alerts.account_problem || alerts.refunds_awaiting_balance) return [{ kind: 'provider' }];
  return alerts.refused_methods?.length ? [{ kind: 'refused_methods' }] : [];
}

async function disputes(): Promise<Chore[]> {
  const query = { state: 'to_do', limit } as const;
  const page = await given(client.GET('/api/v1/disputes', { params: { query } }));
  const twice = page.items.filter(({ repaid_twice }) => repaid_twice?.amount);
  const others = page.items.filter((order) => !twice.includes(order));
  return [
    ...counted('disputes', '#disputes', { ...page, items: others.filter((order) => !isOnlyRefunded(order)) }),
    ...counted('dashboard_refunds', '#disputes', { ...page, items: others.filter(isOnlyRefunded) }),
    ...counted('repaid_twice', '#disputes', { ...page, items: twice }),
  ];
}

async function tasks(): Promise<Chore[]> {
  const query = { state: 'trouble', limit } as const;
  return counted('tasks', '#troubles', await given(client.GET('/api/v1/tasks', { params: { query } })));
}

async function notices(): Promise<Chore[]> {
  const page = await given(client.GET('/api/v1/terminations', { params: { query: { state: 'open', limit } } }));
  return counted('notices', '/admin/withdrawals', page);
}

async function renewals(): Promise<Chore[]> {
  const { items } = await given(client.GET('/api/v1/renewals'));
  return items.flatMap((renewal) => {
    const chore = (kind: Chore['kind'], n: number, query: string): Chore[] =>
      n ? [{ kind, href: `/admin/subscription/${renewal.package}?${query}`, values: { n, name: renewal.name } }] : [];
    const movers = renewal.phase === 'swap_round' && may('manage') ? renewal.counts.moving?.rights : 0;
    return [
      ...chore('on_hold', Number(renewal.paused && may('manage')), 'view=renewal'),
      ...chore('untold', renewal.untold_overdue, 'view=renewal&list=untold'),
      ...chore('moves', movers ?? 0, 'view=swaps'),
      ...chore('unordered', renewal.overdue, 'view=renewal&list=overdue'),
      ...chore('uninvoiced', renewal.uninvoiced, 'view=renewal&list=uninvoiced'),
      ...chore('unsold', renewal.unsold, 'view=renewal&list=unsold'),
    ];
  });
}

async function post(): Promise<Chore[]> {
  const { counts } = await given(client.GET('/api/v1/letters', { params: { query: { counts_only: true } } }));
  return counts.envelopes ? [{ kind: 'post', href: '/admin/post', values: { n: counts.envelopes } }] : [];
}

async function payouts(): Promise<Chore[]> {
  const page = await given(client.GET('/api/v1/payouts', { params: { query: { limit } } }));
  return counted('payouts', '/admin/orders?view=payouts', page);
}

async function unpaid(): Promise<Chore[]> {
  const orders = await every((query) => given(client.GET('/api/v1/unpaid-orders', { params: { query } })));
  const late: Schemas['Order'][] = [];
  for (const order of orders) if (Date.parse(await dueAt(order)) < now()) late.push(order);
  const href = '/admin/orders?view=unpaid';
  const others = orders.filter((order) => !late.includes(order));
  return [...counted('overdue', href, { items: late }), ...counted('unpaid', href, { items: others })];
}

async function toInvoice(): Promise<Chore[]> {
  const page = await given(client.GET('/api/v1/orders-to-invoice', { params: { query: { limit } } }));
  return counted('to_invoice', '/admin/orders?view=to_invoice', page);
}

async function credits(): Promise<Chore[]> {
  const query = { state: 'open', limit } as const;
  return counted('credits', '/admin/bank', await given(client.GET('/api/v1/bank-credits', { params: { query } })));
}

async function mails(): Promise<Chore[]> {
  const query = { state: 'failed', organization: organization() ?? '', limit } as const;
  const page = await given(client.GET('/api/v1/mails', { params: { query } }));
  return counted('mails', '/admin/outbox?state=failed', page);
}

async function tills(): Promise<Chore[]> {
  const open = await every((page) =>
    given(client.GET('/api/v1/tills', { params: { query: { ...page, state: 'open' } } })),
  );
  return open
    .filter(({ opened_at }) => dayKey(opened_at, houseZone) < today())
    .map(({ id, desk, opened_at }) => ({
      kind: 'till',
      href: `/admin/till/${id}`,
      values: { name: desk, when: dayShort(opened_at, houseZone) },
    }));
}

async function lastMonth(): Promise<Chore[]> {
  const path = { month: addMonths(today().slice(0, 7), -1) };
  const last = await given(client.GET('/api/v1/months/{month}', { params: { path } }));
  if (last.closed_at || Date.parse(last.ends_at) > now() || !(last.entries || last.next_to_close)) return [];
  const month = last.next_to_close ?? last.month;
  const when = date(`${month}-15T12:00:00Z`, 'UTC', { month: 'long', year: 'numeric' });
  return [{ kind: 'month', href: `/admin/month/${month}`, values: { when } }];
}

/** A single one is named and leads to its form, and several lead to their list. */
function unrated(kind: Chore['kind'], list: string, all: { id: string; name: string }[]): Chore[] {
  const [first, second] = all;
  if (!first) return [];
  return [{ kind, href: second ? list : `${list}/${first.id}`, values: { n: all.length, name: first.name } }];
}

async function vatRates(): Promise<Chore[]> {
  const [extras, schemes] = await Promise.all([
    every((query) => given(client.GET('/api/v1/extras', { params: { query } }))),
    every((query) => given(client.GET('/api/v1/membership-schemes', { params: { query } }))),
  ]);
  return [
    ...unrated('extras_vat', '/admin/extras', extras.filter(isUnratedExtra)),
    ...unrated('schemes_vat', '/admin/memberships', schemes.filter(isUnratedScheme)),
  ];
}

export const SOURCES: Source[] = [
  { right: 'finance', read: lostSales, isUrgent: true, everyMs: 15_000 },
  { right: 'finance', read: provider, isUrgent: true },
  { right: 'finance', read: disputes, isUrgent: true },
  { right: 'finance', read: tasks, isUrgent: true },
  { right: 'orders', read: selling },
  { right: 'manage', read: tooSoon, everyMs: 300_000 },
  { right: 'orders', read: sending },
  { right: 'sell', read: notices },
  { right: 'sell', read: renewals },
  { right: 'sell', read: post },
  { right: 'orders', read: payouts },
  { right: 'orders', read: unpaid, everyMs: 300_000 },
  { right: 'sell', read: toInvoice },
  { right: 'finance', read: credits },
  { right: 'orders', read: mails },
  { right: 'orders', read: tills },
  { right: 'manage', read: vatRates, everyMs: 300_000 },
  { right: 'own', read: webhooks, everyMs: 300_000 },
  { right: 'own', read: wallets, everyMs: 300_000 },
  { right: 'finance', read: lastMonth, everyMs: 300_000 },
];
