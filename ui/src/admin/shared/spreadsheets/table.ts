//! Tables of seats as people save them: text taken apart into lines and cells, the line that names the columns, and which column is
//! which. What is sent to the server is written anew; it knows which line of the file each of its lines is.

import type { Plan } from '$admin/shared/plans/plan';

/** A line with anything in it, by its number in the file; of a spreadsheet also the colours of its cells, and whether it is hidden or struck through. */
export type Line = { line: number; cells: string[]; fills?: string[]; hidden?: boolean; struck?: boolean };

export const COLUMNS = ['section', 'row', 'seat', 'category', 'x', 'y', 'attributes', 'area', 'capacity', 'id'] as const;
export type Column = (typeof COLUMNS)[number];

/** What people call them, as `squeezed` leaves it. The server knows the English and German ones too (`plans/csv/header.rs`). */
const NAMES: Record<Column, string> = {
  section: 'section sectionname zone block bereich sektor sektion abschnitt bölüm salonbölümü blok',
  row: 'row rownumber rowname rowlabel reihe reihennummer reihennr sira siranumarasi sirano',
  seat: 'seat seatnumber seatno seatnr platz platznummer platznr sitz sitzplatz sitznummer sitznr koltuk koltukno koltuknumarasi',
  category: 'category priceband pricecategory kategorie preiskategorie preisgruppe platzkategorie kategori fiyatkategorisi',
  x: 'x acrossx posx xpos positionx xposition xkoordinate',
  y: 'y downy posy ypos positiony yposition ykoordinate',
  attributes: 'attributes wheelchairetc attribute attribut merkmal merkmale eigenschaften özellik özellikler',
  area: 'area standingarea areaname fläche stehbereich ayaktaalan',
  capacity: 'capacity areacapacity kapazität kapazitaet anzahl anzahlplätze kapasite',
  id: 'id seatid seatguid platzid kennung',
};
/** Columns by what people call them. Tables of other things have others (`moving/columns.ts`). */
export type Meant<C extends string> = ReadonlyMap<string, C>;
export const meant = <C extends string>(names: Record<C, string>): Meant<C> => new Map(Object.entries<string>(names).flatMap(([column, all]) => all.split(' ').map((name) => [name, column as C] as const)));
const MEANT: Meant<string> = meant(NAMES);
const DELIMITERS = [';', '\t', ',', '|'];
/** The names of columns are looked for in so many lines. */
const TITLES_MAX = 20;
/** So much of a text tells which mark parts its columns. */
const LOOKED_AT = 65_536;

/** A name by its letters and figures alone: `Platz-Nr.` is `platznr`, `Sıra` is `sira`. */
export const squeezed = (name: string): string => name.normalize('NFKC').toLowerCase().replace(/ı/g, 'i').replace(/i\u0307/g, 'i').replace(/[^\p{L}\p{N}]/gu, '');

/** Takes a text apart. A quote that is never closed ends with the text: the server names its line. */
export function linesOf(text: string, delimiter: string): Line[] {
  const lines: Line[] = [];
  const blank = /[^\S\r\n]/;
  let [cells, cell, line, began, at]: [string[], string, number, number, number] = [[], '', 1, 1, 0];
  const end = () => {
    cells.push(plain(cell.trim()));
    if (cells.some(Boolean)) lines.push({ line: began, cells });
    [cells, cell] = [[], ''];
  };
  while (at < text.length) {
    const c = text[at] as string;
    if (c === '"' && !cell.trim()) {
      cell = '';
      for (at += 1; at < text.length; at++) {
        if (text[at] === '"' && text[++at] !== '"') break;
        if (text[at] === '\n' || (text[at] === '\r' && text[at + 1] !== '\n')) line += 1;
        cell += text[at] ?? '';
      }
      while (at < text.length && text[at] !== delimiter && blank.test(text[at] as string)) at += 1;
    } else if (c === delimiter) {
      cells.push(plain(cell.trim()));
      cell = '';
      at += 1;
    } else if (c === '\n' || c === '\r') {
      end();
      at += c === '\r' && text[at + 1] === '\n' ? 2 : 1;
      began = line += 1;
    } else {
      // Up to whatever ends the cell, at once: a table has a million of them.
      let to = at + 1;
      while (to < text.length && text[to] !== delimiter && text[to] !== '\n' && text[to] !== '\r') to += 1;
      cell += text.slice(at, to);
      at = to;
    }
  }
  end();
  return lines;
}

/** How many names of columns a line has. */
const known = ({ cells }: Line, by: Meant<string>): number => new Set(cells.flatMap((cell) => by.get(squeezed(cell)) ?? [])).size;

/** Whether a line names columns that are known. */
export const isNamed = (lines: Line[], by = MEANT): boolean => lines.slice(0, TITLES_MAX).some((line) => known(line, by) > 1);

