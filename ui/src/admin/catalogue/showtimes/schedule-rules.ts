// Expands what staff enter for a run or for timed entry into local start times.
import type { Schemas } from '$lib/api/client';
import { grouped } from '$lib/components/group-by';
import { addDays, clocksMove, daysBetween, momentOf, wallOf } from '$admin/kit/time/wall';

export type Weekday = Schemas['Weekday'];
export const WEEKDAYS: Weekday[] = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
/** Without days, it holds on every day. A time after midnight starts on the day after those that it names. */
export type Rule = { time: string; days: Weekday[]; isAfterMidnight?: boolean };
export type SlotRule = { every: number | null; first: string; last: string; days: Weekday[] };

export const STARTS_MAX = 10_000;
const DAYS_MAX = 3_660;
const DAY_MINUTES = 1_440;
const minutesOf = (time: string): number => Date.parse(`1970-01-01T${time}Z`) / 60_000;

/** One rule for each entry time, including the last. A last entry before the first is on the next day. */
export function slotRules({ every, first, last, days }: SlotRule): Rule[] {
  if (!every || !Number.isInteger(every) || every < 5) return [];
  const rules = [];
  const end = minutesOf(last) + (last < first ? DAY_MINUTES : 0);
  for (let at = minutesOf(first); at <= end; at += every)
    rules.push({ time: new Date(at * 60_000).toISOString().slice(11, 16), days, isAfterMidnight: at >= DAY_MINUTES });
  return rules;
}

/** In order, and each once. Undefined if there are too many. */
export function startsOf(from: string, until: string, rules: Rule[]): string[] | undefined {
  // A date field passes through the years 0002, 0020 and 0202 while somebody types 2027.
  if (![from, until].every((day) => /^[1-9]\d{3}-/.test(day))) return [];
  const [length, starts] = [daysBetween(from, until), new Set<string>()];
  if (length > DAYS_MAX) return undefined;
  for (let nth = 0; nth <= length; nth++) {
    const day = addDays(from, nth);
    const weekday = WEEKDAYS.at(new Date(day).getUTCDay() - 1);
    for (const { time, days, isAfterMidnight } of rules)
      if (time && (!days.length || days.some((one) => one === weekday)))
        starts.add(`${isAfterMidnight ? addDays(day, 1) : day}T${time}`);
    if (starts.size > STARTS_MAX) return undefined;
  }
  return [...starts].sort();
}

/** The day on which the run of slots began that this local start is part of. */
export const openingDay = (start: string, { first, last }: SlotRule): string =>
  addDays(start.slice(0, 10), last < first && start.slice(11, 16) < first ? -1 : 0);

/** The local starts that the clocks of a time zone jump over. */
export function skippedAmong(starts: string[], zone: string): string[] {
  // Asking the browser about a time zone is slow, so the times are only checked on days when the clocks change.
  const days = [...grouped(starts, (start) => start.slice(0, 10))];
  const doubtful = days.flatMap(([day, ofDay]) =>
    clocksMove(day, zone) || clocksMove(addDays(day, -1), zone) ? ofDay : [],
  );
  return doubtful.filter((start) => wallOf(momentOf(start, zone), zone) !== start);
}
