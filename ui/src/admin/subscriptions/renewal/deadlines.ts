// The form that opens a renewal or changes its deadlines.
import { addDays, momentOf, wallOf } from '$admin/kit/time/wall';
import type { Renewal } from './renewal';

export const OFFER_DAYS = { min: 2, usual: 14, max: 90 };
const USUAL_DAYS = { answers: 28, swaps: 14 };

/** The times are those on the venue's clocks. */
export type Form = { answerBy: string; hasSwaps: boolean; swapsUntil: string; offerDays: number; newFrom: string };
export type Fault = { field: 'answerBy' | 'swapsUntil' | 'newFrom'; why: 'past' | 'late' | 'swaps' | 'new' };
type Saved = Pick<Renewal, 'answer_by' | 'swaps_until' | 'offer_days' | 'new_subscribers_from'> & {
  /** The start of the first performance that is still to come. */
  first_starts_at?: string | undefined;
};

const after = (from: string, days: number, clock = '23:59') => `${addDays(from.slice(0, 10), days)}T${clock}`;

/** The evening before the first performance, or its start if that is today. */
function latestOf(firstStart: string, today: string): string {
  const eve = after(firstStart, -1);
  return eve > today ? eve : firstStart;
}

export function formOf(saved: Saved, now: number, zone: string): Form {
  const wall = (at?: string | null) => wallOf(at ?? '', zone);
  const today = wall(new Date(now).toISOString());
  const latest = saved.first_starts_at && latestOf(wall(saved.first_starts_at), today);
  const inTime = (usual: string) => (latest && latest < usual ? latest : usual);
  const answerBy = wall(saved.answer_by) || inTime(after(today, USUAL_DAYS.answers));
  const savedSwaps = wall(saved.swaps_until);
  const swapsUntil = savedSwaps > answerBy ? savedSwaps : inTime(after(answerBy, USUAL_DAYS.swaps));
  const hasSwaps = savedSwaps !== answerBy && swapsUntil > answerBy;
  const planned = wall(saved.new_subscribers_from);
  const newFrom = saved.answer_by || planned >= swapsUntil ? planned : after(swapsUntil, 1, '10:00');
  return { answerBy, hasSwaps, swapsUntil, offerDays: saved.offer_days ?? OFFER_DAYS.usual, newFrom };
}

/** A time that staff have left alone keeps its seconds, which the field does not show. */
const moment = (wall: string, zone: string, saved?: string | null): string =>
  saved && wallOf(saved, zone) === wall ? saved : momentOf(wall, zone);

export function bodyOf(form: Form, saved: Saved, zone: string) {
  const answer_by = moment(form.answerBy, zone, saved.answer_by);
  const swaps_until = form.hasSwaps ? moment(form.swapsUntil, zone, saved.swaps_until) : answer_by;
  return { answer_by, swaps_until, offer_days: form.offerDays };
}

export function faultOf(form: Form, saved: Saved, now: number, zone: string): Fault | undefined {
  const { answer_by, swaps_until } = bodyOf(form, saved, zone);
  const isLate = (at: string) => Date.parse(at) > Date.parse(saved.first_starts_at ?? '');
  if (answer_by !== saved.answer_by && Date.parse(answer_by) <= now) return { field: 'answerBy', why: 'past' };
  if (isLate(answer_by)) return { field: 'answerBy', why: 'late' };
  if (isLate(swaps_until)) return { field: 'swapsUntil', why: 'late' };
  if (form.hasSwaps && form.swapsUntil && form.swapsUntil <= form.answerBy)
    return { field: 'swapsUntil', why: 'swaps' };
  const last = form.hasSwaps ? form.swapsUntil : form.answerBy;
  return form.newFrom && form.newFrom < last ? { field: 'newFrom', why: 'new' } : undefined;
}
