// Days and times on the staff pages are the house's, wherever the browser is. A performance has the zone of its venue,
// which callers pass. `wall.ts` does the arithmetic.
import { cluster } from '$lib/api/clock';
import { now } from '$lib/api/now.svelte';
import { date, dayKey, localZone } from '$lib/i18n/format';
import { addDays, momentOf } from './wall';

/** The zone in which the server counts the house's days. The session sets it before a page is shown. */
export let houseZone = localZone;

/** A house without a venue has no zone yet, so it gets the browser's, which its first venue then proposes. */
export function setHouseZone(zone: string | undefined): void {
  houseZone = zone ?? localZone;
}

/** The day of a time in ms, such as `2027-01-08`. */
export const dayAt = (ms: number, zone = houseZone): string => dayKey(new Date(ms).toISOString(), zone);

/** By the server's clock. Whatever is derived from it follows at midnight. */
export const today = (zone = houseZone): string => dayAt(now(), zone);

export const isThisYear = (at: string, zone: string): boolean =>
  dayKey(at, zone).slice(0, 4) === dayAt(cluster.now(), zone).slice(0, 4);

/** When a day begins, or the one so many days later. It is empty for an empty field. */
export const startOf = (day: string, later = 0): string =>
  Number.isNaN(Date.parse(`${day}T00:00Z`)) ? '' : momentOf(`${addDays(day, later)}T00:00`, houseZone);

export const dateOnly = (at: string, zone = houseZone): string => date(at, zone, { dateStyle: 'medium' });

export const dateTime = (at: string, zone = houseZone): string =>
  date(at, zone, { dateStyle: 'medium', timeStyle: 'short' });
