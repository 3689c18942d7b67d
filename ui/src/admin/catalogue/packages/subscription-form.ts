// The form of a subscription or a pass: its state, validation and request bodies.
import type { Schemas } from '$lib/api/client';
import { listed } from '$domain/seat-map/tiers';
import { commonest } from '$admin/catalogue/showtimes/commonest';
import { PACKAGE_SHOWTIMES_MAX } from '$admin/kit/limits';
import { amountOf, textOf } from '$admin/kit/money/amounts';
import {
  isComplete,
  presalesOf,
  type Row as PresaleRow,
  rowsOf as presaleRowsOf,
} from '$admin/catalogue/presales/presale-form';
import { momentOf, wallOf } from '$admin/kit/time/wall';
import type { Subscription } from '$admin/shared/subscriptions/subscription';

export const DATES_MIN = 2;

export type Form = {
  name: string;
  description: string;
  showtimes: string[];
  /** As typed, by the key of the row. An empty one is not sold. */
  prices: Record<string, string>;
  ownTypes: { id: string; name: string }[];
  weights: Record<string, number | null> | undefined;
  /** Wall-clock times, or empty. */
  from: string;
  until: string;
  presales: PresaleRow[];
  exchanges: Schemas['ExchangeRule'] | null;
  resale: boolean;
  continuing: boolean;
};
type Band = Schemas['PriceTier'];
/** One band and ticket type that can have a price. */
export type Row = { key: string; band: Band; type: string | undefined; name: string; isOwn: boolean };
export type Gap =
  'name' | 'few' | 'many' | 'prices' | 'amount' | 'type' | 'weights' | 'period' | 'presales' | 'exchanges';

export const keyOf = (tier: string, type: string | null | undefined): string => JSON.stringify([tier, type ?? '']);

export function formOf(saved: Subscription | undefined, zone: string): Form {
  const prices = saved?.prices ?? [];
  const own = prices.flatMap(({ ticket_type, name }) => (ticket_type && name ? [[ticket_type, name] as const] : []));
  return {
    name: saved?.name ?? '',
    description: saved?.description ?? '',
    showtimes: saved?.showtimes ?? [],
    prices: Object.fromEntries(
      prices.map(({ tier, ticket_type, price }) => [keyOf(tier, ticket_type), textOf(price.amount, price.currency)]),
    ),
    ownTypes: [...new Map(own)].map(([id, name]) => ({ id, name })),
    weights: saved?.weights ?? undefined,
    from: wallOf(saved?.on_sale_from ?? '', zone),
    until: wallOf(saved?.on_sale_until ?? '', zone),
    presales: presaleRowsOf([{ presales: saved?.presales, zone }]),
    exchanges: saved?.exchanges ?? null,
    resale: saved?.resale ?? true,
    continuing: saved?.continuing ?? false,
  };
}

/** "Thursdays 2026/27" becomes "Thursdays 2027/28". */
export const nextName = (name: string): string =>
  name.replace(/\b20\d\d(\s?[/–-]\s?(20)?\d\d)?\b|\b\d\d\/\d\d\b/, (season) =>
    season.replace(/\d+/g, (year) => String(Number(year) + 1).padStart(year.length, '0')),
  );

/** Next season has other performances and dates. Its prices follow once their bands are known, in `carriedPrices`. */
export const formAfter = (last: Subscription): Form => ({
  ...formOf(last, 'UTC'),
  name: nextName(last.name),
  showtimes: [],
  prices: {},
  weights: undefined,
  from: '',
  until: '',
  presales: [],
});

/** Last season's prices for these rows. New events have their own ids, so bands and types also match by name. */
export function carriedPrices(rows: Row[], last: Subscription['prices']): Form['prices'] {
  const carried = rows.flatMap(({ key, band, type, name }) => {
    const named = last.filter(({ tier_name }) => tier_name === band.name);
    const ofBand = named.length ? named : last.filter(({ tier }) => tier === band.id);
    const { price } =
      ofBand.find((one) => (one.ticket_type_id || one.ticket_type || '') === (type ?? '')) ??
      ofBand.find((one) => one.ticket_type_name === name) ??
      {};
    return price ? [[key, textOf(price.amount, price.currency)]] : [];
  });
  return Object.fromEntries(carried);
}

/** Different events have their own ids for a band. This matches them as the server does. */
const matching = (tiers: Band[], band: Band): Schemas['PriceTier'] | undefined =>
  tiers.find(({ id }) => id === band.id) ??
  tiers.find(({ name }) => name === band.name) ??
  tiers.find(({ categories }) => categories.some((one) => band.categories.includes(one))) ??
  (tiers.length === 1 ? tiers[0] : undefined);

/** The bands of the hall that most performances are in. Saved prices keep their ids, and stay if their band has gone. */
function bandsOf(dates: Schemas['Showtime'][], saved: Subscription['prices']): Band[] {
  const plan = commonest(dates.map((date) => date.plan));
  const own = dates.find((date) => date.plan === plan)?.price_tiers.filter(({ categories }) => categories.length) ?? [];
  const known = dates.flatMap(({ price_tiers }) => price_tiers);
  const kept = [...new Map(saved.map(({ tier, tier_name }) => [tier, tier_name]))].map(
    ([id, name]) => known.find((band) => band.id === id) ?? { id, name, categories: [] },
  );
  const bands = own.map((band) => kept.find((one) => matching(own, one) === band) ?? band);
  return [...new Set([...bands, ...kept])];
}

