// What staff can ask of selected performances, and the patch that this means for each.
import type { Schemas } from '$lib/api/client';
import { type Limit, limitPatch, moved, type Patch, startAfter } from '$admin/catalogue/showtimes/patches';
import {
  groupOf,
  isComplete as isRowComplete,
  presalesOf,
  type Row as PresaleRow,
  rowsOf,
  sharedHolders,
} from '$admin/catalogue/presales/presale-form';
import { atClock, daysBetween, later, minutesBetween, momentOf, wallOf } from '$admin/kit/time/wall';
import { type Edit, editOf } from './preview-rows';

type Showtime = Schemas['Showtime'];
export const KINDS = [
  'time',
  'length',
  'capacity',
  'venue',
  'opening',
  'presales',
  'only_for',
  'limits',
  'on_sale',
  'closed',
  'reinstate',
  'postponed',
  'cancelled',
] as const;
export type Kind = (typeof KINDS)[number];

export const MINUTES_MAX = 10_080;

export type Form = {
  kind: Kind;
  day: string;
  clock: string;
  minutes: number | null;
  hasNewDate: boolean;
  opens: 'at' | 'before' | 'now';
  opensAt: string;
  daysBefore: number | null;
  presales: PresaleRow[];
  holders: string[];
  limit: Limit;
  value: string;
  toDraft: boolean;
  reason: string;
  refunds: Schemas['CancellationRefunds'] | 'choice';
};

export function appliesTo(kind: Kind, { state }: Pick<Showtime, 'state'>): boolean {
  // Only the step that says so brings a cancelled or postponed performance back.
  if (kind === 'reinstate') return state === 'cancelled' || state === 'postponed';
  if (state === 'cancelled' || (state === 'postponed' && (kind === 'on_sale' || kind === 'closed'))) return false;
  if (kind === 'closed') return state !== 'draft';
  return kind !== 'on_sale' || state !== 'on_sale';
}

/** The selected performances that this kind of change is for, the earliest first. */
export const concerned = (kind: Kind, selected: Showtime[]): Showtime[] =>
  selected.filter((one) => appliesTo(kind, one)).sort((a, b) => a.starts_at.localeCompare(b.starts_at));

const localStart = (one?: Showtime): string[] => (one ? wallOf(one.starts_at, one.zone ?? 'UTC').split('T') : []);

/** What a limit's field starts with. Empty is the usual value, so an end of sales would be lost unseen. */
export function limitValue(limit: Limit, [first]: Showtime[]): string {
  if (limit === 'ends' && first?.on_sale_until) return String(minutesBetween(first.on_sale_until, first.starts_at));
  return limit === 'singles' ? 'off' : '';
}

export function newForm(kind: Kind, selected: Showtime[]): Form {
  const showtimes = concerned(kind, selected);
  const [day = '', clock = ''] = localStart(showtimes[0]);
  return {
    kind,
    day,
    clock: kind === 'opening' ? '10:00' : clock,
    minutes: showtimes[0]?.ends_at ? minutesBetween(showtimes[0].starts_at, showtimes[0].ends_at) : null,
    hasNewDate: showtimes.every((one) => one.state === 'postponed'),
    opens: 'at',
    opensAt: '',
    daysBefore: 28,
    presales: kind === 'presales' ? rowsOf(showtimes) : [],
    holders: sharedHolders(showtimes),
    limit: 'order',
    value: '',
    toDraft: false,
    reason: '',
    refunds: 'full',
  };
}

/** A date field passes through the years 0002, 0020 and 0202 while somebody types 2027. */
const hasYear = (text: string): boolean => /^[1-9]\d{3}-/.test(text);

function isComplete(form: Form): boolean {
  const { kind, day, clock, minutes, hasNewDate, opens, opensAt, daysBefore, presales } = form;
  if (kind === 'venue') return !!form.value;
  if (kind === 'presales') return presales.every(isRowComplete);
  if (kind === 'time') return !!clock;
  if (kind === 'length') return !!minutes && Number.isInteger(minutes) && minutes > 0 && minutes <= MINUTES_MAX;
  if (kind === 'postponed') return !hasNewDate || (hasYear(day) && !!clock);
  if (kind !== 'opening' || opens === 'now') return true;
  return opens === 'at' ? hasYear(opensAt) : !!clock && /^\d{1,3}$/.test(String(daysBefore));
}

function patchOf(form: Form, one: Showtime, all: Showtime[]): Patch {
  const [zone, reason] = [one.zone ?? 'UTC', form.reason.trim()];
  const given = reason ? { reason } : {};
  const revived = one.was_draft ? 'draft' : 'on_sale';
  const moveTo = (start: string, more: Patch = {}): Patch =>
    Date.parse(start) === Date.parse(one.starts_at) ? {} : { ...moved(one, start), ...given, ...more };
  switch (form.kind) {
    case 'time':
      return moveTo(startAfter(one, 0, form.clock));
    case 'length':
      return { ends_at: later(one.starts_at, form.minutes ?? 0) };
    case 'capacity':
      // The plan for this patch comes from the server, so `CapacityChangeDialog.svelte` builds it.
      return {};
    case 'opening':
      if (form.opens === 'before')
        return { on_sale_from: atClock(one.starts_at, zone, form.clock, -(form.daysBefore ?? 0)) };
      return { on_sale_from: form.opens === 'at' ? momentOf(form.opensAt, zone) : null };
    case 'presales':
      return { presales: presalesOf(form.presales, one) };
    case 'only_for':
      return { only_for: form.holders.map(groupOf) };
    case 'limits':
      return limitPatch(form.limit, form.value, one);
    case 'venue':
      return { plan: form.value };
    case 'on_sale':
      return { state: 'on_sale' };
    case 'reinstate':
      return { state: revived, reason: '' };
    case 'closed':
      if (form.toDraft) return { state: 'draft' };
      return one.state === 'on_sale' ? { state: 'closed' } : {};
    case 'cancelled':
      return { state: 'cancelled', reason };
    case 'postponed': {
      if (!form.hasNewDate) return one.state === 'postponed' ? given : { state: 'postponed', reason };
      const days = daysBetween(localStart(all[0])[0] ?? '', form.day);
      const start = startAfter(one, days, all.length === 1 ? form.clock : undefined);
      return moveTo(start, one.state === 'postponed' ? { state: revived } : {});
    }
  }
}

/** Returns nothing while the form is incomplete. */
export function editsOf(form: Form, selected: Showtime[]): Edit[] | undefined {
  const all = concerned(form.kind, selected);
  // The move is what staff have asked for, so its warnings leave nothing out.
  const include = form.kind === 'venue' || undefined;
  return isComplete(form) ? all.map((one) => ({ ...editOf(one, patchOf(form, one, all)), include })) : undefined;
}
