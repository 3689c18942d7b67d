//! The dates that staff are about to make, as the interface takes them: ticked days, a run, or copies of others on other days.
import type { Schemas } from '$lib/api/client';
import { movedPresales } from '$admin/catalogue/presales/presale-form';
import { withoutDatedPrices } from '$admin/catalogue/prices/sheet';
import { addDays, atClock, minutesBetween, wallOf } from '$admin/kit/time/wall';
import { type Rule, type SlotRule, slotRules, startsOf } from './schedule-rules';

export type Showtime = Schemas['Showtime'];
/** `blocksOf` names, by wall time, the date whose blocked seats a new one gets. It is not sent. */
export type Series = Omit<Schemas['SeriesBody'], 'showtime' | 'extra' | 'rule'> & { showtime: Record<string, unknown>; extra: string[]; blocksOf?: Record<string, string> };

/** How sales of a date go, as fields have it: nothing is what is usual. `opens` is a wall time, the others are numbers. */
export type Selling = { opens: string; ends: string; order: string; buyer: string; basket: string; singles: Schemas['OrphanRule'] };
export const USUAL: Selling = { opens: '', ends: '', order: '', buyer: '', basket: '', singles: 'off' };

/** What the form has. `without` are wall times that staff took out, each after the number of its series. */
export type Form = {
  how: 'days' | 'run' | 'slots' | 'copy';
  days: string[];
  day: string; until: string; rules: Rule[]; slots: SlotRule;
  of: string; shift: string; first: string;
  venue: string; plan: string; capacity: string; lasts: string;
  /** The run's length when `lasts` was taken from it. A kept form follows when that changes. */
  runLength?: string;
  /** Whom the new dates are only for. Until staff choose, it is those of the other dates. */
  holders?: string[];
  selling: Selling; now: boolean; without: string[];
};

const number = (text: string) => (text ? { value: Number(text) } : undefined);

/** The members of a showtime that sales depend on, of those that were filled in. */
export function sellingOf(of: Selling, opens: string | undefined): Record<string, unknown> {
  const [order, buyer, basket] = [of.order, of.buyer, of.basket].map(number);
  return {
    ...(opens ? { on_sale_from: opens } : {}), ...(order ? { max_places_per_order: order.value } : {}), ...(buyer ? { max_places_per_buyer: buyer.value } : {}),
    ...(basket ? { hold_ttl_seconds: Math.round(basket.value * 60) } : {}), ...(of.singles === 'off' ? {} : { orphan_rule: of.singles }),
  };
}

/** The wall times that the form asks for; undefined if there are too many. */
export function wallsOf({ how, days, day, until, rules, slots }: Form): string[] | undefined {
  const daily = rules.map(({ time }) => ({ time, days: [] }));
  if (how === 'days') return days.flatMap((one) => startsOf(one, one, daily) ?? []);
  return startsOf(day, until, how === 'slots' ? slotRules(slots) : rules);
}

/** Ticked days or a run, on a stage and at prices that are settled. */
export function made(form: Form, common: Record<string, unknown>): Series | undefined {
  const extra = wallsOf(form);
  if (!extra?.length) return undefined;
  const more = { ...(Number(form.lasts) ? { duration_minutes: Number(form.lasts) } : {}), ...(Number(form.selling.ends) ? { sales_end_minutes_before: Number(form.selling.ends) } : {}) };
  return { showtime: common, extra, ...more };
}

const COPIED = ['plan', 'zone', 'hold_ttl_seconds', 'max_extensions', 'payment_time_seconds', 'max_places_per_order', 'max_places_per_buyer', 'orphan_rule', 'orphan_rule_until_percent', 'only_for', 'price_tiers', 'fees', 'taxes'] as const;

/** Others so many days later, at their own wall times. Those that have all else in common are made together. What was called off is
    not copied, nor are early prices that end on a date. The opening of sales and the presales move along. */
export function copied(dates: (Showtime & { places?: { blocked: number; sold: number } })[], days: number, state: 'draft' | 'on_sale' = 'draft'): Series[] {
  const groups = new Map<string, Series>();
  for (const of of dates.filter((one) => one.state !== 'cancelled')) {
    const showtime: Record<string, unknown> = { state };
    for (const name of COPIED) if (of[name] !== undefined && of[name] !== null) showtime[name] = of[name];
    showtime.price_tiers = of.price_tiers.map(withoutDatedPrices);
    const zone = of.zone ?? 'UTC';
    if (of.on_sale_from) showtime.on_sale_from = atClock(of.on_sale_from, zone, wallOf(of.on_sale_from, zone).slice(11), days);
    const presales = movedPresales(of, days);
    if (presales.length) showtime.presales = presales;
    const ends = of.on_sale_until ? minutesBetween(of.on_sale_until, of.starts_at) : 0;
    const more = { ...(of.ends_at ? { duration_minutes: minutesBetween(of.starts_at, of.ends_at) } : {}), ...(ends ? { sales_end_minutes_before: ends } : {}) };
    const key = JSON.stringify([showtime, more]);
    const group: Series = groups.get(key) ?? { showtime, extra: [], ...more };
    const [day = '', time = ''] = wallOf(of.starts_at, of.zone ?? 'UTC').split('T');
    const wall = `${addDays(day, days)}T${time}`;
    group.extra.push(wall);
    // Sold seats may have come from a block. Time slots are too many to ask that for each.
    if (of.places?.blocked || (of.places?.sold && !of.timed_entry)) (group.blocksOf ??= {})[wall] = of.id;
    groups.set(key, group);
  }
  return [...groups.values()];
}
