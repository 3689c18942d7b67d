// Which seats a gesture on the plan means, and the requests that release them.
import type { Schemas } from '$lib/api/client';
import type { House } from '$domain/seat-map/house';

export type Point = { x: number; y: number };
export type Places = { places: string[]; areas: Schemas['AreaBody'][]; reason: string };
/** `isAboutTime` is set if the places are blocked already, and the clerk came to change when they are released. */
export type BlockChange = { parts: Places[]; release: boolean; isAboutTime?: boolean };
type Plan = Pick<House, 'x' | 'y' | 'pitch'>;

export function seatsBetween({ x, y }: Plan, a: Point, b: Point): number[] {
  const isBetween = (from: number, to: number, at = NaN) => at >= Math.min(from, to) && at <= Math.max(from, to);
  return [...x.keys()].filter((seat) => isBetween(a.x, b.x, x[seat]) && isBetween(a.y, b.y, y[seat]));
}

/** The nearest seat, or none if the point is in an aisle. */
export function seatsAt(plan: Plan, { x, y }: Point): number[] {
  const reach = plan.pitch * 0.75;
  const distance = (seat: number) => Math.hypot((plan.x[seat] ?? 0) - x, (plan.y[seat] ?? 0) - y);
  const near = seatsBetween(plan, { x: x - reach, y: y - reach }, { x: x + reach, y: y + reach });
  return near.sort((a, b) => distance(a) - distance(b)).slice(0, 1);
}

export function wholeRows({ sections }: Pick<House, 'sections'>, seats: number[]): number[] {
  const touched = new Set(seats);
  return sections
    .flatMap(({ rows }) => rows)
    .flatMap((row) => (row.seats.some((i) => touched.has(i)) ? row.seats : []));
}

/** Adds the seats, or removes them if all of them are selected already. */
export function toggled(chosen: ReadonlySet<number>, seats: number[], most: number): Set<number> {
  if (seats.some((seat) => !chosen.has(seat))) return new Set([...new Set([...chosen, ...seats])].slice(0, most));
  const removed = new Set(seats);
  return new Set([...chosen].filter((seat) => !removed.has(seat)));
}

export const placesInBlock = ({ places, areas = [] }: Schemas['Block']): number =>
  areas.reduce((count, { quantity }) => count + quantity, places.length);

/** An empty field removes the time that it showed at first. Otherwise it leaves alone those of other performances. */
export function releaseMinutes(hours: number | null, before: number | null): number | null | undefined {
  if (hours !== null) return Math.round(hours * 60);
  return before === null ? undefined : null;
}

/** The server releases by reason, so seats from several blocks take several requests. */
export function blockedAmong(blocks: Pick<Schemas['Block'], 'places' | 'reason'>[], ids: string[]): Places[] {
  const wanted = new Set(ids);
  return blocks
    .map(({ places, reason }) => ({
      reason,
      areas: [],
      places: places.map(({ id }) => id).filter((id) => wanted.has(id)),
    }))
    .filter(({ places }) => places.length);
}
