// Time slots after midnight. They are set apart and named by both days, so that nobody books the wrong night.
import { date } from '$lib/i18n/format';
import { t } from 'texts:base';
import { daysLater, eveningOf, isAtNight } from './evenings';
import { dayOf, type Slot, timeOf } from './slots';

/** `title` is empty if the day has only this part. */
export type Part = { title: string; slots: Slot[] };

const weekday = (day: string) => date(day, 'UTC', { weekday: 'long' });
const nightBefore = (day: string) => t('slots.night', { from: weekday(daysLater(day, -1)), to: weekday(day) });

/** Whether a day's slots end late enough for the evening to go on after midnight. */
export const endsLate = (slots: Slot[]): boolean => slots.some((slot) => timeOf(slot) >= '22:00');

/** Those of the next day's slots that an evening leads up to. */
export function nightAfter(evening: Slot[], next: Slot[]): Slot[] {
  const atVenueOf = ({ venue }: Slot) => [...evening, ...next].filter((slot) => slot.venue === venue);
  return next.filter((slot) => eveningOf(slot, atVenueOf(slot)) < dayOf(slot));
}

/** The end of the night before, the day itself, and the night after it. An early morning is no night. */
export function partsOf(day: string, slots: Slot[], night: Slot[]): Part[] {
  const early = slots.some((slot) => timeOf(slot) < '02:00') ? slots.filter(isAtNight) : [];
  return [
    { title: nightBefore(day), slots: early },
    { title: early.length ? weekday(day) : '', slots: slots.slice(early.length) },
    { title: nightBefore(daysLater(day, 1)), slots: night },
  ].filter((part) => part.slots.length);
}

/** What stands before a time in the early hours, such as "Sun ". */
export const weekdayMark = (slot: Slot): string =>
  isAtNight(slot) ? `${date(dayOf(slot), 'UTC', { weekday: 'short' })} ` : '';
