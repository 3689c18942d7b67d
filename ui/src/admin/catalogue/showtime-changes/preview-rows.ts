// The rows of a preview, and what staff have decided about them.
import type { Schemas } from '$lib/api/client';
import { date, time } from '$lib/i18n/format';
import { isThisYear } from '$admin/kit/time/days';
import { CHANGED_SEATS_MAX, CHANGED_SHOWTIMES_MAX } from '$admin/kit/limits';

export type Edit = Schemas['ShowtimeEdit'];
export type Row = Schemas['ChangePreviewRow'];
/** Each decision by the id of its performance, with the warnings that staff saw when they made it. */
export type Decisions = Record<string, { include: boolean; seen: Row['warnings'] }>;

/** An edit that the server refuses if somebody else has changed its fields since. The preview has a guard for the state. */
export function editOf(showtime: Schemas['Showtime'], patch: Edit['patch']): Edit {
  const fields = Object.keys(patch).filter((field) => field !== 'state' && field !== 'reason');
  const seen = Object.fromEntries(fields.map((field) => [field, (showtime as Record<string, unknown>)[field] ?? null]));
  return { id: showtime.id, patch, seen };
}

/** How many performances the server moves to a plan of this size in one change. */
export const rowsForPlan = (seats: number): number =>
  Math.max(1, Math.min(CHANGED_SHOWTIMES_MAX, Math.floor(CHANGED_SEATS_MAX / seats)));

export function statusOf(row: Row): 'ready' | 'refused' | 'out' | 'same' {
  if (row.refusal) return 'refused';
  if (row.included) return 'ready';
  return row.changes.length ? 'out' : 'same';
}

export const canInclude = (row: Row): boolean => ['ready', 'out'].includes(statusOf(row));

/** Whether a cancelled performance comes back, or a postponed one on its old date. */
export function isReinstated({ changes }: Row): boolean {
  const state = changes.find(({ field }) => field === 'state');
  const [before, after] = [state?.before, state?.after].map((value) => value && 'keyword' in value && value.keyword);
  const keepsDate = !changes.some(({ field }) => field === 'starts_at');
  return before === 'cancelled' || (before === 'postponed' && after !== 'cancelled' && keepsDate);
}

/** Accepting one warning must not accept another that appears later, so these rows need a new decision. */
export function withNewWarnings(rows: Row[], decisions: Decisions): string[] {
  const isAffected = ({ id, warnings }: Row) => {
    const seen = decisions[id]?.seen.map((warning) => JSON.stringify(warning)) ?? [];
    return decisions[id]?.include && warnings.some((warning) => !seen.includes(JSON.stringify(warning)));
  };
  return rows.filter(isAffected).map((row) => row.id);
}

export function when(at: string, zone: string): string {
  const year = isThisYear(at, zone) ? undefined : 'numeric';
  return `${date(at, zone, { weekday: 'short', day: 'numeric', month: 'short', year })}, ${time(at, zone)}`;
}
