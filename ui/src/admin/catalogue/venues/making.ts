//! Plans in the making: a table of seats or the open plan form as something to draw, before the server has made a plan of it. What
//! is wrong with them the server says; here they are only drawn, and each seat knows where in the file it stands.
import { type Column, type Line, numberOf } from '$admin/shared/spreadsheets/table';
import { seatOrder, textOrder } from './order';
import type { Plan } from '$admin/shared/plans/plan';

/** What the server gives categories without a colour (`plans/csv/making.rs`), and its distances where a table has no positions. */
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#8a6fdf', '#7f7f7f'];
export const [SEAT_GAP, ROW_GAP, AREA] = [20, 30, [160, 60] as const];

/** A plan, and where its places stand in the file: `line 12`, or a pointer such as `/zones/0/rows/1/seats/2`. */
export type Made = { plan: Plan; seats: Map<string, number[]> };

export class Making {
  readonly plan: Plan = { categories: [], sections: [], rows: [], places: [], areas: [], focal_point: { x: 0, y: 0 } };
  private readonly numbers = new Map<string, number>();

  /** The number of a name, which is the same however it is spaced and in whichever size its letters are. */
  private number(of: 'sections' | 'categories', name: string, add: () => void): number {
    const key = `${of} ${name.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase()}`;
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.plan[of].length);
    add();
    return this.plan[of].length - 1;
  }
  section = (name: string): number => this.number('sections', name, () => this.plan.sections.push({ id: name, name }));
  category = (name: string, color?: string | null): number =>
    this.number('categories', name, () => this.plan.categories.push({ name, color: color || (COLOURS[this.plan.categories.length % COLOURS.length] as string) }));

  row(section: number, label: string): void {
    this.plan.rows.push({ section, label, first: this.plan.places.length, len: 0 });
  }
  /** Adds a seat to the last row; answers its number. */
  seat(number: string, category: number, x: number, y: number, attributes: string[] = []): number {
    const { rows, places, sections } = this.plan;
    const row = rows[rows.length - 1];
    if (!row) throw new Error('a seat without a row');
    row.len += 1;
    const label = `${sections[row.section]?.name ?? ''} ${row.label}-${number}`;
    return places.push({ id: label, label, number, row: rows.length - 1, x, y, category, attributes }) - 1;
  }
  area(name: string, capacity: number, category: number, shape: object): void {
    this.plan.areas.push({ id: name, name, section: 0, capacity, category, shape: shape as Record<string, never> });
  }
  rectangle = (name: string, capacity: number, category: number, x: number, y: number): void =>
    this.area(name, capacity, category, { shape: 'rectangle', position: { x, y }, rectangle: { width: AREA[0], height: AREA[1] } });
}

type Seat = { line: number; number: string; category: number; at: [number, number] | undefined; attributes: string[] };
type Named<T> = { name: string; of: T };
/** The thing of this name, made if there is none. */
function named<T>(all: Map<string, Named<T>>, name: string, make: () => T): T {
  const key = name.toLowerCase();
  const found = all.get(key) ?? { name, of: make() };
  all.set(key, found);
  return found.of;
}

/** The plan of a table's lines, whose cells are under the names of their columns. */
export function ofTable(lines: Line[], cell: (line: Line, column: Column) => string): Made {
  const making = new Making();
  const sections = new Map<string, Named<Map<string, Named<Seat[]>>>>();
  const areas: { name: string; capacity: number; category: number; at: [number, number] | undefined }[] = [];
  for (const line of lines) {
    const of = (column: Column) => cell(line, column);
    const [category, x, y] = [of('category'), numberOf(of('x')), numberOf(of('y'))];
    const at: [number, number] | undefined = x === undefined || y === undefined ? undefined : [x, y];
    if (of('area')) areas.push({ name: of('area'), capacity: numberOf(of('capacity')) ?? 0, category: making.category(category), at });
    else if (of('seat') && of('row')) {
      const row = named(named(sections, of('section'), () => new Map<string, Named<Seat[]>>()), of('row'), (): Seat[] => []);
      row.push({ line: line.line, number: of('seat'), category: making.category(category), at, attributes: of('attributes') ? [of('attributes').toLowerCase()] : [] });
    }
  }
  const seats = new Map<string, number[]>();
  let [y, lowest, right] = [ROW_GAP, 0, 0];
  for (const { name, of: rows } of sections.values()) {
    const section = making.section(name);
    const all = [...rows.values()];
    for (const { name: label, of: row } of textOrder(all.map((one) => one.name)).map((i) => all[i] as Named<Seat[]>)) {
      making.row(section, label);
      const placed = row.every((seat) => seat.at);
      (placed ? row : seatOrder(row.map((seat) => seat.number)).map((i) => row[i] as Seat)).forEach((seat, k) => {
        const at = placed && seat.at ? seat.at : [SEAT_GAP * (k + 1), y] as const;
        const number = making.seat(seat.number, seat.category, ...at, seat.attributes);
        const ofLine = seats.get(`line ${seat.line}`);
        if (ofLine) ofLine.push(number);
        else seats.set(`line ${seat.line}`, [number]);
        [lowest, right] = [Math.max(lowest, at[1]), Math.max(right, at[0])];
      });
      y += ROW_GAP;
    }
    y += ROW_GAP;
  }
  for (const area of areas) {
    making.rectangle(area.name, area.capacity, area.category, ...(area.at ?? ([SEAT_GAP, lowest + ROW_GAP] as const)));
    if (!area.at) lowest += AREA[1] + ROW_GAP;
  }
  making.plan.focal_point = { x: right / 2, y: 0 };
  return { plan: making.plan, seats };
}

