//! A voucher as a form has it, and as the interface does; what state one is in; which were made together. Pure: the pages show it.
import type { Schemas } from '$lib/api/client';
import { houseZone, startOf } from '$admin/kit/time/days';
import { PLACES_PER_ORDER_MAX, VOUCHER_USES_MAX, VOUCHERS_PER_COMMAND_MAX } from '$admin/kit/limits';
import { amountOf, rateOf, rateText, textOf } from '$admin/kit/money/amounts';
import { addDays, momentOf as wallMoment, wallOf } from '$admin/kit/time/wall';

export type Voucher = Schemas['Voucher'];
export const KINDS = ['share', 'amount', 'fixed', 'none'] as const;
/** An event, at all its dates or at some. */
export type Pick = { event: string; dates?: string[] };
/** What a field has; all that is typed is text. */
export type Draft = {
  many: boolean; code: string; count: string; prefix: string; note: string;
  kind: (typeof KINDS)[number]; value: string; currency: string; per: 'ticket' | 'order';
  picks: Pick[]; tiers: string[]; types: string[]; unlocks: boolean; block: string;
  uses: string; usesEach: string; tickets: string;
  from: string; fromTime: string; until: string; untilTime: string;
};
export const EMPTY: Draft = {
  many: false, code: '', count: '50', prefix: '', note: '', kind: 'share', value: '', currency: 'EUR', per: 'ticket', picks: [], tiers: [], types: [],
  unlocks: false, block: '', uses: '', usesEach: '', tickets: '', from: '', fromTime: '', until: '', untilTime: '',
};

const PREFIX_MAX = 19;

/** A whole number from 1 on. It is null for an empty field, and undefined for anything else. */
function whole(typed: string, max: number): number | null | undefined {
  const text = typed.trim();
  const value = Number(text);
  return !text ? null : /^\d+$/.test(text) && value >= 1 && value <= max ? value : undefined;
}

/** When a day and a time are, at the house; an end without a time is the end of that day. */
export function momentOf(day: string, time: string, end: boolean): string | null {
  return (time ? wallMoment(`${day}T${time}`, houseZone) : startOf(day, end ? 1 : 0)) || null;
}
/** A moment as a day and a time; the end of a day, or the beginning of the first, needs no time. */
export function fieldsOf(moment: string | null | undefined, end: boolean): [string, string] {
  if (!moment) return ['', ''];
  const [day = '', time = ''] = wallOf(moment, houseZone).split('T');
  return time === '00:00' ? [addDays(day, end ? -1 : 0), ''] : [day, time];
}

/** Which fields are wrong: each has a text `vouchers.wrong.…`. */
export type Wrong = Partial<Record<'code' | 'count' | 'prefix' | 'value' | 'uses' | 'usesEach' | 'tickets' | 'until', true>>;

/** What the interface is told; and what is wrong with it. */
export function bodyOf(draft: Draft): { body: Schemas['VoucherBody']; wrong: Wrong } {
  const wrong: Wrong = {};
  const check = <T>(value: T | undefined, name: keyof Wrong): T | undefined => {
    if (value === undefined) wrong[name] = true;
    return value;
  };
  const { kind, currency } = draft;
  let discount: Schemas['Discount'] | null = null;
  if (kind === 'share') {
    const share = rateOf(draft.value);
    discount = { basis_points: check(share || undefined, 'value') ?? null, per: draft.per };
  } else if (kind !== 'none') {
    const amount = amountOf(draft.value, currency);
    const sum = { amount: check(amount === 0 && kind === 'amount' ? undefined : amount, 'value') ?? 0, currency };
    discount = { [kind === 'amount' ? 'amount' : 'fixed_price']: sum, per: draft.per };
  }
  const [from, until] = [momentOf(draft.from, draft.fromTime, false), momentOf(draft.until, draft.untilTime, true)];
  if (from && until && until <= from) wrong.until = true;
  if (draft.many) {
    check(whole(draft.count, VOUCHERS_PER_COMMAND_MAX) || undefined, 'count');
    if (!new RegExp(`^[A-Z0-9_-]{0,${PREFIX_MAX}}$`, 'i').test(draft.prefix.trim())) wrong.prefix = true;
  } else if (draft.code.trim() && !/^[A-Z0-9_-]{3,32}$/i.test(draft.code.trim())) wrong.code = true;
  const body = {
    note: draft.note.trim(), discount,
    events: draft.picks.filter((pick) => !pick.dates).map((pick) => pick.event),
    showtimes: draft.picks.flatMap((pick) => pick.dates ?? []),
    tiers: draft.tiers, ticket_types: draft.types, unlocks_hidden: draft.unlocks, block: draft.block || null,
    max_uses: check(whole(draft.uses, VOUCHER_USES_MAX), 'uses') ?? null,
    max_uses_per_buyer: check(whole(draft.usesEach, VOUCHER_USES_MAX), 'usesEach') ?? null,
    max_tickets: check(whole(draft.tickets, PLACES_PER_ORDER_MAX), 'tickets') ?? null,
    valid_from: from, valid_until: until,
  };
  return { body, wrong };
}

