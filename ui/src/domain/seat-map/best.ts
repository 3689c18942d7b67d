//! The best seats that are left, for the page to propose before anything is held: side by side and nearest the stage, else in as
//! few parts as can be. The server chooses by the same rules (`booking/src/best_available`) and has the last word.
import { COMPANION, HELD, type House, RESTRICTED, WHEELCHAIR } from './house';

export type Wanted = { quantity: number; /** So many of them for wheelchairs. */ chairs: number; /** Prices that will do; all if empty. */ tiers: ReadonlySet<number> };
type Window = { first: number; far: number; isRowEnd: boolean };

/** As good as equal: farther from the stage by such a share of the house. Those who ask at the same moment are spread over so many. */
const [EQUAL, CHOICES] = [0.03, 16];

/** Seats of the house; none if it has not so many. `spread`, from 0 to 1, chooses among equals: by chance only while others are
    buying, who would otherwise all be offered the same seats. */
export function bestSeats(house: House, { quantity, chairs, tiers }: Wanted, spread = house.states.includes(HELD) ? Math.random() : 0): number[] {
  const [left, top, right, bottom] = house.bounds;
  const slack = Math.hypot(right - left, bottom - top) * EQUAL;
  const taken = new Set<number>();
  /** The seat beside a wheelchair space may be in another tier. */
  const isCompanion = (i: number) => chairs > 0 && ((house.attributes[i] as number) & COMPANION) !== 0;
  const isGood = (i: number) => house.isFree(i) && !taken.has(i) && (tiers.size === 0 || tiers.has(house.tier[i] as number) || isCompanion(i));
  const kept = chairs ? 0 : WHEELCHAIR | COMPANION;

  /** All places for so many side by side, without those that leave a single seat over if there are others. */
  function windows(size: number, wheelchairs: number, [x, y]: readonly [number, number], avoided: number): Window[] {
    const [good, lonely]: [Window[], Window[]] = [[], []];
    for (const [start = 0, length = 0] of house.runs) {
      const end = start + length;
      const free = (i: number) => i >= start && i < end && house.isFree(i) && !taken.has(i);
      /** Since where all are good; distances and wheelchair places of the last `size` of them. */
      let [since, far, found] = [start, 0, 0];
      const far2 = (i: number) => ((house.x[i] as number) - x) ** 2 + ((house.y[i] as number) - y) ** 2;
      const chair = (i: number) => (house.attributes[i] as number) & WHEELCHAIR;
      for (let i = start; i < end; i++) {
        if (!isGood(i) || (house.attributes[i] as number) & avoided) {
          [since, far, found] = [i + 1, 0, 0];
          continue;
        }
        far += far2(i);
        found += chair(i);
        const first = i - size + 1;
        if (first < since) continue;
        const single = (free(first - 1) && !free(first - 2)) || (free(i + 1) && !free(i + 2));
        if (found === wheelchairs) (single ? lonely : good).push({ first, far: far / size, isRowEnd: first === start || i === end - 1 });
        far -= far2(first);
        found -= chair(first);
      }
    }
    return good.length ? good : lonely;
  }

  for (let parts = 1; parts <= quantity; parts++) {
    taken.clear();
    let at = house.focal;
    for (let part = 0; part < parts; part++) {
      const size = Math.floor(quantity / parts) + (part < quantity % parts ? 1 : 0);
      const clear = windows(size, part ? 0 : chairs, at, kept | RESTRICTED);
      const all = clear.length ? clear : windows(size, part ? 0 : chairs, at, kept);
      const nearest = all.reduce<Window | undefined>((least, one) => (least && least.far <= one.far ? least : one), undefined);
      if (!nearest) break;
      const most = part ? nearest.far : (Math.sqrt(nearest.far) + slack) ** 2;
      // Neither another price nor the end of a row is equal.
      const equal = all.filter((one) => one.far <= most && (one === nearest || !one.isRowEnd) && house.tier[one.first] === house.tier[nearest.first]).sort((a, b) => a.far - b.far).slice(0, CHOICES);
      const chosen = equal[Math.floor(spread * equal.length)] ?? nearest;
      for (let i = chosen.first; i < chosen.first + size; i++) taken.add(i);
      // The others sit near the first.
      if (!part) at = [house.x[chosen.first + (size >> 1)] as number, house.y[chosen.first + (size >> 1)] as number];
    }
    if (taken.size === quantity) return [...taken].sort((a, b) => a - b);
  }
  return [];
}

/** Whether seats are side by side. */
export const areTogether = (house: House, seats: number[]): boolean =>
  house.runs.some(([first = 0, length = 0]) => seats.every((seat, k) => seat === (seats[0] as number) + k && seat >= first && seat < first + length));
