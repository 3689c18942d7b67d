// Ticket types of which only so many are sold. The server's count leaves out what the visitor already holds.
import { client, given } from '$lib/api/client';
import { t } from 'texts:base';
import type { Line } from './cart';
import type { TicketType, Tier } from './tiers';

/** Empty for a type without a quota. */
export const leftText = (left: number | undefined): string =>
  left === undefined ? '' : left > 0 ? t('state.left', { n: left }) : t('state.soldout');

/** All price tiers share the quota of a type. */
export const countOf = (lines: Line[], type: string | undefined): number =>
  lines.reduce((count, line) => count + (line.type.id === type ? line.quantity : 0), 0);

/** What is left now, by the id of the type. Empty if no node answers, since the server has the last word anyway. */
export async function readQuotas(showtime: string): Promise<Map<string, number>> {
  const found = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })).catch(
    () => undefined,
  );
  const types = found?.prices.flatMap((tier) => tier.ticket_types) ?? [];
  return new Map(
    types.flatMap(({ ticket_type: id, left }) => (id && typeof left === 'number' ? [[id, left] as const] : [])),
  );
}

/** The counts as the server gave them, so that held tickets are never added twice. */
const reported = new WeakMap<TicketType, number | undefined>();

/** Adds the visitor's held tickets to the counts that the tiers came with, or to `fresh` ones. */
export function allowHeld(tiers: Tier[], held: Line[], fresh?: Map<string, number>): void {
  for (const type of tiers.flatMap(({ types }) => types)) {
    const left = fresh?.get(type.id ?? '') ?? reported.get(type) ?? type.left;
    reported.set(type, left);
    if (left !== undefined) type.left = left + countOf(held, type.id);
  }
}
