// Wishes for other seats: which ones make sense, and what they would cost. The rules are those of the server.
import { money, type Money } from '$lib/i18n/format';
import { inLanguage } from '$lib/components/brand.svelte';
import { type House, NO_TIER, WHEELCHAIR } from '$domain/seat-map/house';
import { isSpace } from '$domain/seat-map/wheelchair-need';
import { labelsLine } from '$shop/subscriptions/subscription-text';
import type { Right, Wish } from './seat-right-api';
import { t } from 'texts:renewal';

export const WISHES_MAX = 5;
type Party = Pick<Right, 'seats' | 'price'>;

/** A wish as it is sent, without what the server adds to it. */
export const bare = ({ places, tier, section }: Wish): Wish =>
  places?.length ? { places: [...places].sort() } : { ...(tier ? { tier } : {}), ...(section ? { section } : {}) };
export const keyOf = (wish: Wish): string => JSON.stringify(bare(wish));

export const seatsAt = (house: House, ids: (string | null | undefined)[]): number[] =>
  ids.map((id) => house.ids.indexOf(id ?? '')).filter((seat) => seat >= 0);
export const ownSeats = (house: House, { seats }: Party): number[] =>
  seatsAt(
    house,
    seats.map(({ place }) => place),
  );
const isSpaceAt = (house: House, seat: number) => !!((house.attributes[seat] ?? 0) & WHEELCHAIR);

/** Seats side by side for the whole party that include this one, or why there are none. */
export function seatsAround(house: House, party: Party, seat: number): number[] | 'own' | 'spaces' | 'apart' {
  const [size, spaces, own] = [party.seats.length, party.seats.filter(isSpace).length, ownSeats(house, party)];
  const [first = seat, length = 1] =
    house.runs.find(([from = 0, count = 0]) => seat >= from && seat < from + count) ?? [];
  const together = Array.from({ length: size }, (_, back) =>
    Array.from({ length: size }, (_, n) => seat - back + n),
  ).filter((seats) => seats.every((one) => one >= first && one < first + length && house.tier[one] !== NO_TIER));
  if (!together.length) return 'apart';
  const suitable = together.find((seats) => seats.filter((one) => isSpaceAt(house, one)).length === spaces);
  if (!suitable) return 'spaces';
  return suitable.every((one) => own.includes(one)) ? 'own' : suitable;
}

/** The bands of a section, or of the whole house, that have seats: by their index, the dearest first. */
function bandsIn(house: House, section: Wish['section']): number[] {
  const sections = house.sections.filter(({ id }) => !section || id === section);
  return [...new Set(sections.flatMap(({ tiers }) => tiers))].sort((a, b) => a - b);
}

/** What can be wished for in a section, or anywhere, apart from what the party has already. */
export function choicesIn(house: House, party: Party, section: string): Wish[] {
  const [own, bands] = [ownSeats(house, party), bandsIn(house, section)];
  const all: Wish[] = bands.map((band) => bare({ tier: house.tiers[band]?.id, section }));
  if (section && bands.length > 1) all.unshift({ section });
  const meets = ({ tier }: Wish, seat: number) =>
    (!tier || house.tiers[house.tier[seat] ?? NO_TIER]?.id === tier) &&
    (!section || house.sections[house.section[seat] ?? 0]?.id === section);
  return all.filter((wish) => !own.length || !own.every((seat) => meets(wish, seat)));
}

/** The least and the most that a wish costs on top of the present seats. */
export function differenceOf(house: House, { seats, price }: Party, wish: Wish): [Money, Money] | undefined {
  // Wheelchair users get the spaces, and everybody keeps their ticket type if the band has it.
  const people = [...seats].sort((a, b) => Number(isSpace(b)) - Number(isSpace(a)));
  const cost = (bands: number[]) =>
    people.reduce((sum, { ticket_type }, n) => {
      const types = house.tiers[bands[n] ?? NO_TIER]?.types ?? [];
      return sum + ((types.find(({ id }) => id && id === ticket_type) ?? types[0])?.total.amount ?? NaN);
    }, 0);
  const exact = seatsAt(house, wish.places ?? []).sort(
    (a, b) => Number(isSpaceAt(house, b)) - Number(isSpaceAt(house, a)) || a - b,
  );
  const costs = wish.places?.length
    ? [cost(exact.map((seat) => house.tier[seat] ?? NO_TIER))]
    : bandsIn(house, wish.section)
        .filter((band) => !wish.tier || house.tiers[band]?.id === wish.tier)
        .map((band) => cost(people.map(() => band)));
  if (!price || !costs.length || costs.some(Number.isNaN)) return undefined;
  const onTop = (amount: number) => ({ ...price, amount: amount - price.amount });
  return [onTop(Math.min(...costs)), onTop(Math.max(...costs))];
}

const signed = (sum: Money): string => (sum.amount > 0 ? '+' : '') + money(sum, true).replace('-', '−');

export function differenceLine(range: [Money, Money] | undefined): string {
  const inWords = ({ amount, currency }: Money) =>
    t(amount > 0 ? 'renew.wish.dearer' : amount < 0 ? 'renew.wish.cheaper' : 'renew.wish.same', {
      sum: money({ amount: Math.abs(amount), currency }, true),
    });
  if (!range) return '';
  const [from, to] = [inWords(range[0]), inWords(range[1])];
  return from === to ? from : t('renew.wish.range', { from: signed(range[0]), to: signed(range[1]) });
}

/** Without the plan, there is only what the server says of a wish. */
export function describeWish(house: House | undefined, party: Party, wish: Wish): { name: string; price: string } {
  const { label = '', difference } = wish;
  if (!house) return { name: label, price: differenceLine(difference ? [difference, difference] : undefined) };
  const seats = labelsLine(seatsAt(house, wish.places ?? []).map((seat) => house.labels[seat] ?? ''));
  const section = house.sections.find(({ id }) => id === wish.section)?.name ?? '';
  const band = inLanguage(house.tiers.find(({ id }) => id === wish.tier)?.name ?? '');
  const within = [...new Set([section, band])].filter(Boolean).join(' · ');
  const name = seats || (section && !band ? t('renew.wish.anywhere.in', { section }) : within);
  return { name: name || label, price: differenceLine(differenceOf(house, party, wish)) };
}
