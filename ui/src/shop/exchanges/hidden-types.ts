// A buyer is not told about hidden ticket types, but may keep the ones that their tickets have.
import type { Schemas } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
import type { Line } from '$domain/seat-map/cart';
import type { Booking } from './booking';
import type { Place } from './places';

type Kind = Pick<Place, 'tier' | 'ticket_type'>;

export function hiddenTickets({ showtime, tickets }: Booking): Schemas['Ticket'][] {
  const typesOf = (tier: string) => showtime.price_tiers.find(({ id }) => id === tier)?.ticket_types ?? [];
  return tickets.filter(({ tier, ticket_type }) => ticket_type && !typesOf(tier).some(({ id }) => id === ticket_type));
}

/** Hands the hidden types to places that have the default type, in the same price band first. */
function withHiddenTypes(lines: Line[], hidden: Kind[], inAnyBand: boolean): Line[] {
  const result = lines.map((line) => ({ ...line }));
  const open = result.filter(({ type, tier }) => type.id === tier.types[0]?.id);
  const handOn = ({ ticket_type }: Kind, candidates: Line[]): boolean => {
    const line = candidates.find(({ quantity }) => quantity);
    if (!line || !ticket_type) return false;
    line.quantity -= 1;
    const same = result.find(({ key, type }) => key === line.key && type.id === ticket_type);
    if (same) same.quantity += 1;
    else result.push({ ...line, quantity: 1, type: { ...line.type, id: ticket_type } });
    return true;
  };
  const inBand = (band: string) => open.filter(({ tier }) => tier.id === band);
  const left = hidden.filter((ticket) => !handOn(ticket, inBand(ticket.tier)));
  if (inAnyBand) for (const ticket of left) handOn(ticket, open);
  return result.filter(({ quantity }) => quantity);
}

/** Only the server knows where a hidden type is allowed, so this asks for less each time that it refuses. */
export async function holdKeepingTypes(
  lines: Line[],
  hidden: Kind[],
  hold: (lines: Line[]) => Promise<void>,
): Promise<void> {
  for (const inAnyBand of hidden.length ? [true, false] : []) {
    try {
      return await hold(withHiddenTypes(lines, hidden, inAnyBand));
    } catch (error) {
      const { status, reason } = problemOf(error);
      if (status !== 404 && status !== 422 && reason !== 'quota-exceeded') throw error;
    }
  }
  return hold(lines);
}
