//! What can be done to a plan: each answers a new one. What is chosen are ids of seats, and keys of areas. Seats keep their ids
//! whatever happens to them, so that tickets find them again. Deliberately not here: how things are laid out (`layout`).
import { inOrder } from './line';
import { freeLabel, labelsFrom, nextLabel, numbers, type Scheme } from './numbering';
import { type Area, type Category, newId, type Plan, type Point, type Row, type Seat, type Section } from './plan';
import { transformed, worded, wordsOn } from './shape';

export type Chosen = ReadonlySet<string>;
/** An area among what is chosen: no seat's id begins with a line break. */
export const areaKey = (area: Area): string => `\n${area.id}`;

const same = <T>(before: readonly T[], after: readonly T[]): boolean => before.length === after.length && before.every((one, i) => one === after[i]);
const kept = <T, R extends readonly T[]>(before: R, after: readonly T[]): R => (same(before, after) ? before : (after as R));

/** Changes sections; what stays the same is shared. */
const sections = (plan: Plan, change: (section: Section, index: number) => Section): Plan => {
  const after = kept(plan.sections, plan.sections.map(change));
  return after === plan.sections ? plan : { ...plan, sections: after };
};
const rowsIn = (section: Section, change: (row: Row) => Row): Section => {
  const rows = kept(section.rows, section.rows.map(change));
  return rows === section.rows ? section : { ...section, rows };
};
const seatsIn = (row: Row, change: (seat: Seat) => Seat): Row => {
  const seats = kept(row.seats, row.seats.map(change));
  return seats === row.seats ? row : { ...row, seats };
};
export const mapSeats = (plan: Plan, chosen: { has(id: string): boolean }, change: (seat: Seat) => Seat): Plan => sections(plan, (section) => rowsIn(section, (row) => seatsIn(row, (seat) => (chosen.has(seat.id) ? change(seat) : seat))));
export const mapAreas = (plan: Plan, chosen: Chosen, change: (area: Area) => Area): Plan => sections(plan, (section) => {
  const areas = kept(section.areas, section.areas.map((area) => (chosen.has(areaKey(area)) ? change(area) : area)));
  return areas === section.areas ? section : { ...section, areas };
});
/** Seats get other positions. */
export const place = (plan: Plan, at: ReadonlyMap<string, Point>): Plan => mapSeats(plan, at, (seat) => ({ ...seat, ...(at.get(seat.id) as Point) }));

/** The chosen seats of a row, in the order in which they stand; a row may be several of the form's, with aisles between them. */
export type Part = { readonly section: number; readonly label: string; readonly seats: readonly Seat[]; readonly whole: boolean };
export function partsOf(plan: Plan, chosen: Chosen): readonly Part[] {
  // Several panels ask for the same: plans and what is chosen never change.
  if (last?.plan !== plan || last.chosen !== chosen) last = { plan, chosen, parts: findParts(plan, chosen) };
  return last.parts;
}
let last: { readonly plan: Plan; readonly chosen: Chosen; readonly parts: readonly Part[] } | undefined;
function findParts(plan: Plan, chosen: Chosen): Part[] {
  if (!chosen.size) return [];
  return plan.sections.flatMap(({ rows }, section) => {
    const parts = new Map<string, { seats: Seat[]; all: number }>();
    for (const { label, seats } of rows) {
      const part = parts.get(label) ?? { seats: [], all: 0 };
      part.all += seats.length;
      for (const seat of seats) if (chosen.has(seat.id)) part.seats.push(seat);
      parts.set(label, part);
    }
    return [...parts].filter(([, { seats }]) => seats.length).map(([label, { seats, all }]) => ({ section, label, seats: inOrder(seats).map((i) => seats[i] as Seat), whole: seats.length === all }));
  });
}
export const areasOf = (plan: Plan, chosen: Chosen): Area[] => plan.sections.flatMap(({ areas }) => areas.filter((area) => chosen.has(areaKey(area))));

/** All of a section, or of a row of it. */
export const inSection = ({ rows, areas }: Section): string[] => [...rows.flatMap((row) => row.seats.map((seat) => seat.id)), ...areas.map(areaKey)];
export const inRow = ({ rows }: Section, label: string): string[] => rows.filter((row) => row.label === label).flatMap((row) => row.seats.map((seat) => seat.id));
/** What is chosen, and all that is in the same rows, or sections. */
export function widened(plan: Plan, chosen: Chosen, to: 'row' | 'section'): Set<string> {
  const parts = partsOf(plan, chosen);
  const found = to === 'row'
    ? parts.flatMap(({ section, label }) => inRow(plan.sections[section] as Section, label))
    : plan.sections.filter(({ areas }, i) => parts.some(({ section }) => section === i) || areas.some((area) => chosen.has(areaKey(area)))).flatMap(inSection);
  return new Set([...chosen, ...found]);
}

