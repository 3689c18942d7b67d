//! A plan as it lies on the paper: what is where, and what lies at a point. Deliberately not here: drawing it (`ink`).
import { GridIndex } from '$domain/seat-map/grid-index';
import { type Shape, shapeOf } from '$domain/seat-map/house';
import { usualGap } from './check';
import { areaKey, boxOf } from './edit';
import { type Area, boundsOf, type Plan, type Point, type Seat } from './plan';

/** Free room around the plan, in its own unit. */
const ROOM = 60;

/** Colours beyond the five that buyers tell prices apart by, where a plan has given two categories the same. */
const MORE = ['#c2417a', '#6f7d1c', '#7a4a2b', '#4a6fa5', '#8a5fbf'];
/** What a category is painted with: for a style, whose tokens a canvas does not know. */
export function colourOf({ categories }: Plan, at: number): string {
  const own = categories[at]?.color.toLowerCase() ?? '';
  if (at < 5) return `var(--tier-${at})`;
  return !/^#[0-9a-f]{6}$/.test(own) || categories.some(({ color }, i) => i < at && color.toLowerCase() === own) ? (MORE[(at - 5) % MORE.length] as string) : own;
}

export class Paper {
  readonly seats: Seat[] = [];
  readonly areas: { area: Area; shape: Shape | undefined; key: string }[];
  /** Both ends of each row, with its label; and where sections are called by their names. */
  readonly ends: { label: string; first: Seat; last: Seat; seats: number }[] = [];
  readonly heads: { name: string; x: number; y: number }[] = [];
  readonly x: Float32Array;
  readonly y: Float32Array;
  /** Seats by category; those without one last. */
  readonly byCategory: number[][];
  private readonly index: GridIndex;
  readonly colours: string[];
  readonly bounds: [number, number, number, number];
  readonly gap: number;
  readonly seat: number;

  constructor(readonly plan: Plan) {
    const categories = new Map(plan.categories.map(({ name }, i) => [name, i]));
    this.colours = plan.categories.map((_, i) => colourOf(plan, i));
    this.byCategory = [...plan.categories, 0].map(() => []);
    for (const { name, rows } of plan.sections) {
      const labels = new Map<string, { label: string; first: Seat; last: Seat; seats: number }>();
      for (const { label, seats } of rows) {
        const [first, last] = [seats[0], seats[seats.length - 1]];
        if (!first || !last) continue;
        const there = labels.get(label);
        if (there) [there.last, there.seats] = [last, there.seats + seats.length];
        else labels.set(label, { label, first, last, seats: seats.length });
        for (const seat of seats) {
          (this.byCategory[categories.get(seat.category) ?? plan.categories.length] as number[]).push(this.seats.length);
          this.seats.push(seat);
        }
      }
      this.ends.push(...labels.values());
      const own = rows.flatMap((row) => row.seats);
      const [left, , right] = boundsOf(own);
      const x = (left + right) / 2;
      // Above the seats in its middle: the ends of a curved section reach far up.
      const near = own.filter((seat) => Math.abs(seat.x - x) <= Math.max(ROOM, (right - left) / 10));
      const [, top] = boundsOf(near.length ? near : own);
      if (own.length) this.heads.push({ name, x, y: top });
    }
    this.x = Float32Array.from(this.seats, (seat) => seat.x);
    this.y = Float32Array.from(this.seats, (seat) => seat.y);
    this.areas = plan.sections.flatMap(({ areas }) => areas.map((area) => ({ area, key: areaKey(area), shape: shapeOf({ ...area.extra, position: { x: area.x, y: area.y } }) })));
    this.gap = usualGap(plan);
    this.seat = this.gap * 0.78;
    const corners = this.areas.flatMap(({ area }) => [boxOf(area)]).flatMap(([left, top, right, bottom]) => [{ x: left, y: top }, { x: right, y: bottom }]);
    const [left, top, right, bottom] = boundsOf([...this.seats, ...corners, { x: 0, y: 0 }, plan.size]);
    this.bounds = [left - ROOM, top - ROOM, right + ROOM, bottom + ROOM];
    this.index = new GridIndex(this.x, this.y, this.bounds, this.gap * 2);
  }

  /** The seat or the area at a point. */
  hit(x: number, y: number): string | undefined {
    const seat = this.seats[this.index.nearest(x, y, this.gap * 0.6)];
    if (seat) return seat.id;
    return this.areas.findLast((area) => {
      const [left, top, right, bottom] = this.around(area);
      return x >= left && x <= right && y >= top && y <= bottom;
    })?.key;
  }
  /** Left, top, right and bottom of an area; of a text about. */
  around({ area, shape }: { area: Area; shape: Shape | undefined }): [number, number, number, number] {
    const [left, top, right, bottom] = boxOf(area);
    const [wide, high] = shape?.kind === 'text' ? [shape.text.length * shape.size * 0.3, shape.size * 0.7] : [0, 0];
    return [left - wide, top - high, right + wide, bottom + high];
  }
  /** All that is in a rectangle: seats by their middles, areas if they are in it as a whole. */
  within([a, b]: readonly [Point, Point]): string[] {
    const [left, top, right, bottom] = boundsOf([a, b]);
    const near: number[] = [];
    this.index.within(left, top, right, bottom, near);
    const seats = near.map((i) => this.seats[i] as Seat).filter(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom);
    const areas = this.areas.filter(({ area }) => {
      const box = boxOf(area);
      return box[0] >= left && box[1] >= top && box[2] <= right && box[3] <= bottom;
    });
    return [...seats.map(({ id }) => id), ...areas.map(({ key }) => key)];
  }
}
