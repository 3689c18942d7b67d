//! Dates that are in the same venue at the same time.
import { grouped } from '$lib/components/group-by';
import type { Listed } from '$admin/shared/showtimes/programme';
import { later } from '$admin/kit/time/wall';

/** `timed` is the event, if it has timed entry. */
export type Slot = { timed?: string | undefined; id: string; title: string; venue: string; plan?: string | null | undefined; zone: string; starts_at: string; ends_at?: string | null | undefined };

/** A date without an end is taken to last so long. */
const LASTS_MINUTES = 120;
const end = (of: Pick<Slot, 'starts_at' | 'ends_at'>): number => Date.parse(of.ends_at ?? later(of.starts_at, LASTS_MINUTES));

export const slotOf = ({ id, title, venue, plan, zone, starts_at, ends_at, event, timed_entry }: Listed): Slot => ({ id, title, venue: venue ?? '', plan, zone: zone ?? 'UTC', starts_at, ends_at, timed: timed_entry ? event : undefined });
export const takesPlace = ({ state }: Pick<Listed, 'state'>): boolean => state !== 'cancelled' && state !== 'postponed';

/** A venue may have several halls, or several plans of one hall, so only the same seating plan is certain to clash. */
export type Clash = Slot & { isCertain: boolean };

/** Finds what is in the way of a date. A time slot only clashes with another of its event that starts with it. */
export function clashesWith(others: Slot[]): (of: Slot) => Clash | undefined {
  const keyOf = ({ venue, timed, starts_at }: Slot) => (timed ? `${venue} ${timed} ${Date.parse(starts_at)}` : venue);
  const rivals = grouped(others, keyOf);
  return (of) => {
    const overlapping = rivals.get(keyOf(of))?.filter((other) => other.id !== of.id && Date.parse(other.starts_at) < end(of) && Date.parse(of.starts_at) < end(other));
    const certain = overlapping?.find(({ plan }) => of.timed || plan === of.plan);
    const found = certain ?? overlapping?.[0];
    return found && { ...found, isCertain: !!certain };
  };
}