/** Moves, turns or mirrors. Where the best seats begin goes with the stage that it lies in. */
export function transform(plan: Plan, chosen: Chosen, to: (point: Point) => Point): Plan {
  const stage = areasOf(plan, chosen).some((area) => {
    const [left, top, right, bottom] = boxOf(area);
    return !area.capacity && plan.focal.x >= left && plan.focal.x <= right && plan.focal.y >= top && plan.focal.y <= bottom;
  });
  const moved = mapAreas(mapSeats(plan, chosen, (seat) => ({ ...seat, ...to(seat) })), chosen, (area) => transformed(area, to));
  return stage ? { ...moved, focal: to(plan.focal) } : moved;
}
export const move = (plan: Plan, chosen: Chosen, dx: number, dy: number): Plan => (dx || dy ? transform(plan, chosen, ({ x, y }) => ({ x: x + dx, y: y + dy })) : plan);

/** Takes things out, and rows and sections that are empty then. */
export function remove(plan: Plan, chosen: Chosen): Plan {
  const after = plan.sections.map((section) => {
    const rows = section.rows.map((row) => {
      const seats = row.seats.filter((seat) => !chosen.has(seat.id));
      return seats.length === row.seats.length ? row : { ...row, seats };
    }).filter((row) => row.seats.length);
    const areas = section.areas.filter((area) => !chosen.has(areaKey(area)));
    return same(section.rows, rows) && same(section.areas, areas) ? section : { ...section, rows, areas };
  }).filter(({ rows, areas }, i) => rows.length || areas.length || plan.sections[i]?.rows.length === 0);
  return { ...plan, sections: after };
}

/** Seats and areas with places get a price category. */
export const paint = (plan: Plan, chosen: Chosen, category: string): Plan => mapAreas(mapSeats(plan, chosen, (seat) => (seat.category === category ? seat : { ...seat, category })), chosen, (area) => (area.capacity && area.category !== category ? { ...area, category } : area));
export const mark = (plan: Plan, chosen: Chosen, attribute: string, on: boolean): Plan => mapSeats(plan, chosen, (seat) => (seat.attributes.includes(attribute) === on ? seat : { ...seat, attributes: on ? [...seat.attributes, attribute] : seat.attributes.filter((one) => one !== attribute) }));

export function renumber(plan: Plan, chosen: Chosen, scheme: Scheme, first: number): Plan {
  const called = new Map(partsOf(plan, chosen).flatMap(({ seats }) => numbers(scheme, seats.length, first).map((number, i) => [(seats[i] as Seat).id, number])));
  return mapSeats(plan, called, (seat) => ({ ...seat, number: called.get(seat.id) as string }));
}
/** Names the chosen rows of each section anew, from the stage, or towards it. */
export function reletter(plan: Plan, chosen: Chosen, first: string, towards = false): Plan {
  const far = ({ seats }: Part) => seats.reduce((sum, seat) => sum + Math.hypot(seat.x - plan.focal.x, seat.y - plan.focal.y), 0) / seats.length;
  const parts = partsOf(plan, chosen);
  return plan.sections.reduce((all, _, section) => {
    const rows = parts.filter((part) => part.section === section).sort((a, b) => (towards ? far(b) - far(a) : far(a) - far(b)));
    // All at once: a new label may be another row's old one.
    const called = new Map(labelsFrom(first, rows.length).flatMap((label, i) => (rows[i] as Part).seats.map((seat) => [seat.id, label] as const)));
    return called.size ? regroup(all, called, (id) => called.get(id) as string) : all;
  }, plan);
}

/** Puts the chosen seats into rows that are called so, within their sections. What was one row with them before is one no more. */
function regroup(plan: Plan, chosen: { has(id: string): boolean }, label: (id: string) => string): Plan {
  return sections(plan, (section) => {
    const rows = section.rows.flatMap((row) => {
      const [taken, left] = [row.seats.filter((seat) => chosen.has(seat.id)), row.seats.filter((seat) => !chosen.has(seat.id))];
      const first = taken[0];
      if (!first || label(first.id) === row.label) return [row];
      return [...(left.length ? [{ ...row, seats: left }] : []), { ...row, label: label(first.id), seats: taken }];
    });
    return same(section.rows, rows) ? section : { ...section, rows };
  });
}
export const rowCalled = (plan: Plan, chosen: Chosen, label: string): Plan => regroup(plan, chosen, () => label);

