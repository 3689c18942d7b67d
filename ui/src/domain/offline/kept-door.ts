//! What a door goes on by without a network, put aside in the browser: the showtime, its valid tickets, the keys that sign codes,
//! and when all that was read. So a door opens again though its page was closed meanwhile, as telephones do with pages in the
//! background. Names of guests stay in it only until the performance is over or the session ends.
import type { Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { jsonResponse } from '$lib/api/fetch-fallbacks';
import { device } from '$lib/api/storage';
import { keepPage, shelf } from './keep-offline';
import { endOf, namesUntil, type Slot } from './times';
import type { Shown } from './shown';

const NAME = '/kept/door/';
/** Until when each list may have names. It is stored apart, so that checking it does not read the lists. */
const NAMES = 'usher.door-names.';
/** A door is forgotten so long after its showtime began. */
const OVER_MS = 2 * 86_400_000;

/** Where it is noted who went through a door since its list was read. */
export const passedAt = (showtime: string): string => `usher.passed.${showtime}`;

/** `at`: in ms, by this device's clock. `clusterAt` is the same moment by the cluster's. */
export type KeptDoor = { shown: Shown; tickets: Schemas['DoorTicket'][]; keys: Schemas['TicketKey'][]; slots?: Slot[]; at: number; clusterAt?: number };

export const namesEnd = ({ shown, slots = [] }: KeptDoor): number => namesUntil([shown.showtime, ...slots]);
export const withoutNames = (door: KeptDoor): KeptDoor => ({ ...door, tickets: door.tickets.map((one) => ({ ...one, name: null, buyer: null, memberships: undefined })) });

async function doors(cache: Cache): Promise<[Request, KeptDoor][]> {
  const all = (await cache.keys()).filter((request) => new URL(request.url).pathname.startsWith(NAME));
  return Promise.all(all.map(async (request): Promise<[Request, KeptDoor]> => [request, (await (await cache.match(request))?.json()) as KeptDoor]));
}

async function forget(cache: Cache, request: Request): Promise<void> {
  device.set(passedAt(new URL(request.url).pathname.slice(NAME.length)));
  await cache.delete(request);
}

/** Puts a door aside in the place of what was kept of it before. */
export async function keepDoor(door: KeptDoor): Promise<void> {
  const cache = await shelf();
  device.set(NAMES + door.shown.showtime.id, String(namesEnd(door)));
  await cache?.put(NAME + door.shown.showtime.id, jsonResponse(door)).catch(() => undefined);
}

/** Removes the names from the lists of performances that are over, or from `all` lists. */
export async function forgetNames(all: boolean): Promise<void> {
  for (const key of device.named(NAMES)) {
    if (!all && Number(device.get(key)) > cluster.now()) continue;
    const showtime = key.slice(NAMES.length);
    const [cache, door] = [await shelf(), await keptDoor(showtime)];
    if (door) await cache?.put(NAME + showtime, jsonResponse(withoutNames(door))).catch(() => cache.delete(NAME + showtime));
    device.set(key);
  }
}

/** Keeps the page that doors are opened with, and `files` that it has not loaded yet; forgets doors that are long over. Says whether
 * a door opens without a network now. */
export async function keepDoorPage(files: string[]): Promise<boolean> {
  const cache = await shelf();
  if (!cache) return false;
  try {
    await keepPage(cache, '/kept/door', files);
    for (const [request, { shown }] of await doors(cache)) {
      if (endOf(shown.showtime, 0) < Date.now() - OVER_MS) await forget(cache, request);
    }
    return (await cache.match('/kept/door')) !== undefined;
  } catch {
    // No room: it works with a network, and as long as the page stays open.
    return false;
  }
}

export const keptDoor = async (showtime: string): Promise<KeptDoor | undefined> => (await (await shelf())?.match(NAME + showtime))?.json();

/** The showtimes whose doors open without a network, the one with the newest list first. */
export async function keptShowtimes(): Promise<Shown[]> {
  const cache = await shelf();
  return cache ? (await doors(cache)).sort(([, a], [, b]) => b.at - a.at).map(([, { shown }]) => shown) : [];
}

/** Forgets a door whose showtime is there no longer. */
export async function forgetDoor(showtime: string): Promise<void> {
  const cache = await shelf();
  if (cache) for (const [request, { shown }] of await doors(cache)) if (shown.showtime.id === showtime) await forget(cache, request);
}

/** Forgets all doors: somebody signed out. */
export async function forgetDoors(): Promise<void> {
  const cache = await shelf();
  if (cache) for (const [request] of await doors(cache)) await forget(cache, request);
}
