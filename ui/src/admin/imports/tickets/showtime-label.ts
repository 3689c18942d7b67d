// A performance in the menu of those that a show in the file may be.
import { dayShort, list, time } from '$lib/i18n/format';
import type { Listed } from '$admin/shared/showtimes/programme';
import { t } from 'texts:admin-moving';

export function showtimeLabel({ title, starts_at, earlier_starts, zone, venue_name }: Listed): string {
  const when = (start: string) => `${dayShort(start, zone ?? 'UTC')}, ${time(start, zone ?? 'UTC')}`;
  const name = `${title}, ${when(starts_at)}, ${venue_name}`;
  return earlier_starts?.length ? t('moving.date.moved', { name, when: list(earlier_starts.map(when)) }) : name;
}
