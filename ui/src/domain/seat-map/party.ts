//! "Who's coming?": the ticket types of a performance across its price tiers, and which chosen place gets which type.
import { areaLine, type Line, seatLine } from './cart';
import { COMPANION, type House, type Money, type TicketType, type Tier, WHEELCHAIR } from './house';
import { suggested } from './tiers';

/** One stepper. The name is empty if the performance has no choice of types. */
export type PartyType = {
  name: string;
  description: string;
  from: Money;
  to: Money;
  /** The range for those who are no members. */
  usual: [Money, Money];
  left?: number;
  companion?: boolean;
};
/** How many people are coming, by the name of their ticket type. */
export type Party = Readonly<Record<string, number>>;
/** The place of one person: the index of a seat or of a standing area. */
export type Place = { seat: number; area?: undefined } | { area: number; seat?: undefined };

/** Types are matched by name across tiers. A tier without that type sells its default one, which is its first. */
export const typeIn = (tier: Tier, name: string): TicketType | undefined =>
  tier.types.find((type) => type.name === name) ?? tier.types[0];

function range(types: { total: Money }[]): [Money, Money] {
  const prices = types.map(({ total }) => total).sort((a, b) => a.amount - b.amount);
  return [prices[0], prices.at(-1)] as [Money, Money];
}

/** The steppers, with the default type first and the range of prices in `priced`. */
export function partyTypes(tiers: Tier[], priced = tiers): PartyType[] {
  const named = tiers.flatMap(({ types }) => (types.length > 1 ? types : []));
  const names = named.length ? [...new Set(named.map(({ name }) => name))] : [''];
  return names.flatMap((name, at) => {
    const { description = '', left, companion } = named.find((type) => type.name === name) ?? {};
    // A reduced type shows its own prices. The default price of tiers without it would only mislead.
    const offering = at ? priced.filter(({ types }) => types.some((type) => type.name === name)) : priced;
    const types = (offering.length ? offering : priced).flatMap((tier) => typeIn(tier, name) ?? []);
    if (!types.length) return [];
    const [from, to] = range(types);
    return { name, description, from, to, usual: range(types.map((type) => type.usual ?? type)), left, companion };
  });
}

export const partySize = (party: Party): number => Object.values(party).reduce((sum, count) => sum + count, 0);

/** A party from the type names of its people. Those whose type is not on offer get the default one. */
export function partyOf(types: PartyType[], names: string[]): Party {
  const known = names.map((name) => (types.find((type) => type.name === name) ?? types[0])?.name);
  return Object.fromEntries(types.map(({ name }) => [name, known.filter((one) => one === name).length]));
}

/** Gives the default type to those for whom their own has run out. */
export const withinQuotas = (types: PartyType[], names: string[]): string[] =>
  names.map((name, at) => {
    const left = types.find((type) => type.name === name)?.left ?? Infinity;
    return names.slice(0, at).filter((one) => one === name).length < left ? name : '';
  });

/** Gives those who have named no type one that everybody can have for less, such as an early bird, while it lasts. */
export function withSuggested(tiers: Tier[], names: string[]): string[] {
  const offer = tiers.map(suggested).find((type) => type?.left);
  let left = (offer?.left ?? 0) - names.filter((name) => name === offer?.name).length;
  return names.map((name) => (offer && !name && left-- > 0 ? offer.name : name));
}

/** The type name of each person, in the order of the steppers. */
export const peopleOf = (types: PartyType[], party: Party): string[] =>
  types.flatMap(({ name }) => Array<string>(party[name] ?? 0).fill(name));

/** How many of a party are companions. */
export const companionsIn = (types: PartyType[], party: Party): number =>
  types.reduce((count, { name, companion }) => count + (companion ? (party[name] ?? 0) : 0), 0);

/** Each companion needs a wheelchair space, and somebody else to use it. */
export const isAccompanied = (types: PartyType[], party: Party, spaces: number): boolean =>
  companionsIn(types, party) <= Math.min(spaces, partySize(party) / 2);

const moved = (party: Party, from: string, to: string): Party => ({
  ...party,
  [from]: (party[from] ?? 0) - 1,
  [to]: (party[to] ?? 0) + 1,
});