/** A voucher as the form has it. `eventOf` names the event of each of its showtimes. */
export function draftOf(voucher: Voucher, eventOf: Record<string, string>): Draft {
  const { discount } = voucher;
  const sum = discount?.amount ?? discount?.fixed_price;
  const some = new Map<string, string[]>();
  for (const date of voucher.showtimes ?? []) some.set(eventOf[date] ?? '', [...(some.get(eventOf[date] ?? '') ?? []), date]);
  const [from, fromTime] = fieldsOf(voucher.valid_from, false);
  const [until, untilTime] = fieldsOf(voucher.valid_until, true);
  return {
    ...EMPTY, code: voucher.code ?? '', note: voucher.note ?? '',
    kind: !discount ? 'none' : discount.basis_points ? 'share' : discount.amount ? 'amount' : 'fixed',
    value: discount?.basis_points ? rateText(discount.basis_points) : sum ? textOf(sum.amount, sum.currency) : '',
    currency: sum?.currency ?? EMPTY.currency, per: discount?.per ?? 'ticket',
    picks: [...(voucher.events ?? []).map((event) => ({ event })), ...[...some].map(([event, dates]) => ({ event, dates }))],
    tiers: voucher.tiers ?? [], types: voucher.ticket_types ?? [], unlocks: voucher.unlocks_hidden ?? false, block: voucher.block ?? '',
    uses: String(voucher.max_uses ?? ''), usesEach: String(voucher.max_uses_per_buyer ?? ''), tickets: String(voucher.max_tickets ?? ''),
    from, fromTime, until, untilTime,
  };
}

export const STATES = ['open', 'later', 'over', 'used', 'ended'] as const;
/** Whether it can be used now, and if not, why. */
export function stateOf({ ended, uses, valid_from: from, valid_until: until }: Standing, now: number): (typeof STATES)[number] {
  if (ended) return 'ended';
  if (until && Date.parse(until) <= now) return 'over';
  if (uses.left === 0) return 'used';
  return from && Date.parse(from) > now ? 'later' : 'open';
}
type Standing = { ended: boolean; uses: Schemas['VoucherUses']; valid_from?: string | null; valid_until?: string | null };

/** A code or a note that has these words, whatever their case. */
export const fits = ({ code, note }: Voucher, words: string): boolean => `${code} ${note}`.toLocaleLowerCase().includes(words.trim().toLocaleLowerCase());

/** Vouchers that were made together and still do the same, the newest first. */
export function groupsOf(vouchers: Voucher[]): Voucher[][] {
  const groups = new Map<string, Voucher[]>();
  for (const voucher of vouchers) {
    const { id: _id, code: _code, uses: _uses, ended, ...does } = voucher;
    const key = JSON.stringify([ended, does]);
    const group = groups.get(key);
    if (group) group.push(voucher);
    else groups.set(key, [voucher]);
  }
  return [...groups.values()].sort((a, b) => Date.parse(b[0]?.created_at ?? '') - Date.parse(a[0]?.created_at ?? ''));
}

/** What all codes of a group begin with, up to a hyphen. */
export function beginOf(codes: string[]): string {
  const [first = '', ...rest] = codes;
  const begin = rest.reduce((same, code) => {
    let end = 0;
    while (end < same.length && same[end] === code[end]) end += 1;
    return same.slice(0, end);
  }, first);
  return begin.slice(0, begin.lastIndexOf('-') + 1);
}
