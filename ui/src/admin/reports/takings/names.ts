//! What the rows and the period of a report are called in the reader's language.
import { sayIf } from '$lib/i18n/words.svelte';
import { calendarDay, taxRate } from '$admin/kit/money/format';
import { methodName } from '$admin/kit/money/words';
import { dateTime } from '$admin/kit/time/days';
import type { Row } from './figures';
import type { Filter, Grouping } from '$admin/shared/reports/filter';
import { word } from 'texts:admin-reports';

export function rowName(by: Grouping, { key, name, starts_at, zone, figures }: Row): string {
  if (!key && ['event', 'showtime'].includes(by) && (figures.memberships || figures.donations || figures.taxed_gift_vouchers)) return word('reports.without_performance');
  // Donations have no tax rate.
  if (!key && by === 'tax' && figures.donations) return word('reports.column.donations');
  if (!key) return sayIf(`reports.none.${by}`) ?? word('reports.none');
  if (by === 'showtime' && starts_at) return `${dateTime(starts_at, zone ?? 'UTC')} · ${name}`;
  if (by === 'day') return calendarDay(key);
  if (by === 'tax') return taxRate(Number(key));
  if (by === 'method') return methodName(key);
  return (by === 'channel' && sayIf(`reports.channel.${key}`)) || name || key;
}

export function periodName({ from, until }: Filter): string {
  if (from && until) return [...new Set([from, until])].map(calendarDay).join(' – ');
  if (from) return word('reports.since', { day: calendarDay(from) });
  return until ? word('reports.up-to', { day: calendarDay(until) }) : word('reports.period.all');
}
