//! How long a reservation is kept: until some minutes before the show, which follows the show if it moves, or until a fixed time.
import { later, minutesBetween, momentOf, wallOf } from '$admin/kit/time/wall';

/** As the form has it. `wall` is in the venue's time. */
export type Deadline = { by: 'start' | 'date'; minutes: number | null; wall: string };

/** What the form has besides the customer. */
export type Draft = { note: string; deadline: Deadline; reason: string };

/** An hour before the show, or less when that has passed. */
const USUAL_MINUTES = [60, 30, 15, 0];

export function deadlineOf(startsAt: string, zone: string, now: number, kept?: { minutes?: number | null | undefined; at: string }): Deadline {
  const left = minutesBetween(new Date(now).toISOString(), startsAt);
  const minutes = kept?.minutes ?? USUAL_MINUTES.find((usual) => usual < left) ?? 0;
  return { by: kept && typeof kept.minutes !== 'number' ? 'date' : 'start', minutes, wall: wallOf(kept?.at ?? later(startsAt, -minutes), zone) };
}

/** Empty while the form is incomplete. */
export function endOf({ by, minutes, wall }: Deadline, startsAt: string, zone: string): string {
  if (by === 'date') return momentOf(wall, zone);
  return minutes === null || Math.abs(minutes) > 1e8 ? '' : later(startsAt, -minutes);
}

export const bodyOf = ({ by, minutes, wall }: Deadline, zone: string) => (by === 'date' ? { until: momentOf(wall, zone) } : { minutes_before: minutes ?? 0 });

export type Dated = { startsAt: string; zone: string };

export const isAhead = (deadline: Deadline, dates: Dated[], zone: string, now: number): boolean =>
  dates.every(({ startsAt }) => Date.parse(endOf(deadline, startsAt, zone)) > now);

/** As long before the new performance as it was before the old one, or the usual deadline if that has passed. */
export function movedDeadline(old: { startsAt: string; at: string; minutes?: number | null }, to: Dated, now: number): Deadline {
  const at = later(to.startsAt, -(old.minutes ?? minutesBetween(old.at, old.startsAt)));
  return deadlineOf(to.startsAt, to.zone, now, Date.parse(at) > now ? { minutes: old.minutes, at } : undefined);
}
