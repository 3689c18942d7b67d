// Reads an event's dates for customers. A year has thousands of time slots, so those come a day or a few at a time.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { showtimesOf } from '$lib/api/every';
import { visit } from '$lib/api/storage';
import { ahead } from '$lib/i18n/format';
import { t } from 'texts:base';
import { grouped } from '$lib/components/group-by';
import { isAtNight } from './evenings';
import { zone } from './sale';
import { isOpen, saleTag, wayTo } from './sale-status';

export type Slot = Schemas['Showtime'] & { places?: { free: number } };
/** All slots of the first days from `from` on, and the next day that has any. An empty `from` means now. */
export type Days = { from: string; days: [day: string, slots: Slot[]][]; next?: string };

export const WEEK = 7;
const PAGE = 100;
/** A search for a time with room gives up after so many slots. */
const SEARCHED_MAX = 300;
/** No venue's day begins earlier than this before it does in UTC. */
const AHEAD_MS = 14 * 3_600_000;

export const dayOf = (slot: Slot): string => slot.local_starts_at.slice(0, 10);
export const timeOf = (slot: Slot): string => slot.local_starts_at.slice(11, 16);
/** The day in an address, if it is one. */
export const asDay = (text: string | null | undefined): string | undefined =>
  text?.match(/^[1-8]\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/)?.[0];
export const sells = (slot: Slot, now: number): boolean => wayTo(slot, now) === 'seats';
export const hasRoom = (slot: Slot, people: number, now: number): boolean =>
  sells(slot, now) && (slot.places?.free ?? Infinity) >= people;
export const leftIn = (slot: Slot, now: number): string =>
  isOpen(slot, now) && slot.places?.free ? t('state.left', { n: slot.places.free }) : saleTag(slot, now).word;

/** When a day begins at the event's venue. Until a slot has told its time zone, the earliest that it can be. */
function startOf(event: string, day: string): number {
  const [midnight, known] = [Date.parse(day), visit.get(`usher.zone.${event}`)];
  if (!midnight) return 0;
  return midnight - (known ? ahead(midnight - ahead(midnight, known), known) : AHEAD_MS);
}

/** Reads the slots from `day` on, or from now, until `isEnough` or the list ends. Those that have begun count while they sell. */
async function read(
  event: string,
  day: string,
  limit: number,
  isEnough: (found: Slot[]) => boolean,
  after = 0,
): Promise<{ found: Slot[]; isAll: boolean }> {
  const start = Math.max(cluster.now(), startOf(event, day), after);
  // A whole minute gives visitors the same address, so the answer can be reused.
  const from = new Date(start - (start % 60_000)).toISOString();
  const isDue = (slot: Slot) => Date.parse(slot.starts_at) >= start || (!after && sells(slot, cluster.now()));
  const isWanted = (slot: Slot) => slot.state !== 'draft' && dayOf(slot) >= day && isDue(slot);
  const found: Slot[] = [];
  let cursor: string | undefined;
  do {
    // If one slot was not the right one, many more may not be.
    const query = { event, from, running: true, limit: cursor ? PAGE : limit, cursor };
    const page = await given(client.GET('/api/v1/showtimes', { params: { query } }));
    if (page.items[0]) visit.set(`usher.zone.${event}`, zone(page.items[0]));
    found.push(...page.items.filter(isWanted));
    cursor = page.next_cursor ?? undefined;
  } while (cursor && !isEnough(found));
  return { found, isAll: !cursor };
}

/** At least one whole day of slots from `day` on. Without a day, it reads on past days that are sold out. */
export async function readDays(event: string, day = ''): Promise<Days> {
  const hasTickets = (slot: Slot) => ['seats', 'later'].includes(wayTo(slot, cluster.now()));
  const { found, isAll } = await read(event, day, PAGE, (slots) => {
    const whole = [...grouped(slots, dayOf).values()].slice(0, -1);
    return whole.length >= (day ? 1 : WEEK) || whole.some((ofDay) => ofDay.some(hasTickets));
  });
  const days = [...grouped(found, dayOf)];
  return { from: day, next: isAll ? undefined : days.pop()?.[0], days };
}

/** The first day with slots from `day` on. */
export async function readFirstDay(event: string, day: string): Promise<string | undefined> {
  const [first] = (await read(event, day, 1, (slots) => slots.length > 0)).found;
  return first && dayOf(first);
}

/** A day's slots before 06:00. */
export async function readEarlyHours(event: string, day: string): Promise<Slot[]> {
  const isEarly = (slot: Slot) => dayOf(slot) === day && isAtNight(slot);
  return (await read(event, day, 25, (slots) => !slots.every(isEarly))).found.filter(isEarly);
}

/** The next time after `slot` that has room for so many people. */
export async function readNextWithRoom(slot: Slot, people: number): Promise<Slot | undefined> {
  const suits = (one: Slot) => one.id !== slot.id && one.venue === slot.venue && hasRoom(one, people, cluster.now());
  const isEnough = (slots: Slot[]) => slots.some(suits) || slots.length >= SEARCHED_MAX;
  return (await read(slot.event, '', 10, isEnough, Date.parse(slot.starts_at))).found.find(suits);
}

/** All dates of an event or, if it has timed entry, the first days from `day` on. */
export async function readDates(
  event: { id: string; timed_entry?: boolean | null },
  day = '',
): Promise<{ dates: Slot[]; slots?: Days }> {
  if (!event.timed_entry) return { dates: await showtimesOf(event.id) };
  let slots = await readDays(event.id, day);
  if (day && !slots.days.length) slots = await readDays(event.id);
  return { dates: slots.days.flatMap(([, ofDay]) => ofDay), slots };
}

/** The page for a slot: its tickets, its queue or its waitlist. */
export function pathOf(slot: Slot, now: number): string | undefined {
  const way = wayTo(slot, now);
  if (way === 'none') return undefined;
  if (way === 'waitlist') return slot.waitlist.open ? `/w/${slot.id}` : undefined;
  return `/${slot.queue ? 'q' : 's'}/${slot.id}`;
}
