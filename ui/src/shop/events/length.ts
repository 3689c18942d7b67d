//! How long an event runs.
import type { Schemas } from '$lib/api/client';

const DAY_MINUTES = 24 * 60;

/** Such as "2 hr 30 min"; nothing unless all dates are equally long, and shorter than a day. */
export function runningTime(dates: Pick<Schemas['Showtime'], 'starts_at' | 'ends_at'>[], language: string): string {
  const [minutes, ...others] = new Set(dates.map((date) => Math.round((Date.parse(date.ends_at ?? '') - Date.parse(date.starts_at)) / 60_000)));
  if (!minutes || others.length || minutes >= DAY_MINUTES) return '';
  const parts = Object.entries({ hour: Math.floor(minutes / 60), minute: minutes % 60 }).filter(([, n]) => n);
  return parts.map(([unit, n]) => new Intl.NumberFormat(language, { style: 'unit', unit }).format(n)).join(' ');
}