/** The line that names the columns, by its number in the file; 0 if none does. */
export function headerOf(lines: Line[], by = MEANT): number {
  const best = lines.slice(0, TITLES_MAX).map((of) => ({ of, n: known(of, by) })).reduce((a, b) => (b.n > a.n ? b : a), { of: undefined as Line | undefined, n: 1 });
  if (best.of) return best.of.line;
  // Names that nobody knows are names all the same, unless there is a number among them.
  const first = lines.find(({ cells }) => cells.filter(Boolean).length > 1);
  return first && !first.cells.some((cell) => /^[\d.,]+$/.test(cell)) ? first.line : 0;
}

/** The lines of a text, whichever mark parts its columns. */
export function tableOf(text: string, by = MEANT): Line[] {
  const named = /^"?sep=(.)"?[^\r\n]*(?:\r\n|\r|\n)/i.exec(text);
  if (named) return linesOf(text.slice(named[0].length), named[1] as string).map(({ line, cells }) => ({ line: line + 1, cells }));
  const start = text.slice(0, LOOKED_AT);
  const score = (mark: string): [number, number] => {
    const lines = linesOf(start, mark).slice(0, TITLES_MAX);
    return [Math.max(0, ...lines.map((line) => known(line, by))), Math.max(0, ...lines.map(({ cells }) => cells.length))];
  };
  const scores = DELIMITERS.map((mark) => ({ mark, of: score(mark) }));
  const best = scores.reduce((a, b) => (b.of[0] > a.of[0] || (b.of[0] === a.of[0] && b.of[1] > a.of[1]) ? b : a));
  return linesOf(text, best.mark);
}

/** What was chosen for names of columns before, by `squeezed`; '' for those that are left out. */
export type Remembered<C extends string = Column> = Record<string, C | ''>;

/** Which column each field is: as it was chosen before, else by its name. None is there twice; its own name comes before others. */
export function columnsOf<C extends string = Column>(names: string[], remembered: Remembered<C> = {}, by = MEANT as Meant<C>): (C | '')[] {
  const wanted = names.map((name) => {
    const key = squeezed(name);
    return { key, column: key in remembered ? (remembered[key] as C | '') : (by.get(key) ?? '') };
  });
  const taken = new Set<string>();
  const columns = wanted.map((): C | '' => '');
  for (const own of [true, false]) {
    wanted.forEach(({ key, column }, i) => {
      if (!column || taken.has(column) || own !== (key === column || key in remembered)) return;
      taken.add(column);
      columns[i] = column;
    });
  }
  return columns;
}

/** What a table lacks to be a plan: columns that must be there, of seats unless it has areas alone. */
export function missing(has: ReadonlySet<string>): Column[] {
  const areas = has.has('area') && has.has('capacity') && !has.has('seat') && !has.has('row');
  return (['category', ...(areas ? [] : (['section', 'row', 'seat'] as const))] as Column[]).filter((column) => !has.has(column));
}

/** A number as people write it, with a comma or a point. */
export function numberOf(text: string): number | undefined {
  const number = text ? Number(text.replace(',', '.')) : Number.NaN;
  return Number.isFinite(number) ? number : undefined;
}

const quoted = (cell: string): string => (/[",\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);

/** The table for the server, and for each of its lines, from 1, the one of the file that it comes from. */
export function csvOf(lines: Line[], header: number, columns: readonly Column[], cell: (line: Line, column: Column) => string): { text: string; from: number[] } {
  const seats = lines.map((line) => columns.map((column) => quoted(cell(line, column).replace(/[\r\n]+/g, ' '))).join(','));
  return { text: `${[columns.join(','), ...seats].join('\n')}\n`, from: [0, header, ...lines.map(({ line }) => line)] };
}

/** A cell that no spreadsheet takes for a formula: what begins like one is led by an apostrophe, which `plain` takes away again. */
const harmless = (text: string): string => (/^\s*[=+\-@\t\r\n]/.test(text) && numberOf(text) === undefined ? `'${text}` : text);
const plain = (text: string): string => text.replace(/^'(?=\s*[=+\-@])/, '');

/** A plan as a table that it can be imported from: its seats and areas, without what is only drawn. */
export function csvOfPlan({ places, rows, sections, categories, areas }: Plan): string {
  const seats = places.map((place) => {
    const row = rows[place.row];
    return [sections[row?.section ?? 0]?.name, row?.label, place.number, categories[place.category]?.name, place.x, place.y, place.attributes?.join(' '), '', '', place.id];
  });
  const standing = areas.filter(({ capacity }) => capacity).map(({ name, id, section, category, capacity, shape }) => {
    const at = (shape as { position?: { x: number; y: number } } | null)?.position;
    return [sections[section]?.name, '', '', categories[category ?? 0]?.name, at?.x, at?.y, '', name, capacity, id];
  });
  // Excel takes it for UTF-8 by its mark.
  return `\ufeff${[COLUMNS, ...seats, ...standing].map((line) => line.map((cell) => quoted(harmless(String(cell ?? '')))).join(',')).join('\r\n')}\r\n`;
}