export function rowsOf(
  dates: Schemas['Showtime'][],
  ownTypes: Form['ownTypes'],
  saved: Subscription['prices'] = [],
): Row[] {
  return bandsOf(dates, saved).flatMap((band) => {
    const kept = saved.filter(({ tier, name }) => tier === band.id && !name);
    const offered = dates
      .flatMap(({ price_tiers }) => matching(price_tiers, band)?.ticket_types ?? [])
      .filter(({ hidden }) => !hidden);
    // Where performances name a type differently, the first one's name counts.
    const names = new Map(offered.map(({ id }) => [id, offered.find((type) => type.id === id)?.name ?? '']));
    for (const { ticket_type, ticket_type_name } of kept) if (ticket_type) names.set(ticket_type, ticket_type_name);
    // A price that was saved without a type stands for the band's default one, which must not get a second row.
    const usual = kept.find(({ ticket_type }) => !ticket_type);
    names.delete(usual?.ticket_type_id ?? '');
    const types = [
      ...(usual || !band.ticket_types?.length
        ? [{ id: undefined, name: usual?.ticket_type_name ?? '', isOwn: false }]
        : []),
      ...[...names].map(([id, name]) => ({ id, name, isOwn: false })),
      ...ownTypes.filter(({ id }) => !names.has(id)).map((type) => ({ ...type, isOwn: true })),
    ];
    return types.map(({ id, name, isOwn }) => ({ key: keyOf(band.id, id), band, type: id, name, isOwn }));
  });
}

/** What a row costs as single tickets, as a guide before it has a price. Nothing if a performance lacks its band. */
export function singleSum(dates: Schemas['Showtime'][], { band, type }: Row): number | undefined {
  const amounts = dates.map((date) => {
    const { types = [] } = listed(date).find(({ id }) => id === matching(date.price_tiers, band)?.id) ?? {};
    return (types.find(({ id }) => id === type) ?? types[0])?.further.amount ?? NaN;
  });
  const sum = amounts.reduce((total, amount) => total + amount, 0);
  return dates.length && !Number.isNaN(sum) ? sum : undefined;
}

const priced = (form: Form, rows: Row[]) => rows.filter(({ key }) => form.prices[key]?.trim());
const isWeight = (weight: number | null | undefined) => Number.isInteger(weight) && Number(weight) >= 0;

export function gapsOf(form: Form, rows: Row[], currency: string, zone = 'UTC', saved?: Subscription): Gap[] {
  const { showtimes, weights } = form;
  const sold = priced(form, rows);
  const old = presaleRowsOf([{ presales: saved?.presales, zone }]);
  const isLate = (row: PresaleRow) =>
    row.from >= form.from && !old.some(({ who, from }) => who === row.who && from === row.from);
  const checks: [Gap, unknown][] = [
    ['name', !form.name.trim()],
    ['few', showtimes.length < DATES_MIN],
    ['many', showtimes.length > PACKAGE_SHOWTIMES_MAX],
    ['prices', !sold.length],
    ['amount', sold.some(({ key }) => amountOf(form.prices[key] ?? '', currency) === undefined)],
    ['type', sold.some(({ isOwn, name }) => isOwn && !name.trim())],
    ['weights', weights && !(showtimes.every((id) => isWeight(weights[id])) && showtimes.some((id) => weights[id]))],
    ['period', form.from && form.until && form.from >= form.until],
    ['presales', !form.presales.every(isComplete) || form.presales.some(isLate)],
  ];
  return checks.filter(([, fails]) => fails).map(([gap]) => gap);
}

export function bodyOf(form: Form, rows: Row[], currency: string, zone: string, saved?: Subscription) {
  const { showtimes, weights } = form;
  return {
    name: form.name.trim(),
    description: form.description.trim(),
    showtimes,
    prices: priced(form, rows).map(({ key, band, type, name, isOwn }) => ({
      tier: band.id,
      ...(type && { ticket_type: type }),
      ...(isOwn && { name: name.trim() }),
      price: { amount: amountOf(form.prices[key] ?? '', currency) ?? 0, currency },
    })),
    weights: weights && Object.fromEntries(showtimes.map((id) => [id, weights[id] ?? 0])),
    on_sale_from: momentOf(form.from, zone) || null,
    on_sale_until: momentOf(form.until, zone) || null,
    presales: presalesOf(form.presales, { presales: saved?.presales, zone }),
    exchanges: form.exchanges,
    resale: form.resale,
    continuing: form.continuing,
  };
}
export type Body = ReturnType<typeof bodyOf>;

/** Only what was changed, so that a colleague's changes to other fields stay. */
export function patchOf(
  before: Body,
  after: Body,
): Partial<Omit<Body, 'weights'>> & { weights?: Form['weights'] | null } {
  const changed = Object.entries(after).filter(
    ([field, value]) => JSON.stringify(value) !== JSON.stringify(before[field as keyof Body]),
  );
  const patch: ReturnType<typeof patchOf> = Object.fromEntries(changed.map(([field, value]) => [field, value ?? null]));
  // A merge patch keeps the weight of a performance that was taken out, unless it is named with null.
  const removed = Object.fromEntries(Object.keys(before.weights ?? {}).map((id) => [id, null]));
  return patch.weights ? { ...patch, weights: { ...removed, ...patch.weights } } : patch;
}
