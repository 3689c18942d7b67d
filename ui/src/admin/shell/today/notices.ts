// What Today says about performances that were cancelled, postponed or moved.
import { client, given, type Schemas } from '$lib/api/client';
import { dayShort } from '$lib/i18n/format';
import type { Listed } from '$admin/shared/showtimes/programme';
import { isChoosing } from './needs';
import { changeInWords, outcomesInWords } from '$admin/door/calls/outcomes';
import { t } from 'texts:admin-calls';

export type Notice = { kind: 'ring' | 'choosing'; date: Listed; text: string; more: string[]; does: string };

function noticesOf(date: Listed, { counts, outcomes }: Schemas['CallList'], now: number): Notice[] {
  const zone = date.zone ?? 'UTC';
  const about = changeInWords(date);
  const notices: Notice[] = [];
  if (counts.to_ring) {
    const text = t('calls.left', { n: counts.to_ring });
    notices.push({ kind: 'ring', date, text, more: [about], does: t('calls.open') });
  }
  if (date.choice && isChoosing(date, now) && outcomes.length) {
    const text = t('calls.choosing', { day: dayShort(date.choice.until, zone) });
    const more = [about, outcomesInWords(outcomes)];
    notices.push({ kind: 'choosing', date, text, more, does: t('calls.choosing.open') });
  }
  return notices;
}

/** People to ring come first. The requests take turns, because a whole run may have been cancelled. */
export async function readNotices(dates: Listed[], now: number): Promise<Notice[]> {
  const notices: Notice[] = [];
  for (const date of dates) {
    const params = { path: { showtime: date.id }, query: { counts_only: true } };
    notices.push(...noticesOf(date, await given(client.GET('/api/v1/showtimes/{showtime}/calls', { params })), now));
  }
  return notices.sort((a, b) => Number(b.kind === 'ring') - Number(a.kind === 'ring'));
}
