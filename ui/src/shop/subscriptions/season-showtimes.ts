// The dates of a party's season tickets, each with what has become of its seats.
import type { Schemas } from '$lib/api/client';
import { grouped } from '$lib/components/group-by';
import { UPCOMING_AFTER_START_MS } from '$shop/my-tickets/bookings';

export type SeasonTicket = Schemas['SeasonTicket'];
export type Evening = SeasonTicket['evenings'][number];
/** One performance. Each of its `groups` has the seats of which the same can be said. */
export type Night = { first: Evening; evenings: Evening[]; groups: Evening[][] };

/** Goes by the clock, because the status may have been stored days ago for use without a network. */
const isOver = ({ status, starts_at }: Evening, now: number): boolean =>
  status === 'refunded' || (status !== 'postponed' && Date.parse(starts_at) + UPCOMING_AFTER_START_MS <= now);

const fate = ({ status, holder, exchanged_from, card_admits }: Evening): string =>
  JSON.stringify([status, holder?.name, exchanged_from?.showtime, card_admits]);

export function nightsOf(tickets: SeasonTicket[], now: number): { coming: Night[]; past: Night[] } {
  const all = tickets
    .flatMap(({ evenings }) => evenings)
    .sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  const nights = [...grouped(all, ({ showtime }) => showtime).values()].flatMap((evenings) =>
    evenings[0] ? { first: evenings[0], evenings, groups: [...grouped(evenings, fate).values()] } : [],
  );
  const isPast = ({ evenings }: Night) => evenings.every((evening) => isOver(evening, now));
  return { coming: nights.filter((night) => !isPast(night)), past: nights.filter(isPast) };
}

/** A cancelled or resold date stays in the list, where it says what became of it, but is not one to come. */
export const countToCome = (coming: Night[]): number =>
  coming.filter(({ evenings }) => evenings.some(({ status }) => !['cancelled', 'refunded', 'resold'].includes(status)))
    .length;

/** The next date that this season ticket's holder will go to. One that they are at counts, for the interval. */
export function nextEvening({ evenings }: SeasonTicket, now: number): Evening | undefined {
  const own = evenings.filter((one) => ['upcoming', 'used', 'past'].includes(one.status) && !isOver(one, now));
  // After a matinee, the card is wanted for the evening of the same day.
  const isSoon = (one: Evening) =>
    one.status === 'upcoming' && Date.parse(one.starts_at) - now < UPCOMING_AFTER_START_MS;
  return own.find(isSoon) ?? own[0];
}

/** The seats that were sold since these tickets were last given back, each with the `label` of its replacement. */
export const soldSeats = (
  tickets: Schemas['Ticket'][],
  history: Schemas['OrderStep'][],
): { sold: string; label: string }[] =>
  tickets.flatMap(({ id, label }) => {
    const steps = history.filter(({ ticket }) => ticket === id);
    const returned = steps.map(({ step }) => step).lastIndexOf('returned');
    const move = steps.find(({ step, by }, nth) => nth > returned && step === 'reseated' && by === 'node');
    return returned >= 0 && move?.from && move.from !== label ? { sold: move.from, label } : [];
  });

/** Whether the subscription was cancelled, for today or for the end of the season. */
export const hasEnded = (tickets: SeasonTicket[]): boolean => tickets.every(({ state }) => state === 'ended');

/** The renewal to lead to. There is none once the seats have been released. */
export const renewalOf = (tickets: SeasonTicket[]): SeasonTicket['renewal'] =>
  tickets.find(({ renewal }) => renewal && !['ended', 'lapsed', 'cancelled'].includes(renewal.state))?.renewal;

/** What is left of the allowances. Season tickets count separately, and this is what all of them still have. */
export function allowanceOf(tickets: SeasonTicket[]) {
  const rules = tickets.flatMap(({ exchanges }) => exchanges ?? []);
  const rule = rules.reduce((most, one) => (one.used > (most?.used ?? 0) ? one : most), rules[0]);
  return {
    exchanges: rule && {
      ...rule,
      left: Math.max(0, rule.max - rule.used),
      freeLeft: Math.max(0, (rule.fee.amount ? Math.min(rule.free, rule.max) : rule.max) - rule.used),
    },
    returns: Math.min(...tickets.map(({ returns_left }) => returns_left)),
    differs: new Set(tickets.map(({ exchanges, returns_left }) => `${exchanges?.used} ${returns_left}`)).size > 1,
  };
}