/** Puts what is chosen into the section that is called so; a new one if there is none. */
export function toSection(plan: Plan, chosen: Chosen, name: string): Plan {
  const taken = copy(plan, chosen);
  const into = plan.sections.find((section) => section.name === name) ?? { id: newId(), name, rows: [], areas: [], extra: {} };
  const left = remove(plan, chosen).sections.filter((section) => section.id !== into.id);
  const stays = remove(plan, chosen).sections.find((section) => section.id === into.id) ?? { ...into, rows: [], areas: [] };
  const full = { ...stays, rows: [...stays.rows, ...taken.flatMap(({ rows }) => rows)], areas: [...stays.areas, ...taken.flatMap(({ areas }) => areas)] };
  const at = plan.sections.findIndex((section) => section.id === into.id);
  return { ...plan, sections: at < 0 ? [...left, full] : left.toSpliced(Math.min(at, left.length), 0, full) };
}
export const renameSection = (plan: Plan, id: string, name: string): Plan => sections(plan, (section) => (section.id === id ? { ...section, name } : section));

/** What is chosen, by section: for the clipboard. */
export const copy = (plan: Plan, chosen: Chosen): Section[] => plan.sections.map((section) => ({
  ...section,
  rows: section.rows.map((row) => ({ ...row, seats: row.seats.filter((seat) => chosen.has(seat.id)) })).filter((row) => row.seats.length),
  areas: section.areas.filter((area) => chosen.has(areaKey(area))),
})).filter(({ rows, areas }) => rows.length || areas.length);

/** Puts copies in, elsewhere: with ids of their own, in rows that get the next free labels. Answers what is chosen then. */
export function insert(plan: Plan, copies: readonly Section[], to: (point: Point) => Point = (point) => point): [Plan, Set<string>] {
  const chosen = new Set<string>();
  const all = [...plan.sections];
  for (const { name, rows, areas, extra } of copies) {
    const at = all.findIndex((section) => section.name === name);
    const into = all[at] ?? { id: newId(), name, rows: [], areas: [], extra };
    const [labels, names] = [new Set(into.rows.map((row) => row.label)), new Set(into.areas.map((area) => area.name))];
    const called = new Map<string, string>();
    const free = (label: string) => {
      const known = called.get(label);
      if (known !== undefined) return known;
      const next = labels.has(label) ? freeLabel(nextLabel(label), labels) : label;
      labels.add(next);
      called.set(label, next);
      return next;
    };
    const more = rows.map((row) => ({ ...row, label: free(row.label), seats: row.seats.map((seat) => ({ ...seat, ...to(seat), id: newId() })) }));
    // The number of a table is written on it too.
    const shapes = areas.map((area) => {
      const [moved, label] = [transformed(area, to), area.capacity ? undefined : called.get(wordsOn(area))];
      return { ...moved, id: newId(), name: label ?? (area.capacity ? freeLabel(area.name, names) : area.name), extra: label ? worded(moved, label).extra : moved.extra };
    });
    for (const row of more) for (const seat of row.seats) chosen.add(seat.id);
    for (const area of shapes) chosen.add(areaKey(area));
    all.splice(at < 0 ? all.length : at, 1, { ...into, rows: [...into.rows, ...more], areas: [...into.areas, ...shapes] });
  }
  return [{ ...plan, sections: all }, chosen];
}

/** Left, top, right and bottom of an area. */
export function boxOf(area: Area): [number, number, number, number] {
  const { x, y, extra } = area;
  const size = (extra[String(extra.shape)] ?? {}) as { width?: number; height?: number; radius?: number | Point; points?: Point[] };
  if (size.points?.length) {
    const [xs, ys] = [size.points.map((p) => p.x), size.points.map((p) => p.y)];
    return [x + Math.min(...xs), y + Math.min(...ys), x + Math.max(...xs), y + Math.max(...ys)];
  }
  if (size.radius !== undefined) {
    const [rx, ry] = typeof size.radius === 'number' ? [size.radius, size.radius] : [size.radius.x, size.radius.y];
    return [x - rx, y - ry, x + rx, y + ry];
  }
  return [x, y, x + (size.width ?? 0), y + (size.height ?? 0)];
}

export const addCategory = (plan: Plan, category: Category): Plan => ({ ...plan, categories: [...plan.categories, category] });
/** Another name or colour, also for all that has it; without one it is taken away, and its seats have none. */
export function changeCategory(plan: Plan, name: string, to?: Category): Plan {
  const of = <T extends { readonly category: string }>(one: T): T => (one.category === name ? { ...one, category: to?.name ?? '' } : one);
  const categories = plan.categories.flatMap((category) => (category.name === name ? (to ? [to] : []) : [category]));
  if (to?.name === name) return { ...plan, categories };
  return { ...sections(plan, (section) => ({ ...rowsIn(section, (row) => seatsIn(row, of)), areas: kept(section.areas, section.areas.map(of)) })), categories };
}
