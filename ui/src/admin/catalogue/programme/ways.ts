//! What is said of a date, and where one goes from it.
import type { Entry } from '$admin/catalogue/showtimes/slot-days';
import type { Listed } from '$admin/shared/showtimes/programme';
import { endOf, type Slot } from '$domain/offline/times';
import type { Key as ProgrammeKey } from 'texts:admin-programme';

const DAY_MS = 86_400_000;

/** The state of a date as staff see it: what is on sale may be full, over, not open yet, or of an event that nobody sees. */
export type Standing = 'draft' | 'hidden' | 'on_sale' | 'later' | 'full' | 'closed' | 'over' | 'postponed' | 'cancelled';
export function standing(date: Listed, now: number): Standing {
  const state = date.state ?? 'draft';
  if (state === 'draft' || state === 'postponed' || state === 'cancelled') return state;
  if (isOver(date, now)) return 'over';
  if (date.event_state !== 'published') return 'hidden';
  if (!date.places.free && !date.places.held) return 'full';
  if (state === 'closed') return 'closed';
  return Date.parse(date.on_sale_from ?? '') > now ? 'later' : 'on_sale';
}

/** Whether it has ended; without an end, a few hours after it began. */
export const isOver = (date: Omit<Slot, 'id'>, now: number): boolean => endOf(date, DAY_MS / 6) < now;

/** The seats that can be sold, which leaves out those that are blocked or kept for subscribers. */
export const seatsOf = ({ free, held, sold }: Listed['places']): number => free + held + sold;
/** Sold and reserved seats as a whole percentage of those that can be sold, as on the server; never 100 while one is left. */
export function filled({ places, reserved }: Pick<Listed, 'places' | 'reserved'>): number {
  const all = seatsOf(places);
  if (!all) return places.blocked ? 100 : 0;
  return Math.floor(((places.sold + (reserved ?? 0)) * 100) / all);
}

/** A way on from a date, with the key that goes there. */
export type Way = { key: string; href: string; name: ProgrammeKey; n?: number };

/** What a date lacks before it can be sold; `categories` are those of its plan, where they are known. */
export function gap(date: Listed, categories: string[] | undefined): Way | undefined {
  const priced = new Set(date.price_tiers.flatMap((tier) => tier.categories));
  const lacks = categories?.filter((name) => !priced.has(name)).length;
  if (!priced.size && categories?.length) return { key: '', href: `/admin/prices/${date.event}`, name: 'programme.lacks.prices' };
  if (lacks) return { key: '', href: `/admin/prices/${date.event}`, name: 'programme.lacks.price', n: lacks };
  if (date.event_state !== 'published') return { key: '', href: `/admin/event/${date.event}`, name: 'programme.lacks.event' };
  return undefined;
}

/** The list of a day's time slots. */
export const slotsHref = (date: Entry, now: number): string => `/admin/dates/${date.event}?slot=${date.id}${isOver(date, now) ? '&past' : ''}`;

export function ways(date: Entry, now: number, categories?: string[]): Way[] {
  const is = standing(date, now);
  const house: Way = { key: 'h', href: `/admin/house/${date.id}`, name: 'programme.house' };
  const orders: Way = { key: 'o', href: `/admin/orders?showtime=${date.id}`, name: 'programme.orders' };
  const lacks = is === 'draft' || is === 'hidden' ? gap(date, categories) : undefined;
  if (is === 'draft') return lacks ? [lacks] : [];
  const slots: Way[] | undefined = date.slots && [{ key: 'h', href: slotsHref(date, now), name: 'programme.slots', n: date.slots.length }];
  if (slots && (is === 'cancelled' || is === 'postponed')) return slots;
  if (is === 'cancelled') return [{ ...house, name: date.places.sold ? 'programme.refund' : 'programme.refunds', n: date.places.sold }, orders];
  if (is === 'postponed') return [{ key: '', href: `/admin/dates/${date.event}?postponed=${date.id}`, name: 'programme.newdate' }, house, orders];
  const sell: Way[] = is === 'on_sale' || is === 'later' ? [{ key: 's', href: `/admin/sale/${date.id}`, name: 'programme.sell' }] : [];
  const door: Way[] = is === 'over' ? [] : [{ key: 'd', href: `/admin/door/${date.id}`, name: 'programme.door' }];
  return [...(lacks ? [lacks] : sell), ...(slots ?? [house, orders]), ...door];
}
