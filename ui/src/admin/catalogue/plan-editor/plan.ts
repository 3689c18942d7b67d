//! A seating plan while it is drawn: sections with their rows, seats and areas, read from the open plan form and written back to
//! it, with whatever members other programs put there. Plans never change: an edit makes a new one that shares all that stayed,
//! so that undoing costs nothing. Deliberately not here: what can be done to one (`edit`).

export type Extra = Readonly<Record<string, unknown>>;
export type Point = { readonly x: number; readonly y: number };
export type Seat = Point & { readonly id: string; readonly number: string; readonly category: string; readonly attributes: readonly string[]; readonly extra: Extra };
export type Row = { readonly label: string; readonly seats: readonly Seat[]; readonly extra: Extra };
/** Places sold by quantity, or with a capacity of 0 something that is only drawn; its outline is in `extra`, as in the form. */
export type Area = Point & { readonly id: string; readonly name: string; readonly capacity: number; readonly category: string; readonly extra: Extra };
export type Section = { readonly id: string; readonly name: string; readonly rows: readonly Row[]; readonly areas: readonly Area[]; readonly extra: Extra };
export type Category = { readonly name: string; readonly color: string; readonly extra: Extra };
export type Plan = { readonly name: string; readonly size: Point; readonly focal: Point; readonly categories: readonly Category[]; readonly sections: readonly Section[]; readonly extra: Extra };

export const ATTRIBUTES = ['wheelchair', 'companion', 'restricted_view', 'aisle'] as const;
/** Between neighbouring seats and between rows, unless somebody says otherwise: as in halls that the server makes. */
export const [SEAT_GAP, ROW_GAP] = [20, 30];
/** Left free around everything. */
const MARGIN = 60;

/** A new id: a ticket finds its seat by it, whatever the seat is called later. */
export const newId = (): string => Array.from(crypto.getRandomValues(new Uint8Array(10)), (byte) => (byte % 36).toString(36)).join('');

type Form = Record<string, unknown>;
const formOf = (value: unknown): Form => (value && typeof value === 'object' ? (value as Form) : {});
const all = (value: unknown): Form[] => (Array.isArray(value) ? value.map(formOf) : []);
const text = (value: unknown): string => String(value ?? '');
/** Thousandths are kept, as by the server. */
const tidy = (value: number): number => Math.round(value * 1_000) / 1_000 + 0;
const at = (value: unknown, from: Point = { x: 0, y: 0 }): Point => ({ x: tidy(from.x + (Number(formOf(value).x) || 0)), y: tidy(from.y + (Number(formOf(value).y) || 0)) });

/** Reads a plan as `GET /plans/PLAN/export` writes it. */
export function read(form: unknown): Plan {
  const { name, size, focal_point, categories, zones, ...extra } = formOf(form);
  const { width, height } = formOf(size);
  return {
    name: text(name), size: { x: Number(width) || 0, y: Number(height) || 0 }, focal: at(focal_point), extra,
    categories: all(categories).map(({ name, color, ...extra }) => ({ name: text(name), color: text(color), extra })),
    sections: all(zones).map(({ name, zone_id, position, rows, areas, ...extra }) => {
      const zone = at(position);
      return {
        id: text(zone_id), name: text(name), extra,
        rows: all(rows).map(({ row_number, position, seats, ...extra }) => {
          const row = at(position, zone);
          return { label: text(row_number), extra, seats: all(seats).map(({ seat_guid, seat_number, position, category, attributes, ...extra }) => ({ ...at(position, row), id: text(seat_guid) || newId(), number: text(seat_number), category: text(category), attributes: Array.isArray(attributes) ? attributes.map(text) : [], extra })) };
        }),
        areas: all(areas).map(({ area_id, name, capacity, category, position, ...extra }) => ({ ...at(position, zone), id: text(area_id) || newId(), name: text(name), capacity: Number(capacity) || 0, category: text(category), extra })),
      };
    }),
  };
}

const position = ({ x, y }: Point) => ({ x: tidy(x), y: tidy(y) });

export const seatsOf = (plan: Plan): Seat[] => plan.sections.flatMap((section) => section.rows.flatMap((row) => row.seats));
/** Seats, and places of areas. */
export const placesOf = (plan: Plan): number => plan.sections.reduce((sum, { rows, areas }) => sum + rows.reduce((n, row) => n + row.seats.length, 0) + areas.reduce((n, area) => n + area.capacity, 0), 0);

/** Left, top, right and bottom of points; of the plan's own size if there are none. */
export function boundsOf(points: Iterable<Point>, none: Point = { x: 0, y: 0 }): [number, number, number, number] {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y } of points) {
    if (x < left) left = x;
    if (x > right) right = x;
    if (y < top) top = y;
    if (y > bottom) bottom = y;
  }
  return left > right ? [0, 0, none.x, none.y] : [left, top, right, bottom];
}

/** The plan in the open form. Its size grows with what was drawn beyond it. */
export function write(plan: Plan): Form {
  const [, , right, bottom] = boundsOf(seatsOf(plan));
  const grown = (size: number, last: number) => (last > size ? Math.ceil(last + MARGIN) : size);
  return {
    ...plan.extra, name: plan.name, focal_point: position(plan.focal), size: { width: grown(plan.size.x, right), height: grown(plan.size.y, bottom) },
    categories: plan.categories.map(({ extra, ...category }) => ({ ...extra, ...category })),
    zones: plan.sections.map(({ id, name, rows, areas, extra }) => ({
      ...extra, zone_id: id, name,
      rows: rows.map(({ label, seats, extra }) => ({ ...extra, row_number: label, seats: seats.map(({ id, number, category, attributes, extra, ...at }) => ({ ...extra, seat_guid: id, seat_number: number, position: position(at), category, ...(attributes.length ? { attributes } : {}) })) })),
      areas: areas.map(({ id, name, capacity, category, extra, ...at }) => ({ ...extra, area_id: id, name, capacity, category, position: position(at) })),
    })),
  };
}

/** An empty plan: a stage in a section of things that are only drawn, and one price category. */
export const emptyPlan = (name: string, category: string, stage: string, drawn = stage): Plan => ({
  name, size: { x: 1_000, y: 700 }, focal: { x: 500, y: 60 }, extra: {}, categories: [{ name: category, color: '#41107A', extra: {} }],
  sections: [{ id: newId(), name: drawn, rows: [], extra: {}, areas: [{ id: newId(), name: stage, capacity: 0, category: '', x: 300, y: 30, extra: { shape: 'rectangle', rectangle: { width: 400, height: 60 }, text: { text: stage, position: { x: 200, y: 30 }, size: 20 } } }] }],
});
