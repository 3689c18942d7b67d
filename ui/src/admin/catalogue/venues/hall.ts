//! The plan of a simple hall as the server would make it of the same numbers (`plans/generate.rs`), so that it is drawn while somebody
//! types. The server makes the plan that is stored.
import type { Schemas } from '$lib/api/client';
import { PLAN_PLACES_MAX } from '$admin/kit/limits';
import { AREA, Making, ROW_GAP, SEAT_GAP } from './making';
import type { Plan } from '$admin/shared/plans/plan';

type Block = Schemas['GeneratedRows'];
const MARGIN = 60;
const AISLE = 30;
/** I and O are taken for figures. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** The n-th label of rows, from 1. */
export function rowLabel(labels: Block['row_labels'], n: number): string {
  if (labels === 'numbers') return String(n);
  let label = '';
  for (let left = n; left > 0; left = Math.floor((left - 1) / LETTERS.length)) label = (LETTERS[(left - 1) % LETTERS.length] as string) + label;
  return label;
}

/** The number of the seat at a place from the left (from 0) in a row of so many, from 1. */
function seatNumber(numbering: Block['numbering'], at: number, of: number): number {
  const left = Math.ceil(of / 2);
  if (numbering === 'right_to_left') return of - at;
  if (numbering === 'odd_even') return at < left ? 2 * at + 1 : 2 * (of - at);
  if (numbering === 'centre_out') return at < left ? 2 * (left - at) - 1 : 2 * (at - left + 1);
  return at + 1;
}

/** Adds a block with the middle of its front row at `x`, `y`; answers how far it reaches down. */
function add(making: Making, block: Block, x: number, y: number): number {
  const { aisles = [], seat_gap: gap = SEAT_GAP, row_gap: rowGap = ROW_GAP, aisle_width: aisle = AISLE, categories } = block;
  const seats = Array.from({ length: block.rows }, (_, r) => (Array.isArray(block.seats) ? (block.seats[r] ?? 0) : block.seats));
  const labels = seats.map((_, r) => rowLabel(block.row_labels, (block.first_row ?? 1) + r));
  const width = (n: number) => (n - 1) * gap + aisles.filter((after) => after < n).length * aisle;
  const bend = ((block.curve_degrees ?? 0) * Math.PI) / 180;
  const front = bend > 0 ? Math.max(Math.max(...seats.map(width)) / bend, gap) : 0;
  const section = making.section(block.name);
  const at = (label: string | null | undefined, none: number) => (label ? labels.indexOf(label) : none);
  const special = new Map((block.special ?? []).flatMap(({ row, seats: of, attributes }) => of.map((number) => [`${row} ${number}`, attributes] as const)));
  let lowest = y;
  seats.forEach((n, r) => {
    const range = categories.find(({ from, to }) => r >= at(from, 0) && r <= at(to, labels.length - 1));
    const category = making.category(range?.category ?? '', range?.color);
    making.row(section, labels[r] as string);
    let along = -width(n) / 2;
    for (let s = 0; s < n; s++) {
      const radius = front + r * rowGap;
      const [dx, dy] = front ? [radius * Math.sin(along / radius), radius * Math.cos(along / radius) - front] : [along, r * rowGap];
      const number = String(seatNumber(block.numbering, s, n) + (block.first_number ?? 1) - 1);
      making.seat(number, category, x + dx, y + dy, special.get(`${labels[r]} ${number}`));
      lowest = Math.max(lowest, y + dy);
      along += gap;
      if (s + 1 < n && aisles.includes(s + 1)) {
        along += aisle;
        making.row(section, labels[r] as string);
      }
    }
  });
  return lowest;
}

/** The hall, where the server would put it; nothing if it has more seats than a plan may have. */
export function hallOf({ sections = [], areas = [] }: Schemas['GeneratedPlan']): Plan | undefined {
  const count = sections.reduce((all, { rows, seats }) => all + (Array.isArray(seats) ? seats.reduce((a, b) => a + b, 0) : rows * seats), 0);
  if (!(count <= PLAN_PLACES_MAX)) return undefined;
  const making = new Making();
  let below = 0;
  for (const block of sections) below = Math.max(below, add(making, block, block.position?.x ?? 0, block.position?.y ?? below) + MARGIN);
  for (const { name, capacity, category, color } of areas) {
    making.rectangle(name, capacity, making.category(category || name, color), -AREA[0] / 2, below);
    below += AREA[1] + MARGIN;
  }
  const { plan } = making;
  const corners = [...plan.places, ...plan.areas.map(({ shape }) => (shape as unknown as { position: { x: number; y: number } }).position)];
  const [left, top] = corners.reduce(([l, t], p) => [Math.min(l, p.x), Math.min(t, p.y)] as const, [Infinity, Infinity] as const);
  for (const p of corners) [p.x, p.y] = [p.x + MARGIN - left, p.y + MARGIN - top];
  const right = Math.max(0, ...plan.areas.map(({ shape }) => (shape as unknown as { position: { x: number } }).position.x + AREA[0]), plan.places.reduce((most, p) => Math.max(most, p.x), 0));
  plan.focal_point = { x: (right + MARGIN) / 2, y: 0 };
  return plan;
}
