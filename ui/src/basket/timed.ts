// What the timer needs to know of a basket, and when a basket's older shows get fresh time.
import type { Skew } from '../api/clock';

export type TimedHold = { expiresAt: string; canExtend: boolean; hasSeats: boolean };
export type TimedBasket = {
  /** Only those that are active. */
  readonly timed: TimedHold[];
  readonly clock: Pick<Skew, 'until'>;
  readonly isChanging: boolean;
  load: () => Promise<void>;
  extend: () => Promise<void>;
};

/** A hold has few extensions, so one is only spent unasked if it gains this much. */
const GAIN_MIN_MS = 60_000;

/** Whether a hold should be extended because a show with `newestLeftMs` to go has joined its basket. */
export const isWorthRenewing = (leftMs: number, holdTimeMs: number, newestLeftMs: number): boolean =>
  Math.min(holdTimeMs, newestLeftMs) - leftMs >= GAIN_MIN_MS;
