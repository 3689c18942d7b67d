// A subscription in words.
import type { Schemas } from '$lib/api/client';
import { date, dayAndTime, dayKey, list, money, time } from '$lib/i18n/format';
import { type Key as BaseKey, sayIf, type Values } from '$lib/i18n/words.svelte';
import { inLanguage } from '$lib/components/brand.svelte';
import { inWords } from '$domain/showtimes/rows';
import { headline, includedDates, type Offer } from '$domain/subscriptions/offer';
import { type Key, t } from 'texts:subscriptions';

type Dated = { starts_at: string; zone: string; postponed?: boolean };

/** A text in the words for a pass, `KEY.pass`, if it is about one and has such a form. */
export const textFor = (
  of: { pass?: boolean | null } | null | undefined,
  key: Key | BaseKey,
  values?: Values,
): string => (of?.pass && sayIf(`${key}.pass`, values)) || t(key, values);

export const whenOf = ({ starts_at, zone, postponed }: Dated): string =>
  postponed
    ? t('season.postponed')
    : `${date(starts_at, zone, { weekday: 'short', day: 'numeric', month: 'long' })}, ${time(starts_at, zone)}`;

/** Midnight is given as the last minute of the day before, so that nobody counts on one more day. */
export function deadline(at: string | null | undefined, zone: string): string {
  if (!at) return '';
  const before = new Date(Date.parse(at) - 1).toISOString();
  return dayAndTime(dayKey(before, zone) === dayKey(at, zone) ? at : before, zone);
}

/** "8 dates, 21 Sept 2027 to 25 Apr 2028". */
export function datesLine(dates: Dated[]): string {
  const fixed = dates.filter(({ postponed }) => !postponed);
  const [first, last, n] = [fixed[0], fixed.at(-1), dates.length];
  if (!first || !last) return '';
  const [start, end] = [dayKey(first.starts_at, first.zone), dayKey(last.starts_at, last.zone)];
  const to = date(last.starts_at, last.zone, { day: 'numeric', month: 'short', year: 'numeric' });
  if (start === end) return t('season.dates.day', { n: fixed.length, from: to });
  const year = start.slice(0, 4) === end.slice(0, 4) ? undefined : 'numeric';
  return t('season.dates', {
    n,
    from: date(first.starts_at, first.zone, { day: 'numeric', month: 'short', year }),
    to,
  });
}

export const venuesLine = (dates: { venue_name?: string | null }[]): string =>
  list([...new Set(dates.flatMap(({ venue_name }) => venue_name || []))]);

export function priceLine(offer: Offer): string {
  const range = headline(offer);
  if (!range) return '';
  const [from, to] = [money(range.from, true), money(range.to, true)];
  return from === to ? from : t('season.range', { from, to });
}

export function savingLine(offer: Offer): string {
  const { least = 0, most = 0 } = headline(offer) ?? {};
  return most ? t(least === most ? 'season.less' : 'season.less.most', { percent: most }) : '';
}

/** Empty while the whole season is on offer. */
export function latecomerLine(offer: Offer): string {
  const n = includedDates(offer).length;
  return n && n < offer.dates.length ? t('season.late', { n, all: offer.dates.length }) : '';
}

/** Seats by their rows, and standing places by their number. */
export function labelsLine(labels: string[]): string {
  const count = (label: string) => labels.filter((one) => one === label).length;
  const shared = [...new Set(labels.filter((label) => count(label) > 1))];
  const seats = inWords(labels.filter((label) => count(label) === 1));
  return [...seats, ...shared.map((label) => `${count(label)} × ${label}`)].join('; ');
}

export const placesLine = (places: { label: string }[]): string => labelsLine(places.map(({ label }) => label));

/** Empty where the band has no choice of types. */
export const typeOf = (seat: { ticket_type_name: string; tier_name: string }, house?: Schemas['Brand']): string =>
  seat.ticket_type_name === seat.tier_name ? '' : inLanguage(seat.ticket_type_name, house);
