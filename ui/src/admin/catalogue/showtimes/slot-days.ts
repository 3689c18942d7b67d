// Lists show the time slots of one event and evening as one entry.
import type { Schemas } from '$lib/api/client';
import { sum, time } from '$lib/i18n/format';
import { grouped } from '$lib/components/group-by';
import { eveningOf } from '$domain/showtimes/evenings';
import type { Listed } from '$admin/shared/showtimes/programme';
import { takesPlace } from './clashes';

/** With `slots` it stands for them all: it has their sums, and the id and state of the next one that is on sale. */
export type Entry = Listed & { slots?: Listed[] };

type Showtime = Schemas['Showtime'];
const placeOf = ({ event, venue }: Showtime) => `${event} ${venue}`;

export const entryKey = (one: Showtime, day = one.local_starts_at.slice(0, 10)): string =>
  one.timed_entry ? `${placeOf(one)} ${day}` : one.id;

/** Tells under which day one of `all` is listed. A slot after midnight may belong to the evening before. */
export function daysAmong(all: Showtime[]): (one: Showtime) => string {
  const slots = grouped(
    all.filter((one) => one.timed_entry),
    placeOf,
  );
  return (one) => eveningOf(one, one.timed_entry ? (slots.get(placeOf(one)) ?? []) : []);
}

/** Those of `all` that are listed as one entry. */
export function byEntry<T extends Showtime>(all: T[]): [T, ...T[]][] {
  const dayOf = daysAmong(all);
  return [...grouped(all, (one) => entryKey(one, dayOf(one))).values()];
}

function merged(slots: [Listed, ...Listed[]], now: number): Entry {
  const [first] = slots;
  if (slots.length === 1) return first;
  const counted = slots.some(takesPlace) ? slots.filter(takesPlace) : slots;
  const ahead = counted.filter((one) => Date.parse(one.starts_at) > now);
  const selling = ahead.filter((one) => one.state === 'on_sale');
  const next = selling.find((one) => one.places.free) ?? selling[0] ?? ahead[0] ?? counted.at(-1) ?? first;
  const total = (kind: keyof Listed['places']) => counted.reduce((n, one) => n + one.places[kind], 0);
  return {
    ...next,
    slots,
    starts_at: first.starts_at,
    local_starts_at: first.local_starts_at,
    ends_at: slots.at(-1)?.ends_at ?? slots.at(-1)?.starts_at,
    places: { free: total('free'), held: total('held'), sold: total('sold'), blocked: total('blocked') },
    reserved: counted.reduce((n, one) => n + (one.reserved ?? 0), 0) || undefined,
    takings:
      next.takings &&
      sum(
        slots.flatMap((one) => one.takings ?? []),
        next.takings.currency,
      ),
  };
}

/** `dates` has the earliest first. */
export const entriesOf = (dates: Listed[], now: number): Entry[] => byEntry(dates).map((slots) => merged(slots, now));

export const idsOf = (entry: Entry): string[] => (entry.slots ?? [entry]).map(({ id }) => id);

type Timed = { starts_at: string; zone?: string | null };
/** The start, or the first and the last entry time. */
export const timesOf = (all: Timed[]): string =>
  all
    .filter((_, at) => at === 0 || at === all.length - 1)
    .map((one) => time(one.starts_at, one.zone ?? 'UTC'))
    .join('–');

/** Selects all of `ids`, or none of them if all were selected. */
export const toggled = (chosen: ReadonlySet<string>, ids: string[]): Set<string> =>
  new Set(ids.every((id) => chosen.has(id)) ? [...chosen].filter((id) => !ids.includes(id)) : [...chosen, ...ids]);

/** The state of a checkbox that stands for several performances. */
export function ticks(chosen: ReadonlySet<string>, ids: string[]): { checked: boolean; indeterminate: boolean } {
  const count = ids.filter((id) => chosen.has(id)).length;
  return { checked: count === ids.length, indeterminate: count > 0 && count < ids.length };
}
