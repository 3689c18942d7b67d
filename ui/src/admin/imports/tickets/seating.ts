//! The seats and areas that a file names: as a new seating plan, or looked up in an existing one for their price category. Pure.
import type { Schemas } from '$lib/api/client';
import { LABEL_CHARS_MAX } from '$admin/kit/limits';
import { csvOf } from '$admin/shared/spreadsheets/table';
import { type Entry, isTicket, ticketsIn, UNRESERVED } from '$admin/shared/spreadsheets/columns';
import { grouped, keyOf } from './shows';

export type Seat = { id: string; section: string; row: string; seat: string; category: string };
export type Area = { id: string; name: string; category: string };
export type Seating = { seats: Seat[]; areas: Area[] };
/** Names for what the file does not name, in the user's language. */
export type Names = { section: string; area: string; type: string; plan: string };

/** The server ignores the same words when it looks for a seat (`api/src/moving/seats.rs`). */
const FILLERS = new Set('row seat no nr number reihe platz sitz sitzplatz nummer rang siege place numero sira koltuk numara fila asiento posto rij stoel'.split(' '));
const wordsOf = (...parts: string[]): string =>
  (parts.join(' ').toLowerCase().replace(/ı|i\u0307/g, 'i').match(/\p{L}+|\d+/gu) ?? []).filter((one) => !FILLERS.has(one)).map((one) => one.replace(/^0+(?=\d)/, '')).join(' ');

/** `Stalls, Row A, Seat 5`, `Stalls A-5` or `A5`. */
const SPELLED = /^(?:(.*?)[\s,:/-]+)??(?:(?:row|reihe|sıra)\s*)?(\p{L}{1,2}|\d{1,3}(?!\d))[\s,/-]*(?:(?:seat|platz|sitz|koltuk)\s*)?(\d{1,4}\p{L}?)$/iu;
/** The seat of a line, if it names one. A plan needs a row for every seat, and a dash does not count when seats are compared. */
function seatOf({ place, section, row, seat }: Entry): Pick<Seat, 'section' | 'row' | 'seat'> | undefined {
  if (seat && row) return { section, row, seat };
  const found = SPELLED.exec(seat || place);
  if (found) return { section: section || (found[1] ?? ''), row: found[2] as string, seat: found[3] as string };
  return seat ? { section, row: '-', seat } : undefined;
}
const areaOf = ({ place, section, row }: Entry): string => place || section || row;

/** `sold` is the most tickets that one date has in an area. `unreadable` is a seat id that says nothing about row and number. */
export type Drafted = { seats: Seat[]; areas: (Area & { sold: number })[]; unreadable: string | undefined };

/** A plan with the places that were sold on any of these dates. Without a category in the file, each section is one. */
export function drafted(dates: Entry[][], names: Names): Drafted {
  const [seats, areas, spellings] = [new Map<string, Seat>(), new Map<string, Drafted['areas'][number]>(), new Map<string, string>()];
  const spelled = (name: string): string => spellings.get(keyOf(name)) ?? (spellings.set(keyOf(name), name), name);
  const hasTickets = dates.some((entries) => entries.some(isTicket));
  let unreadable: string | undefined;
  for (const entries of dates) {
    const standing: Entry[] = [];
    for (const entry of hasTickets ? entries.filter(isTicket) : entries) {
      const at = seatOf(entry);
      if (at) {
        const section = at.section || names.section;
        const key = wordsOf(section, at.row, at.seat);
        if (!seats.has(key)) seats.set(key, { ...at, id: entry.place, section: spelled(section), category: spelled(entry.category || section) });
      } else if (/^\S*\d\S*$/.test(entry.place)) unreadable ??= entry.place;
      else standing.push(entry);
    }
    for (const [key, all] of grouped(standing, (entry) => keyOf(areaOf(entry)))) {
      const name = areaOf(all[0]) || names.area;
      const area = areas.get(key) ?? { id: key ? name : UNRESERVED, name, category: spelled(name), sold: 0 };
      areas.set(key, { ...area, sold: Math.max(area.sold, ticketsIn(all)) });
    }
  }
  for (const [id, same] of grouped([...seats.values()], (seat) => seat.id)) if (same.length > 1 || id.length > LABEL_CHARS_MAX) for (const seat of same) seat.id = '';
  const { compare } = new Intl.Collator('en', { numeric: true });
  const sections = [...grouped([...seats.values()], (seat) => seat.section).values()];
  return { seats: sections.flatMap((all) => all.sort((a, b) => compare(a.row, b.row) || compare(a.seat, b.seat))), areas: [...areas.values()], unreadable };
}

