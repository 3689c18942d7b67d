//! Reads what is free in a house, as of an index or later: seats packed, areas counted.
import { bytes, type Schemas } from '$lib/api/client';
import { readSnapshot, type Snapshot } from '$domain/live-seats/wire';
import type { House } from './house';

const PACKED = 'application/vnd.usher.seats';

/** The seats' states; what is free in areas is put into the house, which may come later than the answer. */
export async function readSeats(showtime: string, house: House | Promise<House>, index: number): Promise<Snapshot> {
  const least: Record<string, string> = index ? { 'x-min-log-index': String(index) } : {};
  const read = (part: string, accept: string) => bytes(`/api/v1/showtimes/${showtime}/${part}`, { accept, ...least });
  const readStates = async () => readSnapshot(await (await read('seats', PACKED)).arrayBuffer());
  const readCounts = async (): Promise<Schemas['Availability'] | undefined> =>
    (await house).areas.length ? (await read('availability', 'application/json')).json() : undefined;
  const [snapshot, counts, of] = await Promise.all([readStates(), readCounts(), house]);
  if (!counts) return snapshot;
  for (const area of of.areas) of.areaFree[area.index] = counts.areas.find((a) => a.id === area.id)?.free ?? 0;
  // Both are at least as new as asked; frames since the older of them are applied to both.
  return { ...snapshot, index: Math.min(snapshot.index, counts.index) };
}