/** Gives the default type to companions for whom there is no wheelchair space. */
export function withinSpaces(types: PartyType[], party: Party, spaces: number): Party {
  const [usual, extra] = [types[0], types.find(({ name, companion }) => companion && party[name])];
  if (!usual || !extra || usual.companion || isAccompanied(types, party, spaces)) return party;
  return withinSpaces(types, moved(party, extra.name, usual.name), spaces);
}

/** Makes one of the party the companion, if a space has none yet and that costs less. */
export function withCompanion(types: PartyType[], party: Party, spaces = 1): Party {
  const offer = types.find(({ companion, left }) => companion && left !== 0);
  if (!offer || companionsIn(types, party) + 1 > Math.min(spaces, partySize(party) / 2)) return party;
  const dearer = types.find(({ name, to }) => party[name] && to.amount > offer.to.amount);
  return dearer ? moved(party, dearer.name, offer.name) : party;
}

/** One place for each ticket of these lines. */
export const placesOf = (lines: Line[]): Place[] =>
  lines.flatMap(({ seat, area = 0, quantity }) =>
    Array<Place>(quantity).fill(seat === undefined ? { area } : { seat }),
  );

/** Gives each companion the seat nearest to a wheelchair space, and takes it out of `open`. Returns everybody else. */
function seatCompanions(house: House, people: string[], open: Set<Line>): string[] {
  const spaces = [...open].filter(({ attributes }) => attributes & WHEELCHAIR);
  const typeOf = ({ types }: Tier, name: string) => types.find((type) => type.companion && type.name === name);
  const isCompanion = (name: string) => house.tiers.some((tier) => typeOf(tier, name));
  const others = people.filter((name) => !isCompanion(name));
  for (const name of people.filter(isCompanion)) {
    const space = spaces.shift()?.seat;
    const away = (of: Float32Array, seat = 0) => (of[seat] ?? 0) - (of[space ?? 0] ?? 0);
    // Of the two neighbours of a space, the one that is meant for a companion wins.
    const distance = ({ seat, attributes }: Line) =>
      Math.hypot(away(house.x, seat), away(house.y, seat)) / (attributes & COMPANION ? 2 : 1);
    const [line] = [...open]
      .filter(({ seat, attributes, tier }) => seat !== undefined && !(attributes & WHEELCHAIR) && typeOf(tier, name))
      .sort((a, b) => distance(a) - distance(b));
    if (line && space !== undefined) {
      line.type = typeOf(line.tier, name) ?? line.type;
      open.delete(line);
    } else others.push('');
  }
  return others;
}

/**
 * Gives each place the ticket type of one of `people`. A reduced type goes to the place where it saves most, so nobody
 * pays the default price in a tier that lacks their type while another chosen place offers it.
 */
export function assignTypes(house: House, people: string[], places: Place[]): Line[] {
  const lines = places.flatMap(
    ({ seat, area }) => (seat === undefined ? areaLine(house, area, 1) : seatLine(house, seat)) ?? [],
  );
  const open = new Set(lines);
  const others = seatCompanions(house, people, open);
  const price = (type?: TicketType) => (type?.usual ?? type)?.total.amount ?? 0;
  const saving = (line: Line, name: string) => price(line.type) - price(typeIn(line.tier, name));
  const largest = (name: string) => Math.max(...[...open].map((line) => Math.abs(saving(line, name))));
  // Whoever's type makes the largest difference chooses first.
  for (const name of others.slice(0, open.size).sort((a, b) => largest(b) - largest(a))) {
    const line = [...open].reduce((best, one) => (saving(one, name) >= saving(best, name) ? one : best));
    open.delete(line);
    line.type = typeIn(line.tier, name) ?? line.type;
  }
  const merged = new Map<string, Line>();
  for (const line of lines) {
    const one = (line.area !== undefined && areaLine(house, line.area, 1, line.type)) || line;
    merged.set(one.key, { ...one, quantity: 1 + (merged.get(one.key)?.quantity ?? 0) });
  }
  return [...merged.values()];
}
