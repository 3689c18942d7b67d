import type { Schemas } from '$lib/api/client';

type Evening = Pick<Schemas['Evening'], 'showtime' | 'status'>;

/** The performances that the holders of these season tickets are still going to, apart from the one being changed. */
export function otherDates(seasonTickets: { evenings: Evening[] }[], changed: string): Set<string> {
  const kept = seasonTickets.flatMap(({ evenings }) => evenings).filter(({ status }) => status === 'upcoming');
  return new Set(kept.map(({ showtime }) => showtime).filter((id) => id !== changed));
}

/** The fee for exchanging tickets together, in minor units. Each season ticket pays its own, and the others share one. */
export function feeFor(
  tickets: Pick<Schemas['Ticket'], 'id' | 'season_ticket'>[],
  feeOf: (ticket: string) => number | undefined,
): number {
  const fees = new Map<string, number>();
  for (const { id, season_ticket } of tickets) {
    const payer = season_ticket ?? '';
    fees.set(payer, Math.max(fees.get(payer) ?? 0, feeOf(id) ?? 0));
  }
  return [...fees.values()].reduce((sum, fee) => sum + fee, 0);
}
