//! How things are laid out: rows along lines, blocks of rows, tables; aligned and evenly spread. Pure.
import { areasOf, areaKey, boxOf, type Chosen, copy, insert, move, type Part, partsOf, place } from './edit';
import { aislesOf, bendAll, distance, gapsOf, inOrder, layLine, type Line, median, readLine, sumOf } from './line';
import { labelsFrom, nextLabel, numbers, type Scheme } from './numbering';
import { type Area, boundsOf, newId, type Plan, type Point, ROW_GAP, type Row, SEAT_GAP, type Seat } from './plan';

const placed = (parts: readonly Part[], at: readonly (readonly Point[])[]): Map<string, Point> => new Map(parts.flatMap(({ seats }, p) => seats.map((seat, i) => [seat.id, at[p]?.[i] ?? seat] as const)));

/** Lays each chosen row out anew. */
export function relay(plan: Plan, chosen: Chosen, change: (line: Line) => Line): Plan {
  const parts = partsOf(plan, chosen).filter(({ seats }) => seats.length > 1);
  return place(plan, placed(parts, parts.map(({ seats }) => layLine(change(readLine(seats))))));
}
/** Bends rows around the stage, several as one block. */
export function bend(plan: Plan, chosen: Chosen, degrees: number): Plan {
  const parts = partsOf(plan, chosen).filter(({ seats }) => seats.length > 1);
  return parts.length ? place(plan, placed(parts, bendAll(parts.map(({ seats }) => seats), degrees, plan.focal))) : plan;
}
/** Aisles run straight through a block, so they are counted in its longest row, which has `most` seats. */
const aislesIn = (seats: number, most: number, aisles: readonly number[]): number[] => aisles.map((aisle) => aisle - Math.floor((most - seats) / 2));
/** The seat of the longest row that a centre aisle follows. */
export const centreOf = (most: number): number => Math.floor(most / 2);

/** Other gaps between the seats of rows, and aisles after some of them. */
export function respace(plan: Plan, chosen: Chosen, { gap, aisles, width }: { gap?: number; aisles?: readonly number[]; width?: number }): Plan {
  const most = Math.max(0, ...partsOf(plan, chosen).map(({ seats }) => seats.length));
  return relay(plan, chosen, (line) => {
    const [now, seats] = [aislesOf(line), line.gaps.length + 1];
    const wide = median(now.aisles.map((at) => (line.gaps[at - 1] as number) - now.gap)) ?? ROW_GAP;
    const gaps = gapsOf(seats, gap ?? now.gap, aisles ? aislesIn(seats, most, aisles) : now.aisles, width ?? wide);
    // Several rows keep their radius, so that they still bend around one middle.
    const isBlock = partsOf(plan, chosen).length > 1 && sumOf(line.gaps) > 0;
    return { ...line, gaps, bend: isBlock ? (line.bend * sumOf(gaps)) / sumOf(line.gaps) : line.bend };
  });
}

/** What is moved as one: the chosen rows and areas, or the seats of a single row. */
function units(plan: Plan, chosen: Chosen): { keys: string[]; box: [number, number, number, number] }[] {
  const parts = partsOf(plan, chosen);
  const areas = areasOf(plan, chosen);
  const only = parts.length === 1 && !areas.length ? parts[0] : undefined;
  const of = (seats: readonly Seat[]) => ({ keys: seats.map((seat) => seat.id), box: boundsOf(seats) });
  return only ? only.seats.map((seat) => of([seat])) : [...parts.map(({ seats }) => of(seats)), ...areas.map((area) => ({ keys: [areaKey(area)], box: boxOf(area) }))];
}
const EDGES = { left: [0, 0], centre: [0, 1], right: [0, 2], top: [1, 0], middle: [1, 1], bottom: [1, 2] } as const;
export type Edge = keyof typeof EDGES;
export const SIDES = Object.keys(EDGES) as Edge[];
const edge = (box: readonly number[], axis: number, at: number): number => ((box[axis] as number) * (2 - at) + (box[axis + 2] as number) * at) / 2;
const shifted = (plan: Plan, keys: readonly string[], axis: number, by: number): Plan => move(plan, new Set(keys), axis ? 0 : by, axis ? by : 0);

