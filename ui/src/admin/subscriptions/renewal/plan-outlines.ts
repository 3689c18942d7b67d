// The outlines of a seating plan as SVG paths. All seats of one kind make one path, which keeps a large hall quick to draw.
import { boxOf, type Point } from '$domain/seat-map/highlights';
import type { House, Shape } from '$domain/seat-map/house';

export const MARKS = {
  k: 'kept',
  n: 'new',
  m: 'moving',
  u: 'undecided',
  p: 'paused',
  e: 'ended',
  '.': 'none',
} as const;
export type Mark = (typeof MARKS)[keyof typeof MARKS];

/** The seats that have each mark. A character that a newer server adds counts as no subscriber's. */
export function seatsByMark(map: string, count: number): Record<Mark, number[]> {
  const seats = Object.fromEntries(Object.values(MARKS).map((mark) => [mark, [] as number[]])) as Record<
    Mark,
    number[]
  >;
  for (let seat = 0; seat < count; seat++) seats[MARKS[map[seat] as keyof typeof MARKS] ?? 'none'].push(seat);
  return seats;
}

const round = (value: number) => Math.round(value * 100) / 100;
/** Scales a figure of relative commands, which is written for a seat of size 10 around its middle. */
const scaled = (figure: string, size: number) =>
  figure.replace(/-?[\d.]+/g, (value) => String(round((Number(value) * size) / 10)));

const SQUARE = 'm-3-5h6q2 0 2 2v6q0 2-2 2h-6q-2 0-2-2v-6q0-2 2-2z';
const ROUND = 'm0-5c2.8 0 5 2.2 5 5s-2.2 5-5 5s-5-2.2-5-5s2.2-5 5-5z';
/** Each mark has an outline and a sign within it, so that the plan can be read without its colours. */
const FIGURES: Record<Mark, [outline: string, sign: string]> = {
  kept: [SQUARE, 'm-2.5 0.2l1.8 1.8l3.2-3.8'],
  new: [SQUARE, 'm-2.5 0h5m-2.5-2.5v5'],
  moving: [ROUND, 'm-2.5 0h5m-2-2l2 2l-2 2'],
  undecided: [SQUARE, ''],
  paused: [SQUARE, 'm-1.3-2.2v4.4m2.6 0v-4.4'],
  ended: [SQUARE, 'm-2-2l4 4m0-4l-4 4'],
  none: [SQUARE, ''],
};

export function pathsOf(mark: Mark, points: Point[], size: number): [outline: string, sign: string] {
  const [outline = '', sign = ''] = FIGURES[mark].map((figure) => {
    const own = scaled(figure.replace(/(\d)-/g, '$1 -'), size);
    return own && points.map(([x, y]) => `M${round(x)} ${round(y)}${own}`).join('');
  });
  return [outline, sign];
}

export const pointsOf = ({ x, y }: Pick<House, 'x' | 'y'>, seats: number[]): Point[] =>
  seats.map((seat) => [x[seat] ?? 0, y[seat] ?? 0]);

/** Where a row's letter stands: before its first seat, in line with a curved row. */
export function rowStart({ x, y, turned, pitch }: House, seat: number): Point {
  const angle = turned[seat] ?? 0;
  return [(x[seat] ?? 0) - Math.cos(angle) * pitch, (y[seat] ?? 0) - Math.sin(angle) * pitch];
}

export function middleOf(points: Point[]): Point {
  const [left, top, right, bottom] = boxOf(points);
  return [(left + right) / 2, (top + bottom) / 2];
}

export function outlineOf({ points, rx, ry, kind }: Shape): string {
  const [[x, y] = [0, 0]] = points;
  if (rx) return `M${x - rx} ${y}a${rx} ${ry} 0 1 0 ${2 * rx} 0a${rx} ${ry} 0 1 0 ${-2 * rx} 0`;
  return kind === 'text' || !points.length ? '' : `M${points.join('L')}z`;
}

/** The arrow bends to its left, so that the two of a direct swap do not cover each other. It stops `gap` short of each end. */
export function arrowOf(from: Point, to: Point, gap: number): string {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const length = Math.hypot(dx, dy);
  if (!length) return '';
  const bend = Math.max(0.2, (gap * 2) / length);
  const through: Point = [from[0] + dx / 2 + dy * bend, from[1] + dy / 2 - dx * bend];
  const near = ([x, y]: Point) => {
    const share = gap / Math.hypot(through[0] - x, through[1] - y);
    return `${round(x + (through[0] - x) * share)} ${round(y + (through[1] - y) * share)}`;
  };
  return `M${near(from)}Q${through.map(round).join(' ')} ${near(to)}`;
}
