// What the page tells a subscriber, from the state of their renewal.
import { includedDates, type Offer } from '$domain/subscriptions/offer';
import type { Right } from './seat-right-api';

export type Situation =
  | Exclude<Right['state'], 'open'>
  | 'same'
  | 'other'
  | 'moved'
  | 'stayed'
  | 'back'
  | 'offered'
  | 'overdue'
  | 'restoring'
  | 'left'
  | 'missed';

export function situationOf(right: Right, now: number): Situation {
  const { state, origin, overdue, former, answer_by, swaps_until } = right;
  if (right.awaits_restore) return 'restoring';
  // Somebody from the waitlist never had a subscription that could end.
  if (origin === 'waitlist' && state === 'ended') return 'left';
  if (origin === 'waitlist' && state === 'lapsed') return 'missed';
  if (state !== 'open') return state;
  if (overdue && !right.on_hold) return 'overdue';
  if (origin === 'waitlist') return 'offered';
  // Subscribers who asked to move get a new deadline when the swap round ends.
  const swapsEnd = Date.parse(swaps_until ?? '');
  if (swapsEnd <= now && swapsEnd < Date.parse(answer_by ?? '')) return former?.length ? 'moved' : 'stayed';
  if (former?.length) return 'other';
  return origin === 'pause' ? 'back' : 'same';
}

export const isPostponed = ({ dates }: Right, id: string): boolean =>
  !!dates?.some(({ showtime, postponed }) => showtime === id && postponed);

/** A renewal includes the postponed dates that a new subscription leaves out. They come last. */
export function datesOf(right: Right, offer: Pick<Offer, 'dates'>) {
  const postponed = offer.dates.filter(({ showtime }) => isPostponed(right, showtime));
  return [
    ...includedDates(offer),
    ...postponed.map((date) => ({ ...date, status: 'included' as const, postponed: true })),
  ];
}

/** Whether the seats are the subscriber's, or are kept for them. */
export const hasSeats = ({ state }: Right): boolean => ['draft', 'open', 'moving', 'ordered', 'kept'].includes(state);

/** Wishes that are taken back after the deadline would leave no time to answer, and the seats would lapse. */
export const mayUndo = ({ can, state, answer_by }: Right, now: number): boolean =>
  can.undo && (state !== 'moving' || now < Date.parse(answer_by ?? ''));