export function align(plan: Plan, chosen: Chosen, to: Edge): Plan {
  const all = units(plan, chosen);
  const [axis, at] = EDGES[to];
  const whole = boundsOf(all.flatMap(({ box }) => [{ x: box[0], y: box[1] }, { x: box[2], y: box[3] }]));
  return all.reduce((now, { keys, box }) => shifted(now, keys, axis, edge(whole, axis, at) - edge(box, axis, at)), plan);
}
/** The same way from seat to seat in one row, or from row to row in several. */
export function spread(plan: Plan, chosen: Chosen): Plan {
  const all = units(plan, chosen);
  if (partsOf(plan, chosen).length === 1 && !areasOf(plan, chosen).length) return relay(plan, chosen, (line) => ({ ...line, gaps: line.gaps.map(() => sumOf(line.gaps) / line.gaps.length) }));
  const middles = all.map(({ box }) => ({ x: edge(box, 0, 1), y: edge(box, 1, 1) }));
  const [left, top, right, bottom] = boundsOf(middles);
  const axis = bottom - top >= right - left ? 1 : 0;
  const at = (i: number) => (axis ? (middles[i] as Point).y : (middles[i] as Point).x);
  const order = all.map((_, i) => i).sort((a, b) => at(a) - at(b));
  const step = (at(order[order.length - 1] as number) - at(order[0] as number)) / Math.max(1, order.length - 1);
  return order.reduce((now, i, n) => shifted(now, (all[i] as { keys: string[] }).keys, axis, at(order[0] as number) + n * step - at(i)), plan);
}

export type BlockOf = { readonly rows: number; readonly seats: readonly number[]; readonly gap: number; readonly rowGap: number; readonly aisles: readonly number[]; readonly hasCentreAisle?: boolean; readonly aisleWidth: number; readonly bend: number; readonly scheme: Scheme; readonly first: number; readonly firstRow: string; readonly category: string };
export const BLOCK: BlockOf = { rows: 5, seats: [20], gap: SEAT_GAP, rowGap: ROW_GAP, aisles: [], aisleWidth: ROW_GAP, bend: 0, scheme: 'left', first: 1, firstRow: 'A', category: '' };

/** Rows one behind the other, the middle of the front one at a point. `seats` is one number for all rows, or one for each from the front. */
export function block(of: BlockOf, at: Point): Row[] {
  const count = (row: number) => of.seats[Math.min(row, of.seats.length - 1)] ?? 0;
  const most = Math.max(0, ...Array.from({ length: of.rows }, (_, row) => count(row)));
  const aisles = (row: number) => aislesIn(count(row), most, of.hasCentreAisle ? [...of.aisles, centreOf(most)] : of.aisles);
  const all = Array.from({ length: of.rows }, (_, row) => gapsOf(count(row), of.gap, aisles(row), of.aisleWidth));
  // So wide is the widest row: it bends by what is asked for, and all others around the same middle.
  const widest = Math.max(0, ...all.map(sumOf));
  const radius = of.bend ? widest / ((of.bend * Math.PI) / 180) : 0;
  return labelsFrom(of.firstRow, of.rows).map((label, row) => {
    const gaps = all[row] as number[];
    const behind = row * of.rowGap;
    const points = layLine({ x: at.x, y: at.y + behind, angle: 0, bend: radius ? (sumOf(gaps) / (radius + behind)) * (180 / Math.PI) : 0, gaps });
    const called = numbers(of.scheme, count(row), of.first);
    const beside = (i: number) => aisles(row).some((aisle) => aisle > 0 && aisle < called.length && (aisle === i + 1 || aisle === i));
    return { label, extra: {}, seats: called.map((number, i) => ({ ...(points[i] as Point), id: newId(), number, category: of.category, attributes: beside(i) ? ['aisle'] : [], extra: {} })) };
  });
}

/** A round table with its seats around it: a shape that is only drawn, and a row that is called like the table. */
export function table(seats: number, at: Point, label: string, category: string): { rows: Row[]; areas: Area[] } {
  const radius = Math.max(SEAT_GAP, (seats * SEAT_GAP * 1.15) / (2 * Math.PI));
  const seat = (i: number): Seat => {
    const angle = (i * 2 * Math.PI) / seats - Math.PI / 2;
    return { x: at.x + radius * Math.cos(angle), y: at.y + radius * Math.sin(angle), id: newId(), number: String(i + 1), category, attributes: [], extra: {} };
  };
  const round = { shape: 'circle', circle: { radius: Math.max(6, radius - SEAT_GAP * 0.7) }, text: { text: label, position: { x: 0, y: 0 }, size: 12 } };
  return { rows: [{ label, extra: {}, seats: Array.from({ length: seats }, (_, i) => seat(i)) }], areas: [{ ...at, id: newId(), name: label, capacity: 0, category: '', extra: round }] };
}

/** No row that one sits in front of bends further. */
const HALF_ROUND = 180;

