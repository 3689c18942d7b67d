//! The geometry of rows: a row is a line, straight or part of a circle, with gaps between its seats. Seats are read as a line, the
//! line is changed, and the seats are laid out along it again. All angles are degrees; y grows downwards, away from the stage.
import type { Point } from './plan';

/** Its middle, the direction there, how far it bends in all (above 0: its ends come nearer to a stage at the top), and the way from
    seat to seat along it. */
export type Line = Point & { readonly angle: number; readonly bend: number; readonly gaps: readonly number[] };

const RAD = Math.PI / 180;
/** A row that bends less than this is straight: its positions are rounded. */
const STRAIGHT_BELOW = 0.5;
/** A gap is an aisle from so many times the usual one on, as the server has it when it looks for neighbours. */
export const WIDE = 1.6;

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
export const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
export function median(values: readonly number[]): number | undefined {
  return [...values].sort((a, b) => a - b)[values.length >> 1];
}
/** Brings an angle between -180 and 180. */
const turned = (angle: number): number => ((((angle + 180) % 360) + 360) % 360) - 180;

/** The middle of the circle through three points, or none if they are in line. */
function middleOf(a: Point, b: Point, c: Point): Point | undefined {
  const cross = 2 * ((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));
  if (Math.abs(cross) < 1e-9) return undefined;
  const [bb, cc] = [(b.x - a.x) ** 2 + (b.y - a.y) ** 2, (c.x - a.x) ** 2 + (c.y - a.y) ** 2];
  return { x: a.x + ((c.y - a.y) * bb - (b.y - a.y) * cc) / cross, y: a.y + ((b.x - a.x) * cc - (c.x - a.x) * bb) / cross };
}

/** Reads seats, in the order in which they stand, as a line. */
export function readLine(points: readonly Point[]): Line {
  const [first, last] = [points[0], points[points.length - 1]];
  if (!first || !last) return { x: 0, y: 0, angle: 0, bend: 0, gaps: [] };
  const chords = points.slice(1).map((point, i) => distance(point, points[i] as Point));
  const straight = { x: (first.x + last.x) / 2, y: (first.y + last.y) / 2, angle: Math.atan2(last.y - first.y, last.x - first.x) / RAD, bend: 0, gaps: chords };
  const centre = points.length > 2 ? middleOf(first, points[points.length >> 1] as Point, last) : undefined;
  if (!centre) return straight;
  const radius = distance(centre, first);
  const arcs = chords.map((chord) => 2 * Math.asin(Math.min(1, chord / 2 / radius)));
  const bend = sumOf(arcs) / RAD;
  if (bend < STRAIGHT_BELOW) return straight;
  // Whether the angle at the centre grows or shrinks along the row.
  const middle = points[points.length >> 1] as Point;
  const way = Math.sign((middle.x - first.x) * (centre.y - first.y) - (middle.y - first.y) * (centre.x - first.x)) || 1;
  const half = Math.atan2(first.y - centre.y, first.x - centre.x) + (way * bend * RAD) / 2;
  return { x: centre.x + radius * Math.cos(half), y: centre.y + radius * Math.sin(half), angle: turned(half / RAD + way * 90), bend: -way * bend, gaps: arcs.map((arc) => arc * radius) };
}

/** Where the seats of a line stand. */
export function layLine({ x, y, angle, bend, gaps }: Line): Point[] {
  const length = sumOf(gaps);
  const [cos, sin] = [Math.cos(angle * RAD), Math.sin(angle * RAD)];
  const radius = Math.abs(bend) < 0.01 || !length ? 0 : length / (bend * RAD);
  let along = -length / 2;
  return [0, ...gaps].map((gap) => {
    along += gap;
    const [u, v] = radius ? [radius * Math.sin(along / radius), radius * (Math.cos(along / radius) - 1)] : [along, 0];
    return { x: x + u * cos - v * sin, y: y + u * sin + v * cos };
  });
}

