//! What is wrong with a plan while it is drawn, each with the seats that it is about. The server refuses the first three; the others
//! would be sold wrongly.
import { areaKey } from './edit';
import { distance, median } from './line';
import type { Plan, Seat } from './plan';

export type Problem = { readonly kind: 'label' | 'category' | 'name' | 'overlap' | 'companion'; readonly ids: readonly string[]; readonly label?: string };
/** Seats nearer than this share of the usual way between neighbours lie on each other. */
const NEAR = 0.55;
/** So near to a wheelchair place somebody sits beside it. */
const BESIDE = 1.7;

/** Names that the server takes for one: whatever the case, the spaces and the Unicode form. */
export const nameKey = (name: string): string => name.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase().replaceAll('i\u0307', 'i').replaceAll('ı', 'i');
export const labelOf = (section: string, row: string, number: string): string => `${section} ${row}-${number}`;

/** How far neighbours are from each other, mostly. */
export function usualGap(plan: Plan): number {
  const gaps: number[] = [];
  for (const { rows } of plan.sections) for (const { seats } of rows) for (let i = 1; i < seats.length && gaps.length < 2_000; i++) gaps.push(distance(seats[i - 1] as Seat, seats[i] as Seat));
  return median(gaps) || 20;
}

/** Each seat with those that are at most so far from it, itself not among them. */
function neighbours(seats: readonly Seat[], most: number): (seat: Seat) => Seat[] {
  const cells = new Map<number, Seat[]>();
  // Small whole numbers are found fastest; two cells under one do no harm, since distances are looked at.
  const cell = (x: number, y: number) => (Math.imul(Math.floor(x / most), 73_856_093) ^ Math.imul(Math.floor(y / most), 19_349_663)) >> 2;
  for (const seat of seats) {
    const key = cell(seat.x, seat.y);
    const there = cells.get(key);
    if (there) there.push(seat);
    else cells.set(key, [seat]);
  }
  return (seat) => {
    const found: Seat[] = [];
    for (let dx = -most; dx <= most; dx += most) for (let dy = -most; dy <= most; dy += most) {
      for (const other of cells.get(cell(seat.x + dx, seat.y + dy)) ?? []) if (other !== seat && distance(seat, other) < most) found.push(other);
    }
    return found;
  };
}

export function problemsOf(plan: Plan): Problem[] {
  const categories = new Set(plan.categories.map(({ name }) => name));
  const labels = new Map<string, { label: () => string; ids: string[] }>();
  const [bare, nameless, seats]: [string[], string[], Seat[]] = [[], [], []];
  // Halls have few different numbers.
  const keys = new Map<string, string>();
  const short = (number: string): string => {
    const known = keys.get(number) ?? nameKey(number);
    keys.set(number, known);
    return known;
  };
  const called = (key: string, label: () => string, id: string) => {
    const there = labels.get(key);
    if (there) there.ids.push(id);
    else labels.set(key, { label, ids: [id] });
  };
  for (const section of plan.sections) {
    const name = nameKey(section.name);
    for (const row of section.rows) {
      const before = `${name}\n${nameKey(row.label)}\n`;
      for (const seat of row.seats) {
        seats.push(seat);
        if (short(seat.number)) called(before + short(seat.number), () => labelOf(section.name, row.label, seat.number), seat.id);
        else nameless.push(seat.id);
        if (!categories.has(seat.category)) bare.push(seat.id);
      }
    }
    for (const area of section.areas) {
      if (!area.capacity) continue;
      called(`${name}\n${nameKey(area.name)}`, () => `${section.name} ${area.name}`, areaKey(area));
      if (!categories.has(area.category)) bare.push(areaKey(area));
    }
  }
  const gap = usualGap(plan);
  const touching = neighbours(seats, gap * NEAR);
  const overlap = seats.filter((seat) => touching(seat).length).map((seat) => seat.id);
  const wheelchairs = seats.filter((seat) => seat.attributes.includes('wheelchair'));
  const beside = wheelchairs.length ? neighbours(seats, gap * BESIDE) : undefined;
  const alone = wheelchairs.filter((seat) => !beside?.(seat).some((other) => other.attributes.includes('companion'))).map((seat) => seat.id);
  return [
    ...[...labels.values()].filter(({ ids }) => ids.length > 1).map(({ label, ids }): Problem => ({ kind: 'label', label: label(), ids })),
    ...(bare.length ? [{ kind: 'category', ids: bare } as const] : []),
    ...(nameless.length ? [{ kind: 'name', ids: nameless } as const] : []),
    ...(overlap.length ? [{ kind: 'overlap', ids: overlap } as const] : []),
    ...(alone.length ? [{ kind: 'companion', ids: alone } as const] : []),
  ];
}
/** Whether the server takes a plan with such a problem. */
export const stops = ({ kind }: Problem): boolean => kind === 'label' || kind === 'category' || kind === 'name';
