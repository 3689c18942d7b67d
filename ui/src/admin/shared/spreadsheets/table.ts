//! Tables of seats as people save them: text taken apart into lines and cells, the line that names the columns, and which column is
//! which. What is sent to the server is written anew; it knows which line of the file each of its lines is.

import Papa from 'papaparse';
import type { Plan } from '$admin/shared/plans/plan';

/** A line with anything in it, by its number in the file; of a spreadsheet also the colours of its cells, and whether it is hidden or struck through. */
export type Line = { line: number; cells: string[]; fills?: string[]; hidden?: boolean; struck?: boolean; hasStrayQuote?: boolean };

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

/** Takes a text apart. A line with a stray quotation mark may have swallowed the next ones, so its file must be refused. */
export function linesOf(text: string, delimiter: string): Line[] {
  const lines: Line[] = [];
  let line = 1;
  // Papa Parse takes one kind of line end, but a file that was edited by hand may have several.
  Papa.parse(text.replace(/\r\n?/g, '\n') + '\n', {
    delimiter,
    newline: '\n',
    step({ data, errors }) {
      const cells = data.map((cell) => plain(cell.trim()));
      // After a space, a quotation mark does not keep a cell's commas together.
      const isBroken = errors.length > 0 || data.some((cell) => /^ +"[^"]*$/.test(cell));
      if (cells.some(Boolean)) lines.push(isBroken ? { line, cells, hasStrayQuote: true } : { line, cells });
      line += data.join('').split('\n').length;
    },
  });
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
  if (named) return linesOf(text.slice(named[0].length), named[1] as string).map((row) => ({ ...row, line: row.line + 1 }));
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

/** The table for the server, and for each of its lines, from 1, the one of the file that it comes from. */
export function csvOf(lines: Line[], header: number, columns: readonly Column[], cell: (line: Line, column: Column) => string): { text: string; from: number[] } {
  const seats = lines.map((line) => columns.map((column) => cell(line, column).replace(/[\r\n]+/g, ' ')));
  return { text: `${Papa.unparse([columns, ...seats], { newline: '\n' })}\n`, from: [0, header, ...lines.map(({ line }) => line)] };
}

/** Papa Parse's own pattern misses a formula after a space, and one in a cell of several lines. */
const FORMULA = /^\s*[=+@-]|^[\t\r\n]/;

/** A file for spreadsheets. What begins like a formula is led by an apostrophe, which `plain` takes away again. */
export function csvForExcel(rows: readonly (readonly unknown[])[]): string {
  const quotes = (cell: unknown) => String(cell).includes(';');
  // Excel takes it for UTF-8 by its mark.
  return `\ufeff${Papa.unparse(rows, { escapeFormulae: FORMULA, quotes })}\r\n`;
}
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
  return csvForExcel([COLUMNS, ...seats, ...standing]);
}
