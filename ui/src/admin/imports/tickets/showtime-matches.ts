// Which performance here a show in the file is, before staff have chosen.
import { store, stored } from '$lib/api/storage';
import { IMPORTED_SHOWTIMES_MAX } from '$admin/kit/limits';
import { wallOf } from '$admin/kit/time/wall';
import type { Setup } from './setup.svelte';
import { type Here, NONE, type Show, type Start, suggested } from './shows';

type Matches = Record<string, string>;
const DATES = 'usher.moving-dates';

const startOf = (instant: string, zone: string): Start => ({
  at: wallOf(instant, zone),
  utc: `${new Date(instant).toISOString().slice(0, 16)}Z`,
});

/** For each show what was chosen for an earlier file, otherwise the best guess. */
export function suggestionsFor(shows: Show[], { dates, catalogue }: Setup): Matches {
  const here = dates.map((of): Here => ({
    id: of.id,
    title: of.title,
    venue: of.venue_name,
    ...startOf(of.starts_at, of.zone ?? 'UTC'),
    earlier: of.earlier_starts?.map((start) => startOf(start, of.zone ?? 'UTC')),
    cancelled: of.state === 'cancelled',
  }));
  const venues = catalogue.venues.map(({ name }) => name);
  const guesses = suggested(shows, here, venues, new Date().toISOString().slice(0, 10));
  const before = stored<Matches>(DATES, {});
  const ids = new Set([NONE, ...here.filter(({ cancelled }) => !cancelled).map(({ id }) => id)]);
  return Object.fromEntries(
    shows.map(({ text }, at) => [text, (ids.has(before[text] ?? '') ? before[text] : guesses[at]) ?? '']),
  );
}

/** A file that names no show says nothing about the next such file. */
export function rememberMatches(matches: Matches): void {
  const named = Object.entries({ ...stored<Matches>(DATES, {}), ...matches }).filter(([show]) => show);
  store(DATES, Object.fromEntries(named.slice(-IMPORTED_SHOWTIMES_MAX)));
}
