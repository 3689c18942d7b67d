//! What a door goes on by without a network, put aside in the browser: the showtime, its valid tickets, the keys that sign codes,
//! and when all that was read. So a door opens again though its page was closed meanwhile, as telephones do with pages in the
//! background. Names of guests are not in it.
import type { Schemas } from '../api/client';
import { jsonResponse } from '../api/fetching';
import { device } from '../api/storage';
import { keepPage, shelf } from '../pages/keep-offline';
import type { Shown } from './programme';

const NAME = '/kept/door/';
/** A door is forgotten so long after its showtime began. */
const OVER_MS = 2 * 86_400_000;

/** Where it is noted who went through a door since its list was read. */
export const passedAt = (showtime: string): string => `usher.passed.${showtime}`;

/** `at`: in ms, by this device's clock. */
export type KeptDoor = { shown: Shown; tickets: Schemas['DoorTicket'][]; keys: Schemas['TicketKey'][]; at: number };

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
  await cache?.put(NAME + door.shown.showtime.id, jsonResponse(door)).catch(() => undefined);
}

/** Keeps the page that doors are opened with, and `files` that it has not loaded yet; forgets doors that are long over. Says whether
 * a door opens without a network now. */
export async function keepDoorPage(files: string[]): Promise<boolean> {
  const cache = await shelf();
  if (!cache) return false;
  try {
    await keepPage(cache, '/kept/door', files);
    for (const [request, { shown }] of await doors(cache)) {
      if (Date.parse(shown.showtime.starts_at) < Date.now() - OVER_MS) await forget(cache, request);
    }
    return (await cache.match('/kept/door')) !== undefined;
  } catch {
    // No room: it works with a network, and as long as the page stays open.
    return false;
  }
}

export const keptDoor = async (showtime: string): Promise<KeptDoor | undefined> => (await (await shelf())?.match(NAME + showtime))?.json();

/** The showtimes whose doors open without a network, the soonest first. */
export async function keptShowtimes(): Promise<Shown[]> {
  const cache = await shelf();
  const all = cache ? (await doors(cache)).map(([, { shown }]) => shown) : [];
  return all.sort((a, b) => Date.parse(a.showtime.starts_at) - Date.parse(b.showtime.starts_at));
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
