//! What is left to do about dates: money to give back, dates to set, events to publish.
import type { Listed } from '$admin/shared/showtimes/programme';
import { addressOf, dayOf, NOTHING } from '$admin/catalogue/programme/months';
import { isOver, standing } from '$admin/catalogue/programme/ways';

export type Need = { kind: 'refund' | 'date' | 'draft' | 'hidden'; date: Listed; n: number; href: string };

const DAY_MS = 86_400_000;

export const isChoosing = ({ choice }: Listed, now: number): boolean => !!choice && Date.parse(choice.until) > now;

/** Whether a performance has changed in a way that people may still have to hear of, or decide about. */
export const isUnsettled = (date: Listed, now: number): boolean =>
  date.state === 'postponed' || isChoosing(date, now) || ((date.state === 'cancelled' || !!date.moved_at || !!date.places_changed) && Date.parse(date.starts_at) > now);

/** The most pressing first: what is on within a day, then by kind. Drafts and events that nobody sees are named once for each event, with their first date. */
export function needsOf(dates: Listed[], now: number): Need[] {
  const needs = new Map<string, Need>();
  for (const date of dates) {
    const is = standing(date, now);
    const of = (kind: Need['kind'], key: string, n: number, href: string) => {
      const before = needs.get(key);
      if (before) before.n += n;
      else needs.set(key, { kind, date, n, href });
    };
    if (is === 'cancelled' && date.places.sold && !isChoosing(date, now)) of('refund', date.id, date.places.sold, `/admin/house/${date.id}`);
    else if (is === 'postponed' && !date.was_draft) of('date', date.id, 1, `/admin/dates/${date.event}?postponed=${date.id}`);
    else if (is === 'draft' && !isOver(date, now)) of('draft', `draft ${date.event}`, 1, addressOf({ ...NOTHING, month: dayOf(date).slice(0, 7), state: 'draft', event: date.event }));
    else if (is === 'hidden') of('hidden', `hidden ${date.event}`, 1, `/admin/event/${date.event}`);
  }
  const order: Need['kind'][] = ['refund', 'date', 'hidden', 'draft'];
  const start = ({ date }: Need) => Date.parse(date.starts_at);
  const later = (need: Need) => Number(start(need) < now || start(need) > now + DAY_MS);
  return [...needs.values()].sort((a, b) => later(a) - later(b) || order.indexOf(a.kind) - order.indexOf(b.kind) || start(a) - start(b));
}
