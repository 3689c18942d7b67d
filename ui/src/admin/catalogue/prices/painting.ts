//! Seats that are painted with another price. Prices belong to categories of seats, so painting gives seats another category, and that
//! makes another plan: events that are on the one before keep it.
import type { House } from '$domain/seat-map/house';
import type { Group, Sheet } from './sheet';

/** The category of each painted seat, by its number in the plan. */
export type Painted = ReadonlyMap<number, string>;
export type Point = [number, number];
/** As far from the brush as this, in seats. */
const REACH = 0.6;

/** Seats that a brush touches on its way from one point to another. */
export function touched(house: Pick<House, 'count' | 'x' | 'y' | 'pitch'>, [ax, ay]: Point, [bx, by]: Point): number[] {
  const [dx, dy, reach] = [bx - ax, by - ay, house.pitch * REACH];
  const long = dx * dx + dy * dy;
  const found: number[] = [];
  for (let i = 0; i < house.count; i++) {
    const [x, y] = [house.x[i] as number, house.y[i] as number];
    const along = long ? Math.min(1, Math.max(0, ((x - ax) * dx + (y - ay) * dy) / long)) : 0;
    if (Math.hypot(ax + along * dx - x, ay + along * dy - y) <= reach) found.push(i);
  }
  return found;
}

/** All seats of the rows that these are in. */
export const rowsOf = (house: Pick<House, 'sections'>, seats: number[]): number[] =>
  house.sections.flatMap((section) => section.rows.filter((row) => seats.some((seat) => row.seats.includes(seat)))).flatMap((row) => row.seats);

/** Gives seats the price of a group. Those whose own category has it anyway are as they were. */
export function paint(painted: Painted, seats: number[], group: Group, own: (seat: number) => string): Painted {
  const next = new Map(painted);
  for (const seat of seats) {
    if (group.categories.includes(own(seat))) next.delete(seat);
    else next.set(seat, group.categories[0] as string);
  }
  return next;
}

/** A category that was made for a price group is called like it once that has its name. Categories without seats have no price. */
export function settled(sheet: Sheet, painted: Painted, known: string[], seats: (category: string) => number): { sheet: Sheet; painted: Painted } {
  const names = new Map<string, string>();
  for (const { name, categories } of sheet.groups) {
    const [first = ''] = categories;
    const taken = [...known, ...names.values()].some((other) => other.toLowerCase() === name.trim().toLowerCase());
    if (!known.includes(first) && !taken) names.set(first, name.trim());
  }
  const called = (category: string) => names.get(category) ?? category;
  const groups = sheet.groups.map((group) => ({ ...group, categories: group.categories.filter((category) => seats(category)).map(called) }));
  return { sheet: { ...sheet, groups: groups.filter((group) => group.categories.length) }, painted: new Map([...painted].map(([seat, category]) => [seat, called(category)])) };
}

type Placed = { category?: string };
/** A plan in the form in which it is exported and imported, as far as this concerns it. */
export type Form = { name: string; categories: { name: string }[]; zones: { rows?: { seats?: (Placed & { seat_guid: string })[] }[]; areas?: Placed[] }[] };

/** The plan with its seats as they are painted; `ids` are the seats' by their numbers. */
export function repainted(form: Form, ids: string[], painted: Painted, name: string): Form {
  const to = new Map([...painted].map(([seat, category]) => [ids[seat], category]));
  const zones = form.zones.map((zone) => ({ ...zone, rows: zone.rows?.map((row) => ({ ...row, seats: row.seats?.map((seat) => ({ ...seat, category: to.get(seat.seat_guid) ?? seat.category ?? '' })) })) ?? [] }));
  const used = new Set(zones.flatMap((zone) => [...zone.rows.flatMap((row) => row.seats ?? []), ...(zone.areas ?? [])]).map((of) => of.category));
  const categories = [...form.categories, ...[...used].filter((of) => of && !form.categories.some((known) => known.name === of)).map((of) => ({ name: of as string }))];
  return { ...form, name, categories: categories.filter((of) => used.has(of.name)), zones };
}
