//! A seating plan as a drawing needs it: where seats are, how large, what their rows and sections are called. Everything stays where
//! the plan has it: whoever checks a plan must see it as it is. Deliberately not here: the canvas (`painter`).
import type { Schemas } from '$lib/api/client';
import { GridIndex } from '$domain/seat-map/grid-index';
import { type Shape, shapeOf } from '$domain/seat-map/house';
import { stageOf } from '$domain/seat-map/scene';

/** What is drawn of a plan: its geometry, as the interface answers it or as it is made here before there is one. */
export type Plan = Pick<Schemas['Geometry'], 'categories' | 'sections' | 'rows' | 'places' | 'areas' | 'focal_point'>;
export type Area = { name: string; capacity: number; category: number; shape: Shape };
type Name = { text: string; x: number; y: number };

/** Seats are so far apart where no row tells, in units of the plan. */
const USUAL = 20;
/** So many rows tell how far. */
const ROWS_ASKED = 400;

export class Scene {
  readonly count: number;
  readonly x: Float32Array;
  readonly y: Float32Array;
  readonly category: Uint16Array;
  /** Usual distance of neighbours. */
  readonly pitch: number;
  readonly areas: Area[] = [];
  /** Shapes that are only drawn: the stage, columns, texts. */
  readonly shapes: Shape[] = [];
  readonly stage: Shape | undefined;
  /** At both ends of each row. */
  readonly rows: Name[] = [];
  /** At the front row of each section, if there are several. */
  readonly sections: Name[] = [];
  /** Left, top, right, bottom of everything. */
  readonly bounds: [number, number, number, number];
  readonly index: GridIndex;

  constructor(readonly plan: Plan) {
    const { places } = plan;
    this.count = places.length;
    this.x = Float32Array.from(places, (place) => place.x);
    this.y = Float32Array.from(places, (place) => place.y);
    this.category = Uint16Array.from(places, (place) => place.category);
    this.pitch = this.usualPitch();
    for (const { shape: raw, name, capacity, category } of plan.areas) {
      const shape = shapeOf(raw);
      if (shape && capacity) this.areas.push({ name, capacity, category: category ?? 0, shape });
      else if (shape) this.shapes.push(shape);
    }
    this.stage = this.shapes.length || this.areas.length ? undefined : stageOf(this, [plan.focal_point.x, plan.focal_point.y], this.pitch);
    this.name();
    this.bounds = this.around();
    this.index = new GridIndex(this.x, this.y, this.bounds, Math.max(this.pitch * 4, (this.bounds[2] - this.bounds[0]) / 500));
  }

  private usualPitch(): number {
    const steps = this.plan.rows.filter(({ len }) => len > 1).slice(0, ROWS_ASKED).map(({ first }) => Math.hypot((this.x[first + 1] as number) - (this.x[first] as number), (this.y[first + 1] as number) - (this.y[first] as number)));
    return steps.sort((a, b) => a - b)[steps.length >> 1] || USUAL;
  }

  /** One physical row may be several of the plan's, with an aisle between them. */
  private name(): void {
    const ends = new Map<string, { label: string; left: number; right: number }>();
    const heads = this.plan.sections.map(() => ({ left: Infinity, right: -Infinity, top: Infinity }));
    for (const { section, label, first, len } of this.plan.rows) {
      const head = heads[section];
      const key = `${section} ${label}`;
      for (let i = first; i < first + len; i++) {
        const row = ends.get(key) ?? { label, left: i, right: i };
        if ((this.x[i] as number) < (this.x[row.left] as number)) row.left = i;
        if ((this.x[i] as number) > (this.x[row.right] as number)) row.right = i;
        ends.set(key, row);
        if (head) [head.left, head.right, head.top] = [Math.min(head.left, this.x[i] as number), Math.max(head.right, this.x[i] as number), Math.min(head.top, this.y[i] as number)];
      }
    }
    for (const { label, left, right } of ends.values()) {
      this.rows.push({ text: label, x: (this.x[left] as number) - this.pitch, y: this.y[left] as number }, { text: label, x: (this.x[right] as number) + this.pitch, y: this.y[right] as number });
    }
    // At the middle of its front row, whose ends are higher where it is curved.
    const fronts = heads.map(() => Infinity);
    for (const { section, first, len } of this.plan.rows) {
      const { left = 0, right = 0 } = heads[section] ?? {};
      for (let i = first; i < first + len; i++) {
        if (Math.abs((this.x[i] as number) - (left + right) / 2) < this.pitch * 3) fronts[section] = Math.min(fronts[section] as number, this.y[i] as number);
      }
    }
    const named = heads.flatMap(({ left, right, top }, i) => {
      const front = fronts[i] as number;
      return top < Infinity ? [{ text: this.plan.sections[i]?.name ?? '', x: (left + right) / 2, y: front < Infinity ? front : top }] : [];
    });
    if (named.length > 1) this.sections.push(...named);
  }

  private around(): [number, number, number, number] {
    let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
    const add = (x: number, y: number, dx: number, dy = dx) => {
      [left, right] = [Math.min(left, x - dx), Math.max(right, x + dx)];
      [top, bottom] = [Math.min(top, y - dy), Math.max(bottom, y + dy)];
    };
    for (let i = 0; i < this.count; i++) add(this.x[i] as number, this.y[i] as number, this.pitch * 1.5);
    for (const shape of [...this.shapes, ...(this.stage ? [this.stage] : []), ...this.areas.map((area) => area.shape)]) for (const [x, y] of shape.points) add(x, y, shape.rx, shape.ry);
    return left < right && top < bottom ? [left, top, right, bottom] : [0, 0, 100, 100];
  }

  /** The seats that are neither far from others nor alone: the rectangle of some of them, for looking at it. */
  middle(seats: Iterable<number>): [number, number] | undefined {
    let [x, y, n] = [0, 0, 0];
    for (const i of seats) [x, y, n] = [x + (this.x[i] ?? 0), y + (this.y[i] ?? 0), n + 1];
    return n ? [x / n, y / n] : undefined;
  }
}
