// What the timer needs to know of a basket, and when a basket's older shows get fresh time.
import type { Skew } from '$lib/api/clock';
import type { Problem } from '$lib/api/problem';

/** `holdTimeMs` is what is left just after an extension. `title` is given where the page may show something else. */
export type TimedHold = {
  id?: string;
  title?: string;
  expiresAt: string;
  holdTimeMs: number;
  canExtend: boolean;
  hasSeats: boolean;
};
export type TimedBasket = {
  /** Only those that are active. */
  readonly timed: TimedHold[];
  readonly clock: Pick<Skew, 'until'>;
  readonly isChanging: boolean;
  load: () => Promise<void>;
  /** Extends the holds that gain by it, and returns a refusal if there was one. */
  extend: () => Promise<Problem | undefined>;
};

/** A hold has few extensions, so one is only spent unasked if it gains this much. */
const GAIN_MIN_MS = 60_000;
const WARNING_MS = 120_000;
/** Holds are read again this long before the warning, because more time depends on who is waiting by then. */
export const READ_AHEAD_MS = 2_000;

export const holdTimeMs = (seconds: number | null | undefined): number => (seconds ?? 300) * 1000;

/** How long before its deadline a hold's buyer is warned, and offered more time. */
export const warningMs = (holdTimeMs: number): number => Math.min(WARNING_MS, (holdTimeMs * 2) / 3);

/** An extension starts the hold time afresh, so one that comes too early is wasted. */
export const gainsTime = (leftMs: number, holdTimeMs: number): boolean =>
  leftMs <= Math.max(warningMs(holdTimeMs), holdTimeMs - GAIN_MIN_MS);

/** Whether a hold should be extended because a show with `newestLeftMs` to go has joined its basket. */
export const isWorthRenewing = (leftMs: number, holdTimeMs: number, newestLeftMs: number): boolean =>
  Math.min(holdTimeMs, newestLeftMs) - leftMs >= GAIN_MIN_MS;
