// A house that takes only bank transfers cannot be paid online in the last `days` before a date.
import type { Schemas } from '$lib/api/client';
import { t } from 'texts:base';
import { buyable, costsMoney, isSoldOut, stateOf } from './sale';

type Showtime = Schemas['Showtime'];
const DAY_MS = 86_400_000;

export const isTooNear = ({ starts_at }: Showtime, now: number, days: number): boolean =>
  days > 0 && Date.parse(starts_at) < now + days * DAY_MS;

export const isBoxOfficeOnly = (showtime: Showtime, now: number, days: number): boolean =>
  isTooNear(showtime, now, days) && costsMoney(showtime) && buyable(showtime, now) && !isSoldOut(showtime);

export const stateOnline = (showtime: Showtime, now: number, days: number): ReturnType<typeof stateOf> =>
  isBoxOfficeOnly(showtime, now, days) ? { word: t('state.box_office'), kind: 'warn' } : stateOf(showtime, now);
