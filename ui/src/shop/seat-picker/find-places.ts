//! Finding places for the party: filtering the plan, proposing the best of what it shows, and choosing by hand.
import { areTogether, bestSeats } from '$domain/seat-map/best';
import type { Line } from '$domain/seat-map/cart';
import { type Area, COMPANION, type Tier, WHEELCHAIR } from '$domain/seat-map/house';
import { freeSpaces } from '$domain/seat-map/wheelchair-need';
import { type Place, placesOf, withCompanion } from '$domain/seat-map/party';
import type { Filter, Selection } from './selection.svelte';
import { t } from 'texts:seats';

/** The available seats that the filter shows. */
export function availableSeats({ house, shows, live }: Selection): number[] {
  void live.version;
  const found = [];
  for (let i = 0; i < house.count; i++)
    if (house.isFree(i) && shows(house.tier[i] ?? 0, house.attributes[i] ?? 0, true)) found.push(i);
  return found;
}

/** Moves the plan to what the filter shows. */
export function frame(selection: Selection): void {
  const { house, filter, lacksSpace, tiers, areas } = selection;
  // Wheelchair spaces are few and far apart: a view of all of them would show none.
  const wanted = { quantity: 1, chairs: 1, tiers: new Set(tiers) };
  const nearest = filter === 'wheelchair' || lacksSpace ? bestSeats(house, wanted, 0) : [];
  selection.show(nearest.length ? nearest : availableSeats(selection), areas);
}

/** Shows one price or the wheelchair spaces, and moves the plan there. Standing places are chosen at once. */
export function setFilter(selection: Selection, filter: Filter, canChoose: boolean): void {
  if (filter === 'wheelchair' && !selection.spaces) {
    selection.setNeed(true);
    selection.isNeedGuessed = true;
  } else if (selection.filter === 'wheelchair' && filter === undefined) {
    if (selection.isNeedGuessed && !selection.chosenSpaces) selection.setNeed(false);
  }
  [selection.filter, selection.said, selection.refusal] = [filter, '', undefined];
  const { live, house, lines, shows, areas } = selection;
  live.count();
  if (filter === undefined) return selection.show([]);
  // Otherwise the button would not offer the best seats at this price.
  if (!selection.missing && !lines.some((line) => shows(house.tiers.indexOf(line.tier), line.attributes)))
    selection.choose([]);
  frame(selection);
  if (canChoose && selection.missing && !availableSeats(selection).length && areas.length) findBest(selection);
}

/** The answer to "We need a wheelchair space". */
export function setNeed(selection: Selection, isNeeded: boolean): void {
  selection.setNeed(isNeeded);
  if (isNeeded && freeSpaces(selection.house).length) setFilter(selection, 'wheelchair', false);
  else if (selection.filter === 'wheelchair') setFilter(selection, undefined, false);
}

/** Gives up places that lack a wheelchair space, and shows where the spaces are. */
export function showSpaces(selection: Selection): void {
  if (!selection.chosenSpaces) selection.choose([]);
  setFilter(selection, 'wheelchair', false);
}

/** The answer "We don't need one". The chosen places stay, even those that the page proposed. */
export function dropNeed(selection: Selection): void {
  selection.proposeAgain = undefined;
  setNeed(selection, false);
}

/** Proposes ordinary seats for this performance. The party keeps its need for others. */
export function findWithoutSpace(selection: Selection): void {
  selection.goesWithout = true;
  if (selection.filter === 'wheelchair') {
    selection.filter = undefined;
    selection.live.count();
  }
  findBest(selection, undefined, '', 0);
}

function spacesWanted({ house, spaces, size }: Selection, like: Line[] = []): number {
  const alike = like.filter((line) => line.attributes & WHEELCHAIR).length;
  return house.count ? Math.min(size, Math.max(spaces, alike)) : 0;
}

/** The tiers that sell every reduced type of the party. Elsewhere somebody would pay the default price. */
function tiersForParty({ house, types, party }: Selection): number[] {
  const reduced = types.slice(1).filter(({ name, companion }) => party[name] && !companion);
  const sellsAll = (tier: Tier) => reduced.every(({ name }) => tier.types.some((type) => type.name === name));
  return reduced.length ? house.tiers.flatMap((tier, index) => (sellsAll(tier) ? index : [])) : [];
}

