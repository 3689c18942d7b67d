// Puts the server's verdict on a sale into words, for the shop and the widget. Times are the cluster's, in ms.
import type { Schemas } from '$lib/api/client';
import { day, dayShort, time } from '$lib/i18n/format';
import { t } from 'texts:base';

export type SaleStatus = Schemas['SaleStatus'];
type Offered = Pick<Schemas['Showtime'], 'zone' | 'tickets' | 'sale' | 'only_for'>;

/** Where a date leads, and which is advertised first, as in `api/src/catalogue/programme/sale.rs`. */
const MEANINGS: Record<SaleStatus, { way: 'seats' | 'later' | 'waitlist' | 'none'; rank: number }> = {
  open: { way: 'seats', rank: 0 },
  few: { way: 'seats', rank: 0 },
  box_office: { way: 'seats', rank: 1 },
  members_only: { way: 'seats', rank: 2 },
  holders_only: { way: 'seats', rank: 2 },
  code_only: { way: 'seats', rank: 2 },
  presale: { way: 'later', rank: 2 },
  not_yet: { way: 'later', rank: 2 },
  paused: { way: 'none', rank: 2 },
  sold_out: { way: 'waitlist', rank: 3 },
  closed: { way: 'none', rank: 4 },
  postponed: { way: 'none', rank: 4 },
  cancelled: { way: 'none', rank: 4 },
  over: { way: 'none', rank: 4 },
};

/** A node that has yet to be upgraded gives no verdict. It still refuses what it cannot sell. */
export function statusAt(sale: Schemas['Sale'] | undefined, now: number): SaleStatus {
  return sale?.later.filter(({ at }) => Date.parse(at) <= now).at(-1)?.status ?? sale?.status ?? 'open';
}

export const wayOf = (status: SaleStatus) => MEANINGS[status].way;
export const wayTo = ({ sale }: Offered, now: number) => wayOf(statusAt(sale, now));
export const isRestricted = (status: SaleStatus): boolean =>
  ['members_only', 'holders_only', 'code_only'].includes(status);
/** Whether sales are open, be there tickets or not. */
export const isSelling = (status: SaleStatus): boolean => ['seats', 'waitlist'].includes(wayOf(status));
/** Whether everybody can book and pay online. */
export const isOpen = ({ sale }: Offered, now: number): boolean => MEANINGS[statusAt(sale, now)].rank === 0;
export const best = (statuses: SaleStatus[]): SaleStatus =>
  statuses.reduce((one, other) => (MEANINGS[other].rank < MEANINGS[one].rank ? other : one));

/** Those that are not over, the soonest first. */
export const upcoming = <T extends Offered & { starts_at: string }>(all: T[], now: number): T[] =>
  all.filter(({ sale }) => statusAt(sale, now) !== 'over').sort((a, b) => a.starts_at.localeCompare(b.starts_at));

/** The earliest date that can be booked, or else the one that comes closest to that. `coming` is sorted by start. */
export function nextDate<T extends Offered>(coming: T[], now: number): T | undefined {
  const rank = (one: T) => MEANINGS[statusAt(one.sale, now)].rank || (one.tickets.price_from ? 0 : 0.5);
  return [...coming].sort((a, b) => rank(a) - rank(b))[0];
}

export function saleText({ sale, tickets, zone, only_for: groups = [] }: Offered, status: SaleStatus): string {
  switch (status) {
    case 'open':
      return t('state.free');
    case 'few':
      return t('state.few', { n: tickets.count ?? 0 });
    case 'box_office':
      return t('state.box_office');
    case 'members_only':
      return t('state.members');
    case 'holders_only': {
      const names = groups.flatMap(({ scheme, name }) => (!scheme && name) || []);
      if (groups.length && groups.every(({ scheme }) => scheme)) return t('state.members');
      return names.length && names.length === groups.length
        ? t('state.holders.of', { names: names.join(' / ') })
        : t('state.holders');
    }
    case 'code_only':
      return t('state.code');
    case 'presale':
    case 'not_yet': {
      const [at, where] = [sale.opens_at ?? '', zone ?? 'UTC'];
      return t('state.soon', { when: `${day(at, where)}, ${time(at, where)}` });
    }
    case 'paused':
      return t('state.paused');
    case 'sold_out':
      return t('state.soldout');
    case 'closed':
    case 'over':
      return t('state.over');
    case 'postponed':
      return t('state.postponed');
    case 'cancelled':
      return t('state.cancelled');
  }
}

/** The words, with the kind of tag that shows them. */
export function saleTag(showtime: Offered, now: number): { word: string; kind: '' | 'ok' | 'warn' } {
  const status = statusAt(showtime.sale, now);
  const isNeutral = wayOf(status) === 'later' || isRestricted(status) || status === 'closed' || status === 'over';
  return { word: saleText(showtime, status), kind: status === 'open' ? 'ok' : isNeutral ? '' : 'warn' };
}

/** Says until when tickets are sold, if that is after the start. */
export function lateSaleText({ sale, starts_at, zone }: Offered & { starts_at: string }): string {
  const [end, where] = [sale?.closes_at, zone ?? 'UTC'];
  if (!end || Date.parse(end) <= Date.parse(starts_at)) return '';
  return t('state.until', { when: `${dayShort(end, where)}, ${time(end, where)}` });
}
