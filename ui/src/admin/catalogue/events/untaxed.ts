import type { Schemas } from '$lib/api/client';

/** How many upcoming performances would charge money without any tax, once the edits are made. */
export function countUntaxed(dates: Schemas['Showtime'][], edits: Schemas['ShowtimeEdit'][], now: number): number {
  const patches = new Map(edits.map(({ id, patch }) => [id, patch]));
  return dates.filter((date) => {
    const { state, taxes, price_tiers: tiers } = { ...date, ...patches.get(date.id) };
    const costs = tiers?.some((tier) => tier.price?.amount || tier.ticket_types?.some(({ price }) => price.amount));
    return costs && !taxes?.length && state !== 'cancelled' && Date.parse(date.starts_at) > now;
  }).length;
}
