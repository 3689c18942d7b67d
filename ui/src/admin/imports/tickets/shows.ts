//! The shows in a file, and which date here each of them is. Pure.
import { squeezed } from '$admin/shared/spreadsheets/table';
import { type Entry, ticketsIn } from '$admin/shared/spreadsheets/columns';
import { type First, firstIn, readable, whenOf } from './when';

/** Instead of the id of a date: the show is left out, or a date is created for it. */
export const [NONE, CREATE] = ['-', '+'];

/** `text` is how the file names it, and `label` the same with a spreadsheet's day number written as a date. `plan` is the name of its seating plan. */
export type Show = { text: string; label: string; event: string; venue: string; plan: string; when: string[]; entries: Entry[]; tickets: number };

/** What names are compared by. A title such as `!!!` has no letters, and stays as it is. */
export const keyOf = (name: string): string => squeezed(name) || name.trim();

export function grouped<T>(all: T[], by: (one: T) => string): Map<string, [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const one of all) {
    const key = by(one);
    if (!groups.get(key)?.push(one)) groups.set(key, [one]);
  }
  return groups;
}

const joined = (...parts: string[]): string => parts.filter(Boolean).join(' · ');
export function showsIn(all: Entry[], first: First | undefined = firstIn(new Set(all.map(({ date }) => date)))): Show[] {
  return [...grouped(all, (of) => joined(of.event, of.date, of.time, of.venue))].map(([text, entries]) => {
    const [{ event, date, time, venue }] = entries;
    const when = whenOf(date, time, first);
    const plan = entries.find((entry) => entry.plan)?.plan ?? '';
    return { text, label: joined(event, readable(date), readable(time), venue), event, venue, plan, when, entries, tickets: ticketsIn(entries) };
  });
}

/** `at` is in the venue's time zone. */
export type Start = { at: string; utc: string };
/** A date here, with the starts that it had before it was moved. */
export type Here = Start & { id: string; title: string; venue: string; cancelled: boolean; earlier?: Start[] };
const isAt = (show: Show, { at, utc }: Start): boolean => show.when.some((when) => at.startsWith(when) || utc === when);
/** The ones that pass the test, or all if none does. */
const preferred = (all: Here[], test: (one: Here) => boolean): Here[] => (all.some(test) ? all.filter(test) : all);

/** For each show the id of its date, `NONE` or `CREATE`; empty where the user has to choose. `venues` are the names of those here. */
export function suggested(shows: Show[], all: Here[], venues: string[], today: string): string[] {
  const dates = all.map((one) => ({ ...one, title: keyOf(one.title), venue: keyOf(one.venue) }));
  const [ours, theirs, titles] = [new Set(venues.map(keyOf)), new Set(shows.map(({ venue }) => keyOf(venue))), new Set(shows.map(({ event }) => keyOf(event)))];
  return shows.map((show) => {
    const [title, venue] = [keyOf(show.event), keyOf(show.venue)];
    // The old system may have had other names, so a different name only rules a date out if both names are in use on one side.
    const isOther = (one: Here) => (venue && one.venue !== venue && (ours.has(venue) || theirs.has(one.venue))) || (title && one.title !== title && titles.has(one.title));
    const timed = dates.filter((one) => (!show.when.length || isAt(show, one) || one.earlier?.some((start) => isAt(show, start))) && !isOther(one));
    const named = timed.filter((one) => one.title.includes(title) || title.includes(one.title));
    const [found, second] = preferred(preferred(named, (one) => one.title === title), (one) => !one.cancelled);
    // A file that also has the new start may mean a further performance at the old one.
    if (found && show.when.length && !isAt(show, found) && shows.some((other) => keyOf(other.event) === title && isAt(other, found))) return '';
    if (found) return second ? '' : found.cancelled ? NONE : found.id;
    if (!show.when.length) return CREATE;
    if (show.when.every((when) => when.slice(0, 10) < today)) return NONE;
    return timed.some((one) => !one.cancelled) ? '' : CREATE;
  });
}
