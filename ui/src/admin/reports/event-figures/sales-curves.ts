// Lines up the sales of several events by days before their opening, which are negative after it.
import type { Schemas } from '$lib/api/client';

export type Curve = Schemas['PaceCurve'];
export type Measure = 'share' | 'tickets';

/** How far the chart reaches back from the event's stage, and on beyond it. */
const REACH = 365;
const LEAST = 7;

/** Where an event stands: today, or its last performance once that is over. */
export const stageOf = ({ today, closes }: Curve): number => Math.max(today, closes);

/** The tickets or the percentage of capacity sold by the end of a day; undefined if that day is still to come. */
export function soldBy({ today, points, capacity }: Curve, before: number, measure: Measure): number | undefined {
  if (before < today) return undefined;
  const tickets = points.findLast((point) => point.days_before >= before)?.tickets ?? 0;
  return measure === 'tickets' ? tickets : capacity && (tickets / capacity) * 100;
}

/** Every day from before the first sale to the last stage that any of the events has reached. */
export function daysOf(own: Curve, others: Curve[]): number[] {
  const [curves, stage] = [[own, ...others], stageOf(own)];
  const firstSale = Math.max(...curves.map(({ points }) => points[0]?.days_before ?? stage));
  const from = Math.min(stage + REACH, Math.max(stage + LEAST, firstSale + 1));
  const to = Math.max(stage - REACH, Math.min(...curves.map(stageOf)));
  return Array.from({ length: from - to + 1 }, (_, i) => from - i);
}

/** The event against the average of those that have reached its stage, rounded to whole tickets or percent. */
export function compare(
  own: Curve,
  others: Curve[],
  measure: Measure,
): { mine: number; theirs: number; reached: Curve[] } {
  const stage = stageOf(own);
  const sold = (curve: Curve) => soldBy(curve, stage, measure) ?? 0;
  const reached = others.filter(({ today }) => today <= stage);
  const theirs = reached.reduce((sum, curve) => sum + sold(curve), 0) / (reached.length || 1);
  return { mine: Math.round(sold(own)), theirs: Math.round(theirs), reached };
}
