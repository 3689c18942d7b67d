//! How the sale of a showtime stands at a moment, for lists of dates. Times are the cluster's, in ms.
import type { Schemas } from '$lib/api/client';
import { day, type Money, time } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';

type Showtime = Schemas['Showtime'];

export const zone = (s: Showtime): string => s.zone ?? 'UTC';
/** During an upgrade, an older node only says whether a date is sold out. */
const ticketsOf = (s: Showtime): Schemas['TicketsLeft'] => s.tickets ?? { status: s.waitlist.sold_out ? 'sold_out' : 'available' };
/** The lowest price that an adult can still get. */
export const lowest = (s: Showtime): Money | undefined => ticketsOf(s).price_from ?? undefined;
export const costsMoney = (s: Showtime): boolean => s.prices.some((tier) => tier.ticket_types.some(({ total }) => total.amount > 0));
export const isSoldOut = (s: Showtime): boolean => ticketsOf(s).status === 'sold_out';
/** Those that are not over, the soonest first. */
export const upcoming = (all: Showtime[], now: number): Showtime[] => all.filter((s) => Date.parse(s.ends_at ?? s.starts_at) > now).sort((a, b) => a.starts_at.localeCompare(b.starts_at));
/** Milliseconds until sales begin. */
export const opensIn = (s: Showtime, now: number): number => (s.on_sale_from ? Date.parse(s.on_sale_from) - now : 0);
export const buyable = (s: Showtime, now: number): boolean => s.state === 'on_sale' && Date.parse(s.starts_at) > now && opensIn(s, now) <= 0 && (!s.on_sale_until || Date.parse(s.on_sale_until) > now);
export const opening = (s: Showtime, from: string): string => say('state.soon', { when: `${day(from, zone(s))}, ${time(from, zone(s))}` });

/** In a word, with the kind of tag that shows it. */
export function stateOf(s: Showtime, now: number): { word: string; kind: '' | 'ok' | 'warn' } {
  if (s.state === 'cancelled') return { word: say('state.cancelled'), kind: 'warn' };
  if (s.state === 'postponed') return { word: say('state.postponed'), kind: 'warn' };
  if (s.on_sale_from && opensIn(s, now) > 0) return { word: opening(s, s.on_sale_from), kind: '' };
  if (!buyable(s, now)) return { word: say('state.over'), kind: '' };
  if (isSoldOut(s)) return { word: say('state.soldout'), kind: 'warn' };
  const { count } = ticketsOf(s);
  if (count) return { word: say('state.few', { n: count }), kind: 'warn' };
  return { word: say('state.free'), kind: 'ok' };
}
