// The performances of an event that one change or message can cover.
import type { Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { date, time } from '$lib/i18n/format';
import { every } from '$admin/shared/showtimes/programme';

export type Performance = Schemas['Showtime'];

export async function upcoming(event: string, venue?: string | null): Promise<Performance[]> {
  const all = await every({ event, from: new Date(cluster.now()).toISOString(), ...(venue ? { venue } : {}) });
  return all.filter(({ state }) => state !== 'cancelled');
}

export function whenOf({ starts_at, zone }: Performance): string {
  const day = date(starts_at, zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });
  return `${day}, ${time(starts_at, zone ?? 'UTC')}`;
}
