// The performances of an event that one change or message can cover.
import type { Schemas } from '$lib/api/client';
import { date, time } from '$lib/i18n/format';

export type Performance = Schemas['Showtime'];

export function whenOf({ starts_at, zone }: Performance): string {
  const day = date(starts_at, zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });
  return `${day}, ${time(starts_at, zone ?? 'UTC')}`;
}
