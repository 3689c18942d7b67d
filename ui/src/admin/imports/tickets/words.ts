//! What the page about moving in from another ticket system says, in a piece of its own.
import { list } from '$lib/i18n/format';
import { word } from 'texts:admin-moving';
import { rangesOf } from './review';
import { KINDS, type Thing } from './steps';

export type { Key as MovingKey } from 'texts:admin-moving';
export { word };

/** Such as "Lines 2–4, 9". */
export const linesText = (lines: number[]): string => word('moving.lines', { n: new Set(lines).size, lines: rangesOf(lines) });

/** Such as "1 venue, 2 events and 14 dates". */
export const counted = (things: Thing[]): string => list(KINDS.flatMap((kind) => {
  const n = things.filter((thing) => thing.kind === kind).length;
  return n ? [word(`moving.count.${kind}`, { n })] : [];
}));
