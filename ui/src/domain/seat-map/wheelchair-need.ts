// The party's need for a wheelchair space. It holds for every performance that is looked at in this window.
import { store, stored, visit } from '$lib/api/storage';
import type { Line } from './cart';
import { type House, WHEELCHAIR } from './house';

const KEY = 'usher.wheelchair';
/** A window may stay open for days on a shared device, and the need is not the next person's business. */
const KEPT_MS = 2 * 3_600_000;

/** Undefined if nobody has said. */
export function savedNeed(): boolean | undefined {
  const saved = stored<{ isNeeded: boolean; at: number } | undefined>(KEY, undefined, visit);
  if (saved && saved.at > Date.now() - KEPT_MS) return saved.isNeeded;
  visit.set(KEY);
  return undefined;
}

export const saveNeed = (isNeeded: boolean): void => store(KEY, { isNeeded, at: Date.now() }, visit);

export const isSpace = ({ attributes }: { attributes?: string[] }): boolean => !!attributes?.includes('wheelchair');

export const spacesIn = (lines: Line[]): number => lines.filter(({ attributes }) => attributes & WHEELCHAIR).length;

export const hasSpaces = (house: House): boolean => house.attributes.some((is) => is & WHEELCHAIR);

/** The wheelchair spaces that can be had in these price tiers, or in any. */
export function freeSpaces(house: House, tiers: number[] = []): number[] {
  const found: number[] = [];
  house.attributes.forEach((is, seat) => {
    if (is & WHEELCHAIR && house.isFree(seat) && (!tiers.length || tiers.includes(house.tier[seat] ?? -1)))
      found.push(seat);
  });
  return found;
}

/** Why no space can be proposed: the plan has none, all are taken, these prices have none, or the rest do not suit. */
export function shortage(house: House, tiers: number[] = []): 'plan' | 'date' | 'price' | 'party' {
  if (!hasSpaces(house)) return 'plan';
  if (!freeSpaces(house).length) return 'date';
  return freeSpaces(house, tiers).length ? 'party' : 'price';
}