/** Chooses the best places that the filter shows, or the best like some seats. Nothing is held yet. */
export function findBest(selection: Selection, like?: Line[], said = '', chairs = spacesWanted(selection, like)): void {
  const { house, live, size: quantity } = selection;
  // A lost wheelchair space is replaced at any price.
  const tiers = like ? (chairs ? [] : like.map(({ tier }) => house.tiers.indexOf(tier))) : selection.tiers;
  const bestIn = (tiers: number[]) => bestSeats(house, { quantity, chairs, tiers: new Set(tiers) });
  const suitable = tiers.length ? [] : tiersForParty(selection);
  const preferred = suitable.length ? bestIn(suitable) : [];
  const seats = preferred.length ? preferred : bestIn(tiers);
  if (seats.length) {
    const apart = areTogether(house, seats) ? '' : t('apart', { n: quantity });
    selection.choose(
      seats.map((seat) => ({ seat })),
      `${said} ${apart}`.trim(),
    );
    selection.proposeAgain = (why) => findBest(selection, like, why, chairs && spacesWanted(selection, like));
    return selection.show(seats);
  }
  const area = !like && !chairs && selection.areas.find((one) => live.availableIn(one) >= quantity);
  if (area) return selection.choose(Array<Place>(quantity).fill({ area: area.index }));
  selection.lost = [];
  selection.refusal = { code: chairs ? 'no-wheelchair' : 'not-enough-places', status: 409 };
}

/** The best seats are for the whole party, so they may not include those that the buyer has chosen. */
export function findBestInstead(selection: Selection): void {
  const chosen = [...selection.seats];
  findBest(selection);
  const n = chosen.filter((seat) => !selection.seats.has(seat)).length;
  if (n) selection.said = `${t('best.instead', { n })} ${selection.said}`.trim();
}

/** Puts those without a place into the area, or everybody if all have one. */
export function chooseArea(selection: Selection, area: Area): void {
  const { missing, lines, size, live } = selection;
  const kept = missing ? placesOf(lines) : [];
  const all = [...kept, ...Array<Place>(size - kept.length).fill({ area: area.index })];
  if (live.availableIn(area) >= all.filter((place) => place.area === area.index).length) selection.choose(all);
  else selection.refusal = { code: 'not-enough-places', status: 409 };
}

/** The seat that a tap on one more replaces. A party that needs spaces keeps them, unless a pair taps another. */
function seatToGiveUp({ house, spaces, size }: Selection, seated: Place[], tapped: number): Place | undefined {
  const lacks = (kinds: number) => (place: Place) => !((house.attributes[place.seat ?? -1] ?? 0) & kinds);
  if (!spaces) return seated[0];
  if (size <= 2 && !lacks(WHEELCHAIR)({ seat: tapped }))
    return seated.find((one) => !lacks(WHEELCHAIR)(one)) ?? seated[0];
  return seated.find(lacks(WHEELCHAIR | COMPANION)) ?? seated.find(lacks(WHEELCHAIR)) ?? seated[0];
}

/** Each further space that is chosen allows another companion. */
function chooseByHand(selection: Selection, places: Place[], said = ''): void {
  const { house, types, party, spaces, chosenSpaces } = selection;
  const count = places.filter(({ seat = -1 }) => (house.attributes[seat] ?? 0) & WHEELCHAIR).length;
  if (spaces && count > Math.max(spaces, chosenSpaces)) selection.party = withCompanion(types, party, count);
  selection.choose(places, said);
}

export function toggleSeat(selection: Selection, seat: number): void {
  if (selection.busy || (selection.mine.has(seat) && !selection.seats.has(seat))) return;
  const chosen = placesOf(selection.lines);
  if (selection.seats.has(seat)) return selection.choose(chosen.filter((place) => place.seat !== seat));
  if (selection.missing) return chooseByHand(selection, [...chosen, { seat }]);
  // Everybody has a place: the seat replaces all standing places, or else one seat.
  const seated = chosen.filter((place) => place.seat !== undefined);
  const isSwap = seated.length === selection.size;
  // A slip of the finger must not part a companion from the wheelchair space.
  const isAccessible = (at = -1) => (selection.house.attributes[at] ?? 0) & (WHEELCHAIR | COMPANION);
  if (isSwap && selection.spaces && !isAccessible(seat) && seated.every((place) => isAccessible(place.seat))) {
    selection.said = t('pick.full');
    return;
  }
  const full = selection.size < selection.most ? t('pick.moved') : t('max.reached', { n: selection.most });
  const givenUp = isSwap && seatToGiveUp(selection, seated, seat);
  chooseByHand(
    selection,
    [...seated.filter((place) => place !== givenUp), { seat }],
    isSwap && selection.size > 1 ? full : '',
  );
}
