//! Times as clocks on the wall show them (`2027-03-28T19:30`), in the zone of a venue: what staff think in. Days are `2027-03-28`.
import { ahead } from '$lib/i18n/format';

const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];

const zones = new Set<string>();
/** A zone that this browser has: its own list may be older than the server's. */
function known(zone: string): string {
  try {
    // Asking is slow, and a year of time slots would ask thousands of times.
    if (!zones.has(zone)) new Intl.DateTimeFormat('en', { timeZone: zone });
    zones.add(zone);
    return zone;
  } catch {
    return 'UTC';
  }
}

/** What clocks in a zone show at a moment. */
export const wallOf = (at: string, zone: string): string => {
  const ms = Date.parse(at);
  return Number.isNaN(ms) ? '' : new Date(ms + ahead(ms, known(zone))).toISOString().slice(0, 16);
};

/** The moment at which clocks in a zone show it, as the server takes it: as much later as clocks jump over it, and the first of two. */
export function momentOf(wall: string, zone: string): string {
  const [at, of] = [Date.parse(`${wall}Z`), known(zone)];
  if (Number.isNaN(at)) return '';
  const [before, after] = [ahead(at - DAY_MS, of), ahead(at + DAY_MS, of)];
  const found = [before, after].find((by) => ahead(at - by, of) === by) ?? before;
  return new Date(at - found).toISOString();
}

export const addDays = (day: string, days: number): string => new Date(Date.parse(`${day}T00:00Z`) + days * DAY_MS).toISOString().slice(0, 10);
export const daysBetween = (from: string, to: string): number => Math.round((Date.parse(`${to}T00:00Z`) - Date.parse(`${from}T00:00Z`)) / DAY_MS);

/** By how many minutes clocks are put forward on a day, or back if it is less than none. */
export function clocksMove(day: string, zone: string): number {
  const [from, to] = [day, addDays(day, 1)].map((of) => ahead(Date.parse(momentOf(`${of}T00:00`, zone)), known(zone)));
  return ((to as number) - (from as number)) / MINUTE_MS;
}

/** A moment that is as many minutes from another. */
export const later = (at: string, minutes: number): string => new Date(Date.parse(at) + minutes * MINUTE_MS).toISOString();
export const minutesBetween = (from: string, to: string): number => Math.round((Date.parse(to) - Date.parse(from)) / MINUTE_MS);

/** The same day, so many earlier or later, at another time of the clock. */
export const atClock = (at: string, zone: string, clock: string, days = 0): string => momentOf(`${addDays(wallOf(at, zone).slice(0, 10), days)}T${clock}`, zone);
