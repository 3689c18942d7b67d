//! Scans that a door made without a network, in the browser's storage until a node has them: closing the page loses none, and
//! whichever page for staff is opened next brings them in. Also what was found then: who should not have been let through.
import { client, given, type Schemas } from '$lib/api/client';
import { device, store, stored } from '$lib/api/storage';

/** So many scans of one upload; the interface takes no more. */
const UPLOAD_MAX = 500;
/** A scan whose answer was lost may have been recorded: then "somebody" who went in here at that moment is the same one. */
const SAME_SCAN_MS = 15_000;
const SCANS = 'usher.scans.';
const CONFLICTS = 'usher.conflicts.';

/** `label`: the seat; none of what an earlier version kept. */
export type Late = Schemas['LateScan'] & { ticket: string; label?: string };
export type Conflict = { ticket: string; label?: string; verdict: string; since?: string; gate?: string };

const keep = (name: string, all: unknown[]): void => (all.length ? store(name, all) : void device.set(name));
// Read anew each time: another window may be at the same door.
export const waitingAt = (showtime: string): Late[] => stored<Late[]>(SCANS + showtime, []);
export const addLate = (showtime: string, scan: Late): void => keep(SCANS + showtime, [...waitingAt(showtime), scan]);
export const conflictsAt = (showtime: string): Conflict[] => stored<Conflict[]>(CONFLICTS + showtime, []);
export const forgetConflicts = (showtime: string): void => keep(CONFLICTS + showtime, []);

/** The showtime is there no longer. */
export const forgetScans = (showtime: string): void => [SCANS, CONFLICTS].forEach((name) => keep(name + showtime, []));

async function bringSome(showtime: string, some: Late[]): Promise<void> {
  const scans = some.map(({ id, at, scan }) => ({ id, at, scan }));
  const done = await given(client.POST('/api/v1/showtimes/{showtime}/scans/upload', { params: { path: { showtime } }, body: { scans } }));
  const found = done.scans.flatMap((one, nth): Conflict[] => {
    const { at, scan, ticket, label } = some[nth] as Late;
    const same = one.since && one.gate === scan.gate && Math.abs(Date.parse(one.since) - Date.parse(at)) < SAME_SCAN_MS;
    return one.ok || same ? [] : [{ ticket, verdict: one.verdict, ...(label ? { label } : {}), ...(one.since ? { since: one.since } : {}), ...(one.gate ? { gate: one.gate } : {}) }];
  });
  keep(CONFLICTS + showtime, [...found, ...conflictsAt(showtime)]);
  const brought = new Set(some.map((one) => one.id));
  keep(SCANS + showtime, waitingAt(showtime).filter((one) => !brought.has(one.id)));
}

const underway = new Map<string, Promise<void>>();
/** Brings in what waits of one door; fails if no node takes it, and then it waits on. */
export function bringIn(showtime: string): Promise<void> {
  const bring = async () => {
    for (let some = waitingAt(showtime); some.length; some = waitingAt(showtime)) await bringSome(showtime, some.slice(0, UPLOAD_MAX));
  };
  const now = underway.get(showtime) ?? bring().finally(() => underway.delete(showtime));
  underway.set(showtime, now);
  return now;
}

/** Drops a ticket's last entry, and the exit after it, unless a node has them by now. Says whether it did. */
export async function dropLateEntry(showtime: string, ticket: string): Promise<boolean> {
  await underway.get(showtime)?.catch(() => undefined);
  const all = waitingAt(showtime);
  const entry = all.findLastIndex((one) => one.ticket === ticket && one.scan.way !== 'out');
  if (entry >= 0) keep(SCANS + showtime, all.filter((one, nth) => nth < entry || one.ticket !== ticket));
  return entry >= 0;
}

/** Brings in what waits of all doors that this browser stood at. */
export async function bringAllIn(): Promise<void> {
  for (const name of device.named(SCANS)) await bringIn(name.slice(SCANS.length)).catch(() => undefined);
}
