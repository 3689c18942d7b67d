//! What makes a plan readable as a house: tiers that lie above each other are drawn beside each other, and there is a stage in
//! front of the seats. Deliberately not here: drawing.
import type { Shape } from './house';

/** A section of so many times as many seats stays where it is: it is the box beside it that moves. */
const LARGER = 4;
/** In seats: nearer than this two cannot both be seen; then the sections are moved so far apart. */
const [COVERS, APART] = [0.7, 2];
/** The stage, in seats: how far from the front row, how deep, how much it is curved, both at most. Half its width is a share of the
    house's, in a small house more. */
const [GAP, DEPTH, CURVE] = [3.2, 4, 1.4];
const [HALF, HALF_MOST, HALF_LEAST] = [0.17, 0.4, 6];
/** Points of its curved edge. */
const POINTS = 12;

type Places = { x: Float32Array; y: Float32Array };

/** Seen from above, a box may cover the circle below it: it is moved away from the middle until both can be seen. */
export function moveAside({ x, y }: Places, sections: number[][], pitch: number, middle: number): void {
  const room = pitch * APART;
  const boxes = sections.map((seats) => {
    let [top, bottom] = [Infinity, -Infinity];
    for (const i of seats) {
      top = Math.min(top, y[i] as number);
      bottom = Math.max(bottom, y[i] as number);
    }
    return { seats, top, bottom };
  });
  for (const small of boxes) {
    if (!small.seats.length) continue;
    const side = small.seats.reduce((sum, i) => sum + (x[i] as number), 0) / small.seats.length < middle ? -1 : 1;
    for (const large of boxes) {
      if (large.seats.length < small.seats.length * LARGER || large.top > small.bottom + room || large.bottom < small.top - room) continue;
      const near = large.seats.filter((i) => (y[i] as number) > small.top - room && (y[i] as number) < small.bottom + room);
      let [covers, by] = [false, 0];
      for (const i of small.seats) {
        for (const k of near) {
          const dy = Math.abs((y[k] as number) - (y[i] as number));
          if (dy >= room) continue;
          const dx = (x[k] as number) - (x[i] as number);
          covers ||= Math.hypot(dx, dy) < pitch * COVERS;
          by = Math.max(by, dx * side + room);
        }
      }
      if (covers) for (const i of small.seats) x[i] = (x[i] as number) + side * by;
    }
  }
}

/** The stage before the front row; none in a house whose seats are on all sides of it. */
export function stageOf({ x, y }: Places, focal: readonly [number, number], pitch: number): Shape | undefined {
  let [left, right] = [Infinity, -Infinity];
  for (const at of x) {
    left = Math.min(left, at);
    right = Math.max(right, at);
  }
  const wide = Math.max(pitch, right - left);
  const half = Math.max(wide * HALF, Math.min(wide * HALF_MOST, pitch * HALF_LEAST));
  const [depth, curve] = [Math.min(pitch * DEPTH, half * 0.6), Math.min(pitch * CURVE, half * 0.2)];
  let front = Infinity;
  x.forEach((at, i) => {
    if (Math.abs(at - focal[0]) < half + pitch * APART) front = Math.min(front, y[i] as number);
  });
  if (!Number.isFinite(front) || focal[1] > front + pitch) return undefined;
  const bottom = front - pitch * GAP;
  const edge = Array.from({ length: POINTS + 1 }, (_, k): [number, number] => {
    const t = 1 - (2 * k) / POINTS;
    return [focal[0] + half * 0.8 * t, bottom - curve * t * t];
  });
  const top = bottom - curve - depth;
  return { kind: 'polygon', points: [[focal[0] - half, top], [focal[0] + half, top], ...edge], rx: 0, ry: 0, text: '', size: pitch * 1.1 };
}
