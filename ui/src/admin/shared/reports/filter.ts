//! Which report is shown. The page's URL has the same parameters as the API, so that e-mails can link to it.
import { month } from './periods';

export const GROUPINGS = ['event', 'showtime', 'day', 'tier', 'ticket_type', 'tax', 'method', 'channel', 'person', 'voucher', 'campaign', 'reason'] as const;
export type Grouping = (typeof GROUPINGS)[number];

/** An empty text leaves the report unrestricted; an empty `time_zone` is the reader's. */
export type Filter = { by: Grouping; basis: 'sold' | 'played'; from: string; until: string; time_zone: string; event: string; showtime: string; index: string };
export const EVERYTHING: Filter = { by: 'event', basis: 'sold', from: '', until: '', time_zone: '', event: '', showtime: '', index: '' };

/** A mistyped day or index is passed on for the server to refuse: ignoring it would show other figures than the link promises. */
export function filterOf(query: string): Filter {
  const params = new URLSearchParams(query);
  const text = (name: keyof Filter) => params.get(name) ?? '';
  return {
    by: GROUPINGS.find((by) => by === text('by')) ?? EVERYTHING.by,
    basis: text('basis') === 'played' ? 'played' : 'sold',
    from: text('from'), until: text('until'), time_zone: text('time_zone'), event: text('event'), showtime: text('showtime'), index: text('index'),
  };
}

/** An address without filters opens this month, because all time can take a minute. Any filter leaves the rest unrestricted. */
export function openedAt(query: string, today: string): Filter {
  const params = new URLSearchParams(query);
  return Object.keys(EVERYTHING).some((name) => params.has(name)) ? filterOf(query) : { ...EVERYTHING, ...month(today) };
}

/** The parameters that differ from the defaults. */
export const paramsOf = (filter: Filter): Record<string, string> =>
  Object.fromEntries(Object.entries(filter).filter(([name, value]) => value !== EVERYTHING[name as keyof Filter]));

export function urlOf(filter: Filter): string {
  const params = new URLSearchParams(paramsOf(filter));
  return `/admin/reports?${params.size ? params : `by=${filter.by}`}`;
}

/** The filter that gives the same figures again, whenever and wherever it is used. */
export const pinned = (filter: Filter, report: { index: number; time_zone: string }): Filter => ({ ...filter, index: String(report.index), time_zone: report.time_zone });

/** Where a row leads: from an event to its dates, from a date to its price tiers, from a day to its events. */
export function drillDown(filter: Filter, key: string): Filter | undefined {
  if (!key) return undefined;
  if (filter.by === 'event') return { ...filter, by: 'showtime', event: key };
  if (filter.by === 'showtime') return { ...filter, by: 'tier', showtime: key };
  return filter.by === 'day' ? { ...filter, by: 'event', from: key, until: key } : undefined;
}

export type FileKind = 'report' | 'journal';
/** Where to download a report or the journal of its period, and what to call the file. */
export function fileOf(kind: FileKind, filter: Filter, format: 'csv' | 'xlsx', language: string): { path: string; name: string } {
  const { from, until, time_zone, index } = filter;
  const params = new URLSearchParams({ ...paramsOf(kind === 'report' ? filter : { ...EVERYTHING, from, until, time_zone, index }), format, language });
  const name = [kind, kind === 'report' && filter.by, from, until, index].filter(Boolean).join('_');
  return { path: `/api/v1/${kind === 'report' ? 'reports' : 'ledger'}?${params}`, name: `${name}.${format}` };
}
