// The choice that customers of a cancelled or postponed performance can be offered.
import type { Schemas } from '$lib/api/client';
import { dayAt } from '$admin/kit/time/days';
import { addDays, momentOf, wallOf } from '$admin/kit/time/wall';

export type Choice = NonNullable<Schemas['Showtime']['choice']>;
/** `until` is the local time in `zone`, as its field has it. */
export type ChoiceDraft = Choice & { zone: string };

const HOUR_MS = 3_600_000;
const USUAL_DAYS = 14;

export function newChoice(
  showtime: Pick<Schemas['Showtime'], 'zone' | 'choice'> | undefined,
  isPostponed: boolean,
  now: number,
): ChoiceDraft {
  const zone = showtime?.zone ?? 'UTC';
  const today = dayAt(now, zone);
  const open = showtime?.choice;
  const outcome = open?.default ?? 'keep';
  return {
    zone,
    until: open ? wallOf(open.until, zone) : `${addDays(today, USUAL_DAYS)}T23:59`,
    default: outcome === 'keep' && !isPostponed ? 'refund' : outcome,
  };
}

/** Returns nothing unless the deadline is between an hour and a year away. */
export function choiceOf(draft: ChoiceDraft, now: number): Choice | undefined {
  if (!/^2\d{3}-/.test(draft.until)) return undefined;
  const until = momentOf(draft.until, draft.zone);
  const hours = (Date.parse(until) - now) / HOUR_MS;
  return hours >= 1 && hours <= 365 * 24 ? { until, default: draft.default } : undefined;
}
