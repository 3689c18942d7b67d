//! What a thing that is moved catches on: the lines on which other seats stand.
import type { Point, Seat } from './plan';

/** Different values, ascending. */
export const linesOf = (values: readonly number[]): number[] => [...new Set(values.map((value) => Math.round(value * 100) / 100))].sort((a, b) => a - b);

/** The line that is nearest to a value, if it is near enough. */
export function nearest(lines: readonly number[], value: number, within: number): number | undefined {
  let [low, high] = [0, lines.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((lines[middle] as number) < value) low = middle + 1;
    else high = middle;
  }
  const [a, b] = [lines[low - 1], lines[low]];
  const best = a === undefined || (b !== undefined && b - value < value - a) ? b : a;
  return best !== undefined && Math.abs(best - value) <= within ? best : undefined;
}

export type Snap = { readonly dx: number; readonly dy: number; readonly x?: number; readonly y?: number };
/** How far something really goes that is pulled so far: what is held catches on the lines of others. */
export function snap(held: Point, dx: number, dy: number, xs: readonly number[], ys: readonly number[], within: number): Snap {
  const [x, y] = [nearest(xs, held.x + dx, within), nearest(ys, held.y + dy, within)];
  return { dx: x === undefined ? dx : x - held.x, dy: y === undefined ? dy : y - held.y, ...(x === undefined ? {} : { x }), ...(y === undefined ? {} : { y }) };
}
export const linesFor = (seats: readonly Seat[]): [number[], number[]] => [linesOf(seats.map((seat) => seat.x)), linesOf(seats.map((seat) => seat.y))];

/** The next seat in a direction: near, and not far aside. */
export function towards(seats: readonly Seat[], from: Point, dx: number, dy: number): Seat | undefined {
  let [best, least]: [Seat | undefined, number] = [undefined, Infinity];
  for (const seat of seats) {
    const [x, y] = [seat.x - from.x, seat.y - from.y];
    const [along, aside] = [x * dx + y * dy, Math.abs(x * dy - y * dx)];
    const cost = along + aside * 3;
    if (along > 0.01 && aside <= along * 2 && cost < least) [best, least] = [seat, cost];
  }
  return best;
}
