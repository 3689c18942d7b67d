//! The status line above the plan: how many places the filter shows, and what each person pays.
import { list, money } from '$lib/i18n/format';
import { inLanguage } from '$lib/components/brand.svelte';
import { once } from '$domain/seat-map/cart';
import { RESTRICTED, WHEELCHAIR } from '$domain/seat-map/house';
import { freeSpaces, shortage } from '$domain/seat-map/wheelchair-need';
import { availableSeats } from './find-places';
import type { Selection } from './selection.svelte';
import { t } from 'texts:seats';

/** More sections than this are not named in the status line. */
const NAMED_MAX = 2;

/** How many places the filter shows, and where. */
function availability(selection: Selection): string {
  const { house, filter, live, tiers } = selection;
  void live.version;
  const isForSpaces = filter === 'wheelchair' || selection.lacksSpace;
  const available = isForSpaces ? freeSpaces(house, tiers) : availableSeats(selection);
  if (isForSpaces && !available.length) return t(`pick.space.none.${shortage(house, tiers)}`);
  const areas = isForSpaces ? [] : selection.areas;
  const n = areas.reduce((sum, area) => sum + live.availableIn(area), available.length);
  const sections = available.map((seat) => house.sections[house.section[seat] ?? 0]?.name ?? '');
  const names = [...new Set([...sections, ...areas.filter((area) => live.availableIn(area)).map(({ name }) => name)])];
  const count = t(isForSpaces ? 'pick.spaces' : areas.length ? 'pick.places' : 'pick.seats', { n });
  return names.length && names.length <= NAMED_MAX ? `${count}: ${list(names)}` : count;
}

export const spacesLine = (selection: Selection): string =>
  selection.knowsAvailability ? availability(selection) : '';

/** What each person pays, and what the buyer should know before adding the places to the basket. */
function prices({ charged: lines, people, types, lacksSpace, chosenSpaces }: Selection): string {
  const counts = new Map<string, { n: number; type: string; price: string }>();
  for (const { type, quantity } of lines) {
    const key = `${type.name} ${type.further.amount}`;
    counts.set(key, {
      n: quantity + (counts.get(key)?.n ?? 0),
      type: inLanguage(type.name),
      price: money(type.further, true),
    });
  }
  const got = (name: string) => lines.reduce((n, line) => n + (line.type.name === name ? line.quantity : 0), 0);
  const lacking = types.slice(1).filter(({ name }) => got(name) < people.filter((one) => one === name).length);
  const has = (attribute: number) => lines.some(({ attributes }) => attributes & attribute);
  const fees = once(lines);
  return [
    ...[...counts.values()].map((count) => t('pick.each', count)),
    fees.amount && t('pick.fee', { price: money(fees, true) }),
    has(RESTRICTED) && t('seat.restricted'),
    has(WHEELCHAIR) && t('seat.wheelchair'),
    lacksSpace && !chosenSpaces && t('pick.space.lacking'),
    ...lacking.map(
      ({ name, companion }) => (!companion || chosenSpaces) && t('pick.no.type', { type: inLanguage(name) }),
    ),
  ]
    .filter(Boolean)
    .join(', ');
}

/** Empty if there is nothing to say but a hint. */
export function statusLine(selection: Selection): string {
  const { said, filter, lines, missing, seats, house } = selection;
  const isComplete = lines.length > 0 && !missing;
  if (said) return said;
  if (!house.known || (filter === undefined && !selection.lacksSpace)) return isComplete ? prices(selection) : '';
  if (!isComplete) return availability(selection);
  return seats.size ? prices(selection) : `${availability(selection)}. ${prices(selection)}`;
}