/** Bends rows around one middle, as a block's are: the longest would bend by so many degrees if it were in front. */
export function bendAll(rows: readonly (readonly Point[])[], bend: number, focal: Point): Point[][] {
  const lines = rows.map(readLine);
  const front = lines.reduce((a, b) => (distance(b, focal) < distance(a, focal) ? b : a));
  const radius = Math.max(...lines.map(({ gaps }) => sumOf(gaps))) / (bend * RAD);
  const [cos, sin] = [Math.cos(front.angle * RAD), Math.sin(front.angle * RAD)];
  return lines.map((line) => {
    const behind = -(line.x - front.x) * sin + (line.y - front.y) * cos;
    const own = Math.abs(bend) < 0.01 || Math.abs(radius + behind) < 1 ? 0 : sumOf(line.gaps) / (radius + behind) / RAD;
    return layLine({ ...line, bend: own });
  });
}

/** The usual way from seat to seat, and the seats (counted from 1) that an aisle follows. */
export function aislesOf({ gaps }: Line): { gap: number; aisles: number[] } {
  const usual = median(gaps) ?? 0;
  const aisles = gaps.flatMap((gap, i) => (gap > usual * WIDE ? [i + 1] : []));
  return { gap: median(gaps.filter((gap) => gap <= usual * WIDE)) ?? usual, aisles };
}
/** Gaps of so many seats with aisles after some of them. */
export const gapsOf = (seats: number, gap: number, aisles: readonly number[], width: number): number[] => Array.from({ length: Math.max(0, seats - 1) }, (_, i) => gap + (aisles.includes(i + 1) ? width : 0));

/** So far one walks along points in an order. */
const way = (points: readonly Point[], order: readonly number[]): number => order.reduce((sum, i, k) => (k ? sum + distance(points[i] as Point, points[order[k - 1] as number] as Point) : 0), 0);
/** Points by where they are along the line that fits them best. */
function alongLine(points: readonly Point[]): number[] {
  const n = points.length || 1;
  const [mx, my] = [sumOf(points.map((p) => p.x)) / n, sumOf(points.map((p) => p.y)) / n];
  const [xx, yy, xy] = points.reduce(([a, b, c], p) => [a + (p.x - mx) ** 2, b + (p.y - my) ** 2, c + (p.x - mx) * (p.y - my)] as const, [0, 0, 0] as readonly [number, number, number]);
  const angle = Math.atan2(2 * xy, xx - yy) / 2;
  const along = points.map(({ x, y }) => x * Math.cos(angle) + y * Math.sin(angle));
  return points.map((_, i) => i).sort((a, b) => (along[a] as number) - (along[b] as number));
}

/** The order in which seats stand along their row: as listed, unless they are in line and listed otherwise. */
export function inOrder(points: readonly Point[]): number[] {
  const listed = points.map((_, i) => i);
  const [start, end] = [points[0], points[points.length - 1]];
  const length = way(points, listed);
  // No order is shorter than the straight way: most rows need no looking.
  const level = !!start && !!end && length <= distance(start, end) * 1.001;
  const sorted = level ? listed : alongLine(points);
  const better = !level && way(points, sorted) < length * 0.999 ? sorted : listed;
  // From the left, as one sees it facing a stage at the top; a row along a side wall from the front.
  const [first, last] = [points[better[0] ?? 0], points[better[better.length - 1] ?? 0]];
  if (!first || !last) return better;
  const [dx, dy] = [last.x - first.x, last.y - first.y];
  return (Math.abs(dx) > Math.abs(dy) / 8 ? dx < 0 : dy < 0) ? [...better].reverse() : better;
}

export function turn(point: Point, about: Point, degrees: number): Point {
  const [cos, sin] = [Math.cos(degrees * RAD), Math.sin(degrees * RAD)];
  const [dx, dy] = [point.x - about.x, point.y - about.y];
  return { x: about.x + dx * cos - dy * sin, y: about.y + dx * sin + dy * cos };
}