/** The plan as a table for the plan import; `capacities` are by area id. */
export function csvOfSeating({ seats, areas }: Seating, capacities: Record<string, number>): string {
  const rows: Record<string, string>[] = [...seats, ...areas.map(({ id, name, category }) => ({ id, area: name, category, capacity: String(capacities[id]) }))];
  const lines = rows.map((_, line) => ({ line, cells: [] }));
  return csvOf(lines, 0, ['section', 'row', 'seat', 'category', 'area', 'capacity', 'id'], ({ line }, column) => rows[line]?.[column] ?? '').text;
}

export function seatingOf({ places, rows, sections, areas, categories }: Schemas['Geometry']): Seating {
  const category = (at: number | null | undefined) => categories[at ?? -1]?.name ?? '';
  return {
    seats: places.map((of) => ({ id: of.id, section: sections[rows[of.row]?.section ?? 0]?.name ?? '', row: rows[of.row]?.label ?? '', seat: of.number, category: category(of.category) })),
    areas: areas.filter((of) => of.capacity && category(of.category)).map((of) => ({ id: of.id, name: of.name, category: category(of.category) })),
  };
}

/** The price categories of a plan, and those that a line's price is for. Which seat a ticket gets is decided by the server. */
export type Categories = {
  all: string[];
  of: (entry: Entry) => string[];
  /** How well these tickets fit the plan. Only good for comparing plans. */
  fit: (entries: Entry[]) => number;
};
export function categoriesOf({ seats, areas }: Seating): Categories {
  const all = [...new Set([...seats, ...areas].map(({ category }) => category))];
  const ids = new Map(seats.filter(({ id }) => id).map((seat) => [seat.id, seat]));
  const [whole, short] = [grouped(seats, (of) => wordsOf(of.section, of.row, of.seat)), grouped(seats, (of) => wordsOf(of.row, of.seat))];
  const sections = grouped(seats, (of) => keyOf(of.section));
  const named = new Map(areas.flatMap((area) => [[keyOf(area.name), area], [keyOf(area.id), area]]));

  function placeOf(entry: Entry): Seat | Area | undefined {
    const { place, section, row, seat } = entry;
    const alike = !seat ? short.get(wordsOf(place)) : !section || sections.size === 1 ? short.get(wordsOf(row, seat)) : undefined;
    const found = ids.get(place) ?? (whole.get(wordsOf(section, row, seat)) ?? whole.get(wordsOf(place)))?.[0] ?? (alike?.length === 1 ? alike[0] : undefined);
    if (found || seat) return found;
    return [areaOf(entry) || UNRESERVED, section, row].map((name) => named.get(keyOf(name))).find(Boolean) ?? (!seats.length && areas.length === 1 ? areas[0] : undefined);
  }
  function find(entry: Entry): string[] {
    if (isTicket(entry)) return [placeOf(entry)?.category ?? []].flat();
    // In a list of dates, a price is for the category or section beside it, otherwise for the whole plan.
    const name = keyOf(entry.category || entry.section);
    if (!name || all.length === 1) return all;
    const same = all.filter((category) => keyOf(category) === name);
    return same.length ? same : [...new Set((sections.get(keyOf(entry.section)) ?? [placeOf(entry)]).flatMap((of) => of?.category ?? []))];
  }
  /** Two halls often both have a seat A 1, so the same id and the same section each count as well. */
  function fitOf(entry: Entry): number {
    const { place, section, row, seat } = entry;
    const found = placeOf(entry);
    return found ? 1 + Number(!!place && found.id === place) + Number(whole.has(wordsOf(section, row, seat))) : 0;
  }
  // Plans and prices are worked out again after every change to the form.
  const fits = new WeakMap<Entry[], number>();
  function fit(entries: Entry[]): number {
    const sum = fits.get(entries) ?? entries.filter(isTicket).reduce((sum, entry) => sum + fitOf(entry), 0);
    fits.set(entries, sum);
    return sum;
  }
  const known = new WeakMap<Entry, string[]>();
  return { all, fit, of: (entry) => known.get(entry) ?? (known.set(entry, find(entry)).get(entry) as string[]) };
}
