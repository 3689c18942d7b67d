// Timed entry at the desk and the door, where all slots of an event on one day count as one entry in a list.
import type { Schemas } from '../api/client';
import { dayKey } from '../i18n/format';
import { grouped } from '../parts/grouped';
import { eveningOf, isAtNight } from '../show/evenings';
import { every, type Listed, pages, type Search } from './programme';

type Showtime = Schemas['Showtime'];
const DAY_MS = 86_400_000;

export const dayOf = ({ starts_at, zone }: Showtime): string => dayKey(starts_at, zone ?? 'UTC');

export function oncePerDay<T extends Showtime>(all: T[]): T[] {
  const seen = new Set<string>();
  return all.filter((one) => {
    const key = one.timed_entry ? `${one.event} ${one.venue} ${dayOf(one)}` : one.id;
    return !seen.has(key) && seen.add(key);
  });
}

/** The first `most` entries. It starts with a small page, and changes to large ones if that is not enough. */
export async function firstEntries(
  search: Search,
  most: number,
  isWanted: (one: Listed) => boolean,
): Promise<Listed[]> {
  let found: Listed[] = [];
  const limit = Math.min(most, 100);
  for await (const page of pages(search, limit)) {
    found = oncePerDay(page.filter(isWanted));
    if (found.length === most || page.length < limit) return found;
    break;
  }
  for await (const page of pages(search)) {
    found = oncePerDay([...found, ...page.filter(isWanted)]);
    if (found.length >= most) break;
  }
  return found.slice(0, most);
}

/** The slots that take place at the same venue on a day, which is given in the venue's time zone. */
export async function slotsOn(slot: Showtime, day = dayOf(slot)): Promise<Listed[]> {
  const after = (days: number) => new Date(Date.parse(day) + days * DAY_MS).toISOString();
  const all = await every({ event: slot.event, from: after(-1), until: after(2), state: 'on_sale,closed' });
  return all.filter((one) => one.venue === slot.venue && dayOf(one) === day);
}

const admits = ({ state }: Showtime) => state === 'on_sale' || state === 'closed';

/** The slots that the door of this one serves. Cancelled ones admit nobody, but do not interrupt an evening. */
export async function slotsAtDoor(slot: Showtime): Promise<Listed[]> {
  const after = (days: number) => new Date(Date.parse(slot.starts_at) + days * DAY_MS).toISOString();
  const all = await every({ event: slot.event, from: after(-1.5), until: after(1.5) });
  const here = all.filter((one) => one.venue === slot.venue);
  const evening = eveningOf(slot, here);
  return here.filter((one) => admits(one) && eveningOf(one, here) === evening);
}

/** One entry for each door that has something starting at `from` or later. `all` has the earliest first. */
function doorsAmong(all: Listed[], from: number): Listed[] {
  const placeOf = ({ event, venue }: Listed) => `${event} ${venue}`;
  const peers = grouped(all, placeOf);
  const doorOf = (one: Listed) =>
    one.timed_entry ? `${placeOf(one)} ${eveningOf(one, peers.get(placeOf(one)) ?? [])}` : one.id;
  const doors = grouped(
    all.filter((one) => !one.timed_entry || admits(one)),
    doorOf,
  );
  return [...doors.values()]
    .filter((slots) => slots.some(({ starts_at }) => Date.parse(starts_at) >= from))
    .map((slots) => slots.find((one) => !isAtNight(one)) ?? slots[0]);
}

/** The first `most` doors. It reads from earlier on, to see which evening the first slots of a night belong to. */
export async function firstDoors(from: number, most: number): Promise<Listed[]> {
  const all: Listed[] = [];
  for await (const page of pages({ from: new Date(from - DAY_MS / 2).toISOString() })) {
    all.push(...page);
    if (doorsAmong(all, from).length >= most) break;
  }
  return doorsAmong(all, from).slice(0, most);
}
