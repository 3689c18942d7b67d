// Timed entry at the desk and the door, where all slots of an event on one evening count as one entry in a list.
import type { Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { isAtNight } from '$domain/showtimes/evenings';
import { byEntry, daysAmong } from '$admin/catalogue/showtimes/slot-days';
import { every, type Listed, pages, type Search } from '$admin/shared/showtimes/programme';

type Showtime = Schemas['Showtime'];
const DAY_MS = 86_400_000;

/** The first `most` entries. It reads from earlier on, to see which evening the first slots of a night belong to. */
async function firstOf(
  search: Search,
  from: number,
  most: number,
  pick: (slots: Listed[]) => Listed | undefined,
): Promise<Listed[]> {
  const all: Listed[] = [];
  let found: Listed[] = [];
  for await (const page of pages({ ...search, running: true, from: new Date(from - DAY_MS / 2).toISOString() })) {
    all.push(...page);
    found = byEntry(all).flatMap((slots) => pick(slots) ?? []);
    if (found.length >= most) break;
  }
  return found.slice(0, most);
}

const admits = ({ state }: Showtime) => state === 'on_sale' || state === 'closed';
/** A weekend counts until its last day, and a club night for as long as it sells. */
const startsFrom = (from: number) => (one: Showtime) =>
  Date.parse(one.starts_at) >= from ||
  [one.runs_until, one.on_sale_until].some((end) => Date.parse(end ?? '') > Math.max(from, cluster.now()));

/** Of each entry, the first slot that is wanted, is on sale or closed, and starts at `from` or later. */
export const firstEntries = (from: number, most: number, isWanted: (one: Listed) => boolean): Promise<Listed[]> =>
  firstOf({ state: 'on_sale,closed' }, from, most, (slots) => slots.filter(startsFrom(from)).find(isWanted));

/** One entry for each door that has something starting at `from` or later. */
export const firstDoors = (from: number, most: number): Promise<Listed[]> =>
  firstOf({}, from, most, (all) => {
    const slots = all.filter((one) => !one.timed_entry || admits(one));
    return slots.some(startsFrom(from)) ? (slots.find((one) => !isAtNight(one)) ?? slots[0]) : undefined;
  });

/**
 * The slots of the same event and venue on the evening of `day`, or else on that of `slot`. Cancelled ones admit
 * nobody, but do not interrupt an evening.
 */
export async function slotsOn(slot: Showtime, day?: string): Promise<{ day: string; slots: Listed[] }> {
  const near = Date.parse(day ? `${day}T12:00Z` : slot.starts_at);
  const after = (days: number) => new Date(near + days * DAY_MS).toISOString();
  const all = await every({ event: slot.event, from: after(-1.5), until: after(1.5) });
  const dayOf = daysAmong(all);
  const evening = day ?? dayOf(slot);
  return {
    day: evening,
    slots: all.filter((one) => one.venue === slot.venue && admits(one) && dayOf(one) === evening),
  };
}

/** The slots that the door of this one serves. */
export const slotsAtDoor = async (slot: Showtime): Promise<Listed[]> => (await slotsOn(slot)).slots;