/** Copies rows behind themselves, as far as rows are apart there, one that bends around the same middle. */
export function copyBehind(plan: Plan, chosen: Chosen): [Plan, Set<string>] {
  const parts = partsOf(plan, chosen);
  const lines = parts.map(({ seats }) => readLine(seats));
  const front = lines.length ? lines.reduce((a, b) => (distance(b, plan.focal) < distance(a, plan.focal) ? b : a)) : undefined;
  // Areas, and tables with seats all around, get their copy beside them.
  if (!front || lines.some((line) => Math.abs(line.bend) > HALF_ROUND)) {
    const [left, , right] = boundsOf([...parts.flatMap(({ seats }) => seats), ...areasOf(plan, chosen).flatMap((area) => { const [left, top, right, bottom] = boxOf(area); return [{ x: left, y: top }, { x: right, y: bottom }]; })]);
    return insert(plan, copy(plan, chosen), ({ x, y }) => ({ x: x + right - left + ROW_GAP * 1.5, y }));
  }
  const normal = { x: -Math.sin((front.angle * Math.PI) / 180), y: Math.cos((front.angle * Math.PI) / 180) };
  const off = (point: Point) => (point.x - front.x) * normal.x + (point.y - front.y) * normal.y;
  const depth = Math.max(...lines.map(off));
  const section = plan.sections[(parts[0] as Part).section];
  const others = (section?.rows ?? []).filter((row) => row.seats.length && !row.seats.some((seat) => chosen.has(seat.id))).map((row) => Math.abs(off(readLine(row.seats)))).filter((far) => far > SEAT_GAP / 2);
  const step = lines.length > 1 ? depth / (lines.length - 1) : Math.min(ROW_GAP * 3, others.length ? Math.min(...others) : ROW_GAP);
  const by = depth + (step || ROW_GAP);
  const [copied, now] = insert(plan, copy(plan, chosen), ({ x, y }) => ({ x: x + normal.x * by, y: y + normal.y * by }));
  const only = lines.length === 1 && front.bend && front.gaps.length;
  return [only ? relay(copied, now, (line) => ({ ...line, bend: sumOf(line.gaps) / (sumOf(line.gaps) / front.bend + (by * Math.PI) / 180) })) : copied, now];
}

/** A row gets more seats at its right end, or fewer. */
export function count(plan: Plan, { section, label, seats }: Part, to: number): Plan {
  const last = seats[seats.length - 1] as Seat;
  const before = seats[seats.length - 2];
  if (to <= seats.length) {
    const gone = new Set(seats.slice(Math.max(1, to)).map((seat) => seat.id));
    return { ...plan, sections: plan.sections.map((one, i) => (i === section ? { ...one, rows: one.rows.map((row) => ({ ...row, seats: row.seats.filter((seat) => !gone.has(seat.id)) })).filter((row) => row.seats.length) } : one)) };
  }
  const line = readLine(seats);
  const { gap } = seats.length > 1 ? aislesOf(line) : { gap: SEAT_GAP };
  const more = Array.from({ length: to - seats.length }, () => gap);
  // Laid out with the new ones, then put back so that the first seat stays where it is.
  const points = layLine({ ...line, bend: line.gaps.length ? line.bend * (1 + sumOf(more) / sumOf(line.gaps)) : 0, gaps: [...line.gaps, ...more] });
  const [first, now] = [seats[0] as Seat, points[0] as Point];
  const turned = ((line.bend / 2 - (line.gaps.length ? line.bend * (1 + sumOf(more) / sumOf(line.gaps)) : 0) / 2) * Math.PI) / 180;
  const back = (point: Point): Point => ({ x: first.x + (point.x - now.x) * Math.cos(turned) - (point.y - now.y) * Math.sin(turned), y: first.y + (point.x - now.x) * Math.sin(turned) + (point.y - now.y) * Math.cos(turned) });
  const down = before && Number(last.number) < Number(before.number);
  let number = last.number;
  const added = points.slice(seats.length).map((point): Seat => {
    number = down && Number(number) > 1 ? String(Number(number) - 1) : nextLabel(number);
    return { ...last, ...back(point), id: newId(), number, attributes: [] };
  });
  const holder = plan.sections[section]?.rows.findIndex((row) => row.label === label && row.seats.includes(last));
  return { ...plan, sections: plan.sections.map((one, i) => (i === section ? { ...one, rows: one.rows.map((row, r) => (r === holder ? { ...row, seats: inOrderOf([...row.seats, ...added]) } : row)) } : one)) };
}
const inOrderOf = (seats: readonly Seat[]): Seat[] => inOrder(seats).map((i) => seats[i] as Seat);
