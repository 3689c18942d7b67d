//! What is chosen, and what a change does, in a few words: for eyes beside the drawing, and for who hears what keys do.
import { areasOf, type Chosen, inRow, partsOf } from './edit';
import type { Plan, Section, Seat } from './plan';
import type { Effect } from './used';
import { type Key as PlanKey, word } from 'texts:admin-plan';

/** The one that all have, if they have one. */
export const common = <T>(all: readonly T[]): T | undefined => (new Set(all).size === 1 ? all[0] : undefined);
const specials = ({ attributes }: Seat): string[] => ['wheelchair', 'companion', 'restricted_view', 'aisle'].filter((one) => attributes.includes(one)).map((one) => word(`plan.is.${one}` as PlanKey));

export function titleOf(plan: Plan, chosen: Chosen): string {
  const [parts, areas] = [partsOf(plan, chosen), areasOf(plan, chosen)];
  const only = parts.length === 1 && !areas.length ? parts[0] : undefined;
  if (areas.length === 1 && !parts.length) return areas[0]?.name ?? '';
  if (only?.seats.length === 1) return word('plan.seat.title', { row: only.label, number: only.seats[0]?.number ?? '' });
  if (only?.whole) return word('plan.row.title', { label: only.label });
  const n = parts.reduce((sum, { seats }) => sum + seats.length, 0);
  const seats = word('plan.seats', { n });
  return [n ? (parts.length > 1 ? word('plan.in.rows', { seats, n: parts.length }) : seats) : '', areas.length ? word('plan.shapes', { n: areas.length }) : ''].filter(Boolean).join(', ');
}

/** The same, with the price category and what else there is to know. */
export function toldOf(plan: Plan, chosen: Chosen): string {
  if (!chosen.size) return word('plan.chosen.none');
  const seats = partsOf(plan, chosen).flatMap((part) => part.seats);
  const category = common([...seats, ...areasOf(plan, chosen).filter(({ capacity }) => capacity)].map((one) => one.category));
  return [titleOf(plan, chosen), category, ...(seats.length === 1 ? specials(seats[0] as Seat) : [])].filter(Boolean).join(', ');
}

/** A row of a section, for who does not see where it is. */
export function rowTold(section: Section, label: string): string {
  const chosen = new Set(inRow(section, label));
  const seats = section.rows.flatMap((row) => row.seats).filter(({ id }) => chosen.has(id));
  const [first, last] = [seats[0]?.number ?? '', seats[seats.length - 1]?.number ?? ''];
  return [word('plan.row.told', { label, seats: word('plan.seats', { n: seats.length }), first, last }), common(seats.map(({ category }) => category))].filter(Boolean).join(', ');
}

/** What happens to a date, or to several. */
const happensTold = ({ kind, places, sold }: Effect): string => (kind === 'lost' && sold ? word('plan.effect.sold', { n: sold }) : word(`plan.effect.${kind}`, { n: places }));
export const effectTold = (effect: Effect): string => word('plan.effect', { what: happensTold(effect), dates: word('plan.dates.count', { n: effect.dates }) });
