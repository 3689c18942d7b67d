import type { Schemas } from '../../api/client';

type Evening = Pick<Schemas['Evening'], 'showtime' | 'status'>;

/** The performances that the holders of these season tickets are still going to, apart from the one being changed. */
export function otherDates(seasonTickets: { evenings: Evening[] }[], changed: string): Set<string> {
  const kept = seasonTickets.flatMap(({ evenings }) => evenings).filter(({ status }) => status === 'upcoming');
  return new Set(kept.map(({ showtime }) => showtime).filter((id) => id !== changed));
}
