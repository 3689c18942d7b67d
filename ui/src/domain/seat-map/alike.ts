//! Asking for places like others: as many, as many of them for wheelchairs, of their price if all have the same, and of their
//! kinds of ticket.
import type { Problem } from '$lib/api/problem';

type Of = { tier: string; ticket_type?: string | null | undefined; attributes?: readonly string[] | undefined };
/** What `best_available` takes. */
export type Best = { quantity: number; tier?: string; ticket_types?: { id: string; quantity: number }[]; accessible?: number };

export function alike(places: Of[]): Best {
  const chairs = places.filter((place) => place.attributes?.includes('wheelchair')).length;
  const all = { quantity: places.length, ...(chairs ? { accessible: chairs } : {}) };
  const tier = places[0]?.tier;
  if (!tier || places.some((place) => place.tier !== tier)) return all;
  const types = [...new Set(places.flatMap((place) => place.ticket_type ?? []))];
  const count = (id: string) => places.filter((place) => place.ticket_type === id).length;
  return { ...all, tier, ...(types.length ? { ticket_types: types.map((id) => ({ id, quantity: count(id) })) } : {}) };
}

/** A refusal as it is told: where seats are left, it is wheelchair places that are not. */
export const lacking = (problem: Problem, asked?: Best): Problem =>
  problem.code === 'not-enough-places' && asked?.accessible && (problem.free ?? 0) >= asked.quantity ? { ...problem, code: 'no-wheelchair' } : problem;
