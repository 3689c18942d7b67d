//! The showtimes of one's organization by their start, a page at a time: a house may have thousands.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { look } from '$admin/shared/example/example.svelte';
import { organization } from '$admin/shared/session/session.svelte';

export type Listed = Schemas['ListedShowtime'];
export type Search = { from?: string; until?: string; event?: string; venue?: string; state?: string; running?: boolean };
/** A date as pages about plans name it. */
export type Dated = { showtime: Listed; event: { title: string }; zone: string };
export type Shown = { showtime: Schemas['Showtime']; event: Schemas['Event']; zone: string };

const PAGE = 100;
/** An example has fewer dates than that. */
const FEW = 20;
/** A showtime stays among those to come for so long after it began. */
export const OVER_MS = 12 * 3_600_000;
const FRESH_MS = 30_000;

/** All that are looked for, page by page. */
export async function* pages(search: Search, limit = PAGE): AsyncGenerator<Listed[]> {
  let cursor: string | undefined;
  const of = organization();
  do {
    const answer = await given(client.GET('/api/v1/showtimes', { params: { query: { ...search, limit, ...(of ? { organization: of } : {}), ...(cursor ? { cursor } : {}) } } }));
    yield answer.items;
    cursor = answer.next_cursor ?? undefined;
  } while (cursor);
}

export async function every(search: Search): Promise<Listed[]> {
  const all: Listed[] = [];
  for await (const page of pages(search)) all.push(...page);
  return all;
}
/** Whether nothing of a house's own was ever on sale, and nothing of an example counts. */
export async function isNew(): Promise<boolean> {
  const events = (await look())?.events ?? [];
  for await (const page of pages({ state: 'on_sale,closed,cancelled,postponed' }, FEW)) {
    if (page.some((date) => date.event_state !== 'draft' && !events.includes(date.event))) return false;
  }
  return true;
}
/** Whether there is no date at all. */
export async function isEmpty(): Promise<boolean> {
  for await (const page of pages({}, 1)) return !page.length;
  return true;
}

/** Those that have not been over for long, until there are so many; more if the last page has them. */
export async function toCome(most: number, isEnough?: (found: Listed[]) => boolean): Promise<Listed[]> {
  const all: Listed[] = [];
  for await (const page of pages({ from: new Date(Date.now() - OVER_MS).toISOString(), running: true }, Math.min(most, PAGE))) {
    all.push(...page);
    if (all.length >= most || isEnough?.(all)) break;
  }
  return all;
}

let read: { at: number; of: string | undefined; most: number; all: Promise<Listed[]> } | undefined;
/** The same; what was read a moment ago is not asked for again. */
export async function programme(most: number): Promise<Listed[]> {
  const of = organization();
  if (!read || read.of !== of || read.most < most || Date.now() - read.at > FRESH_MS) {
    read = { at: Date.now(), of, most, all: toCome(most) };
    read.all.catch(() => (read = undefined));
  }
  return read.all;
}

/** All that are still to be played. A postponed one is among them whatever its old date, and comes last. */
export const upcoming = async ({ from = new Date(cluster.now()).toISOString(), ...search }: Search = {}): Promise<Listed[]> => (await Promise.all([
  every({ ...search, state: 'draft,on_sale,closed', from }),
  every({ ...search, state: 'postponed' }),
])).flat();

/** The same by date, with those that have not been over for long. */
export const playing = async (search: Search = {}): Promise<Dated[]> => (await upcoming({ ...search, from: new Date(Date.now() - OVER_MS).toISOString(), running: true }))
  .sort((a, b) => a.starts_at.localeCompare(b.starts_at))
  .map((showtime) => ({ showtime, event: { title: showtime.title }, zone: showtime.zone ?? 'UTC' }));

/** A showtime with its event, by its id. */
export async function shown(id: string): Promise<Shown> {
  const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
  const event = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: showtime.event } } }));
  return { showtime, event, zone: showtime.zone ?? 'UTC' };
}
