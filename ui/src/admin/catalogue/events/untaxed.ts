import type { Schemas } from '$lib/api/client';

/** The upcoming performances that would charge money without any tax, once the edits are made. */
export function untaxedAmong(
  dates: Schemas['Showtime'][],
  edits: Schemas['ShowtimeEdit'][],
  now: number,
): Schemas['Showtime'][] {
  const patches = new Map(edits.map(({ id, patch }) => [id, patch]));
  return dates.filter((date) => {
    const { state, taxes, price_tiers: tiers } = { ...date, ...patches.get(date.id) };
    const costs = tiers?.some((tier) => tier.price?.amount || tier.ticket_types?.some(({ price }) => price.amount));
    return (
      costs && !taxes?.length && state !== 'cancelled' && (state === 'postponed' || Date.parse(date.starts_at) > now)
    );
  });
}

export const countUntaxed = (...given: Parameters<typeof untaxedAmong>): number => untaxedAmong(...given).length;
