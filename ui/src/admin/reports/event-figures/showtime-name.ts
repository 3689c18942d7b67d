import { date } from '$lib/i18n/format';

export type Night = { showtime: string; starts_at: string; zone: string };

export const nightName = ({ starts_at, zone }: Night): string =>
  date(starts_at, zone, { weekday: 'short', day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
