//! What a changed plan does to places that somebody has, for each date that plays in it, before anything is saved. Places are found
//! again as the server finds them: by id, otherwise by section, row and number.
import { labelOf, nameKey } from './check';
import type { Plan } from './plan';

type Named = { readonly id: string; readonly label: string; readonly category: string };
/** The plan that the dates have: seats by their numbers, areas as they are listed. */
export type Before = { readonly categories: readonly string[]; readonly seats: readonly Named[]; readonly areas: readonly Named[] };
/** A date: the state of each seat (0 is free), taken places of each area, and the price tier of each category, by `nameKey`. */
export type Played = { readonly states: Uint8Array; readonly taken: readonly number[]; readonly tiers: ReadonlyMap<string, string> };
const SOLD = 2;

/** The ids of the seats that are sold for any of the dates. */
export const soldSeats = ({ seats }: Before, dates: readonly Played[]): Set<string> => new Set(seats.filter((_, i) => dates.some(({ states }) => states[i] === SOLD)).map(({ id }) => id));

/** The first three keep a date from playing in the new plan. */
export const KINDS = ['lost', 'repriced', 'areas', 'unpriced', 'renamed'] as const;
export type Kind = (typeof KINDS)[number];
export const prevents = ({ kind }: Effect): boolean => kind === 'lost' || kind === 'repriced' || kind === 'areas';
/** So many places, `sold` of them sold, for so many dates. */
export type Effect = { readonly kind: Kind; readonly places: number; readonly sold: number; readonly dates: number; readonly labels: readonly string[] };

export type Compared = {
  readonly before: Before;
  readonly categories: readonly string[];
  readonly seats: readonly Named[];
  /** Where each seat went, and where each new one was. */
  readonly to: readonly (Named | undefined)[];
  readonly from: ReadonlyMap<Named, Named>;
  readonly areas: readonly ({ readonly capacity: number; readonly category: string } | undefined)[];
  /** New names of categories, with the ones that they had. */
  readonly called: ReadonlyMap<string, string>;
};

/** A category that is gone has another name now if most of its seats are of one that is new. */
function newNames(before: Before, now: readonly string[], to: readonly (Named | undefined)[]): Map<string, string> {
  const [old, there] = [new Set(before.categories.map(nameKey)), new Set(now.map(nameKey))];
  const counts = new Map<string, Map<string, number>>();
  before.seats.forEach(({ category }, i) => {
    const next = to[i]?.category;
    if (next === undefined || there.has(nameKey(category)) || old.has(nameKey(next))) return;
    const of = counts.get(next) ?? new Map<string, number>();
    counts.set(next, of.set(category, (of.get(category) ?? 0) + 1));
  });
  return new Map([...counts].map(([next, of]) => [next, [...of].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '']));
}

export function compare(plan: Plan, before: Before): Compared {
  const seats = plan.sections.flatMap(({ name, rows }) => rows.flatMap((row) => row.seats.map(({ id, number, category }) => ({ id, category, label: labelOf(name, row.label, number) }))));
  const areas = plan.sections.flatMap((section) => section.areas);
  const [ids, old] = [new Map(seats.map((seat) => [seat.id, seat])), new Set(before.seats.map(({ id }) => id))];
  // By name only those that no id leads to.
  const labels = new Map(seats.filter(({ id }) => !old.has(id)).map((seat) => [nameKey(seat.label), seat]));
  const to = before.seats.map(({ id, label }) => ids.get(id) ?? (labels.size ? labels.get(nameKey(label)) : undefined));
  const categories = plan.categories.map(({ name }) => name);
  return {
    before, categories, seats, to,
    from: new Map(to.flatMap((seat, i) => (seat ? [[seat, before.seats[i] as Named] as const] : []))),
    areas: before.areas.map(({ id, label }) => areas.find((area) => area.id === id) ?? areas.find(({ name }) => name === label)),
    called: newNames(before, categories, to),
  };
}

/** What happens to these dates together, the gravest first. */
export function effects({ before, categories, seats, to, from, areas, called }: Compared, dates: readonly Played[]): Effect[] {
  const found = new Map(KINDS.map((kind) => [kind, { labels: new Map<string, boolean>(), dates: new Set<Played>() }]));
  for (const date of dates) {
    const note = (kind: Kind, label: string, sold: boolean) => {
      const of = found.get(kind);
      of?.labels.set(label, sold || !!of.labels.get(label));
      of?.dates.add(date);
    };
    const tier = (name: string | undefined) => (name === undefined ? undefined : date.tiers.get(nameKey(name)));
    const was = new Map(before.categories.map((name) => [name, tier(name)]));
    const is = new Map(categories.map((name) => [name, tier(name) ?? tier(called.get(name))]));
    before.seats.forEach(({ label, category }, i) => {
      if (!date.states[i]) return;
      const [seat, sold] = [to[i], date.states[i] === SOLD];
      if (!seat) return note('lost', label, sold);
      if (was.get(category) !== is.get(seat.category)) note('repriced', label, sold);
      if (sold && seat.label !== label) note('renamed', label, true);
    });
    before.areas.forEach(({ label, category }, i) => {
      const [taken, area] = [date.taken[i] ?? 0, areas[i]];
      if (taken && (!area || area.capacity < taken || was.get(category) !== is.get(area.category))) note('areas', label, true);
    });
    for (const seat of seats) {
      if (is.get(seat.category) !== undefined) continue;
      const old = from.get(seat);
      // What was not on sale before either is no news.
      if (!old || was.get(old.category) !== undefined) note('unpriced', seat.label, false);
    }
  }
  return [...found].filter(([, { labels }]) => labels.size).map(([kind, { labels, dates }]) => ({ kind, places: labels.size, sold: [...labels.values()].filter(Boolean).length, dates: dates.size, labels: [...labels.keys()] }));
}
