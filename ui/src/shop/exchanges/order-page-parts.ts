// What the order page loads if its tickets were or can be exchanged or resold, or if their buyer has a choice.
import { client, given, type Schemas } from '$lib/api/client';
import { hasJustFailed, justIssued } from './outcome';
import { explained } from './exchange-text';
import { t } from 'texts:exchange';

export { default as Choice } from './CalledOffChoiceForm.svelte';
export { default as History } from './ExchangeHistoryList.svelte';
export { stepLink } from './step-links';
export { default as Payment } from './ExchangePaymentNotice.svelte';
export { default as ResaleForm } from './ResaleForm.svelte';
export { default as Returned } from './ResaleTicketList.svelte';
export { explained, justIssued, t };

/** What the buyer may do with each valid ticket, by its id. */
export async function readOptions(
  order: string,
  headers: Record<string, string>,
): Promise<Record<string, Schemas['TicketOptions']>> {
  const { tickets } = await given(
    client.GET('/api/v1/orders/{order}/options', { params: { path: { order } }, headers }),
  );
  return Object.fromEntries(tickets.map((ticket) => [ticket.id, ticket]));
}

/** The page's heading and the sentence below it, where "You're booked!" would mislead. */
export function headline(order: Schemas['Order'], hasChoice: boolean): { title: string; more?: string } | undefined {
  if (order.status === 'exchange_unpaid') return undefined;
  const n = justIssued(order).length;
  if (hasChoice && n) return { title: t('choice.changed', { n }), more: t('choice.changed.more') };
  if (hasChoice) return { title: t('choice.title') };
  if (order.tickets.every(({ state }) => state !== 'valid')) return undefined;
  if (hasJustFailed(order)) return { title: t('change.failed') };
  const isSeason = order.tickets.some(({ id, season_ticket }) => season_ticket && justIssued(order).includes(id));
  return n ? { title: t('change.done'), more: t(isSeason ? 'change.done.season' : 'change.done.more') } : undefined;
}
