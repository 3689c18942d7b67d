//! The selection in words: the two lines of the bar.
import { ticketsTotal } from '$domain/basket/tickets';
import { money } from '$lib/i18n/format';
import { inLanguage } from '$lib/components/brand.svelte';
import { total } from '$domain/seat-map/cart';
import { freeSpaces } from '$domain/seat-map/wheelchair-need';
import { typeIn } from '$domain/seat-map/party';
import type { Tier } from '$domain/seat-map/tiers';
import { inWords } from '$domain/showtimes/rows';
import type { Selection } from './selection.svelte';
import { t } from 'texts:seats';

/** The chosen places, or else who is coming. */
export function placesLine({ lines, types, party, size }: Selection): string {
  const times = (n: number, name: string) => `${n} × ${inLanguage(name)}`;
  if (!lines.length) {
    const coming = types.filter(({ name }) => name && party[name]).map(({ name }) => times(party[name] ?? 0, name));
    return coming.join(', ') || t('places.n', { n: size });
  }
  const areas = new Map<string, number>();
  for (const { area, label, quantity } of lines)
    if (area !== undefined) areas.set(label, quantity + (areas.get(label) ?? 0));
  const seats = lines.filter(({ area }) => area === undefined).sort((a, b) => (a.seat ?? 0) - (b.seat ?? 0));
  return [...inWords(seats.map(({ label }) => label)), ...[...areas].map(([name, n]) => times(n, name))].join('; ');
}

/** The total, or what is still to do. */
export function totalLine(selection: Selection): string {
  const { charged, missing, size, filter, house, people, hold, isInBasket } = selection;
  const sum = hold && isInBasket ? ticketsTotal(hold) : total(charged);
  if (sum) return missing ? t('pick.more', { n: missing }) : money(sum);
  const tier = typeof filter === 'number' && house.tiers[filter];
  const hasSpace = typeof filter === 'number' && freeSpaces(house, [filter]).length > 0;
  const paidBy = (of: Tier, name: string) =>
    typeIn(of, name)?.companion && !hasSpace ? of.types[0] : typeIn(of, name);
  const tickets = tier
    ? people.flatMap((name) => paidBy(tier, name) ?? []).map((type) => ({ tier, type, quantity: 1 }))
    : [];
  const price = total(selection.priced(tickets));
  if (price) return t('pick.for', { price: money(price, true), n: size });
  return house.count ? t('pick.choose', { n: size }) : t('choose.tickets');
}