type Point = { x?: number; y?: number };
type Form = {
  size?: { width?: number }; focal_point?: Point; categories?: { name: string; color?: string }[];
  zones?: { name?: string; position?: Point; rows?: { row_number?: unknown; position?: Point; seats?: { seat_number?: unknown; category?: string; position?: Point; attributes?: string[] }[] }[]; areas?: { name?: string; capacity?: number; category?: string; position?: Point }[] }[];
};
const sum = (...points: (Point | undefined | null)[]) => points.reduce((all: Required<Point>, p) => ({ x: all.x + (Number(p?.x) || 0), y: all.y + (Number(p?.y) || 0) }), { x: 0, y: 0 });

/** The open form is looked for so deep in what another program answered around it, as the server does. */
const WRAPPED_MAX = 3;
function formIn(value: unknown, depth = 0): Form | undefined {
  if (!value || typeof value !== 'object' || Array.isArray(value)) return undefined;
  if ('zones' in value) return Array.isArray(value.zones) ? (value as Form) : undefined;
  return depth < WRAPPED_MAX ? Object.values(value).map((inner) => formIn(inner, depth + 1)).find(Boolean) : undefined;
}

/** The plan of the open form; nothing if it is none. */
export function ofForm(value: unknown): Made | undefined {
  const form = formIn(value);
  if (!form) return undefined;
  const making = new Making();
  const seats = new Map<string, number[]>();
  for (const { name, color } of form.categories ?? []) making.category(String(name), color);
  (form.zones ?? []).forEach((zone, z) => {
    const section = making.plan.sections.push({ id: String(z), name: String(zone.name ?? '') }) - 1;
    const ofZone: number[] = [];
    (zone.rows ?? []).forEach((row, r) => {
      making.row(section, String(row.row_number ?? ''));
      const ofRow = (row.seats ?? []).map((seat, s) => {
        const { x, y } = sum(zone.position, row.position, seat.position);
        const made = making.seat(String(seat.seat_number ?? ''), making.category(String(seat.category ?? '')), x, y, seat.attributes ?? []);
        seats.set(`/zones/${z}/rows/${r}/seats/${s}`, [made]);
        return made;
      });
      seats.set(`/zones/${z}/rows/${r}`, ofRow);
      for (const seat of ofRow) ofZone.push(seat);
    });
    seats.set(`/zones/${z}`, ofZone);
    for (const area of zone.areas ?? []) making.area(area.name ?? '', area.capacity ?? 0, area.capacity ? making.category(area.category ?? '') : 0, { ...area, position: sum(zone.position, area.position) });
  });
  making.plan.focal_point = form.focal_point ? sum(form.focal_point) : { x: (Number(form.size?.width) || 0) / 2, y: 0 };
  return { plan: making.plan, seats };
}

/** The seats that the server's words about a file are about: those of the lines or pointers in them, the narrowest that are known. */
export function seatsIn(text: string, { seats }: Made): number[] {
  const lines = [...text.matchAll(/\bline \d+/g)].flatMap(([spot]) => seats.get(spot) ?? []);
  const pointers = [...text.matchAll(/\/zones(?:\/[\w-]+)+/g)].flatMap(([spot]) => {
    for (let at = spot; at; at = at.slice(0, at.lastIndexOf('/'))) if (seats.has(at)) return seats.get(at) ?? [];
    return [];
  });
  return [...new Set([...lines, ...pointers])];
}
