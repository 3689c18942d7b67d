// Reads back from selected rows the values that would draw them, so that the fields show what is there.
import type { Part } from './edit';
import { aislesOf, distance, readLine, sumOf } from './line';
import { letterNumber, numbers, type Scheme, SCHEMES } from './numbering';
import type { Point } from './plan';

/** Undefined if the rows follow no single scheme. */
export function numberingOf(parts: readonly Part[]): { scheme: Scheme; first: number } | undefined {
  const first = Math.min(...(parts[0]?.seats ?? []).map(({ number }) => Number(number) || letterNumber(number)));
  if (!Number.isSafeInteger(first)) return undefined;
  const scheme = SCHEMES.find((one) =>
    parts.every(({ seats }) => numbers(one, seats.length, first).every((number, at) => number === seats[at]?.number)),
  );
  return scheme && { scheme, first };
}

type Layout = { most: number; aisles: number[]; curve: number; gap?: number; aisleWidth?: number };

/** Aisles are those of the longest row. The gap is left out if the rows differ in it. */
export function layoutOf(parts: readonly Part[], focal: Point): Layout | undefined {
  const lines = parts.map(({ seats }) => readLine(seats)).filter(({ gaps }) => sumOf(gaps) > 0);
  if (!lines.length) return undefined;
  const longest = lines.reduce((a, b) => (b.gaps.length > a.gaps.length ? b : a));
  const front = lines.reduce((a, b) => (distance(b, focal) < distance(a, focal) ? b : a));
  const { gap, aisles } = aislesOf(longest);
  return {
    most: longest.gaps.length + 1,
    aisles,
    curve: (front.bend * Math.max(...lines.map(({ gaps }) => sumOf(gaps)))) / sumOf(front.gaps),
    gap: lines.every((line) => Math.abs(aislesOf(line).gap - gap) < 0.1) ? gap : undefined,
    aisleWidth: aisles[0] && (longest.gaps[aisles[0] - 1] ?? gap) - gap,
  };
}
