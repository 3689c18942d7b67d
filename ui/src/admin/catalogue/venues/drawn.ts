//! Halls that somebody drew in a spreadsheet, with a seat in each cell: they become a table of seats where they stand. What stands
//! beside a row is its name, what stands above rows their section, and what is painted in one colour has one price.
import { ROW_GAP, SEAT_GAP } from './making';
import type { Line } from '$admin/shared/spreadsheets/table';

/** A sheet is such a drawing if so many lines have so many seats. */
const [ROWS_LEAST, SEATS_LEAST] = [2, 5];
/** That is found out from so many lines. */
const LOOKED_AT = 200;
const NUMBER = /^\d{1,4}$/;
/** `A1`, `A-1` or `AA 12`, with a price band before or after it. Audience1st marks a wheelchair space with a plus. */
const NAMED = /^(?:(?<before>[^:]+):\s*)?(?<row>[a-z]{1,2})[ ./–-]{0,3}(?<number>\d{1,4}[a-z]?)(?<plus>\+)?(?:[\s:/(–-]+(?<after>\p{L}[^()]*)\)?)?$/iu;
const STAGE = /^(bühne|buehne|stage|sahne|leinwand|screen|perde|orchester|orchestra)/i;
const TITLE = /plan|\d{4}/i;
/** `Reihe A`, `1. Reihe` and `Row 12:` are called A, 1 and 12. */
const rowName = (text: string): string => text.replace(/\b(reihe|row|sıra|sira)\b/gi, '').replace(/^[\s.:]+|[\s.:]+$/g, '') || text;
/** Longer names are none of rows. */
const ROW_NAME_MAX = 3;

type Cell = { column: number; text: string; fill: string; named?: Named };
/** What a cell such as `A1` says about its seat. */
type Named = { row: string; number: string; category: string; attributes: string };
type Row = { line: number; seats: Cell[]; texts: Cell[] };
/** What is called so where the drawing does not say. */
export type Names = { section: string; usual: string; category: (n: number) => string };

function namedIn(text: string): Named | undefined {
  const { row, number = '', before, after, plus } = NAMED.exec(text)?.groups ?? {};
  return row ? { row: row.toUpperCase(), number, category: (before ?? after ?? '').trim(), attributes: plus ? 'wheelchair' : '' } : undefined;
}

/** Whether a cell is a seat: a number, a row with a number, or else the mark that is there most often, such as x. */
function seatsAre(lines: Line[]): (text: string) => boolean {
  const counts = new Map<string, number>();
  for (const text of lines.slice(0, LOOKED_AT).flatMap(({ cells }) => cells)) {
    const kind = NUMBER.test(text) ? 'number' : NAMED.test(text) ? 'named' : text.length === 1 ? text.toLowerCase() : '';
    if (kind) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const [most] = [...counts].reduce((a, b) => (b[1] > a[1] ? b : a), ['number', 0]);
  if (most === 'named') return (text) => NAMED.test(text);
  return most === 'number' ? (text) => NUMBER.test(text) : (text) => text.toLowerCase() === most;
}
export function isDrawn(lines: Line[]): boolean {
  const isSeat = seatsAre(lines);
  return lines.slice(0, LOOKED_AT).filter(({ cells }) => cells.filter(isSeat).length >= SEATS_LEAST).length >= ROWS_LEAST;
}

/** Whether the numbers of a column are names of rows: another one in each row, and most of them there again among its seats. */
function namesRows(rows: Row[], column: number): boolean {
  const own = rows.flatMap(({ seats }) => seats.filter((seat) => seat.column === column).map(({ text }) => ({ text, again: seats.filter((seat) => seat.text === text).length > 1 })));
  return own.length > 1 && own.length >= rows.length * 0.8 && new Set(own.map(({ text }) => text)).size === own.length && own.filter(({ again }) => again).length * 2 > own.length;
}
const ends = (rows: Row[]): [number, number] => {
  const columns = rows.flatMap(({ seats }) => seats.map(({ column }) => column));
  return [columns.reduce((a, b) => Math.min(a, b), Infinity), columns.reduce((a, b) => Math.max(a, b), -Infinity)];
};
const isBefore = (a: string, b: string): boolean => a.length < b.length || (a.length === b.length && a < b);

/** Which blocks the columns belong to, where numbers begin anew beyond an aisle. */
function blocksOf(rows: Row[]): ((column: number) => number) | undefined {
  if (!rows.some(({ seats }) => new Set(seats.map(({ text }) => text)).size < seats.length)) return undefined;
  const used = new Set(rows.flatMap(({ seats }) => seats.map(({ column }) => column)));
  const starts = [...used].filter((column) => !used.has(column - 1)).sort((a, b) => a - b);
  return starts.length > 1 ? (column) => starts.filter((start) => start <= column).length : undefined;
}

/** What the colours of seats are called: by a legend, which has them too, or else one after another. */
function pricesOf(rows: Row[], others: Row[], right: number, names: Names): Map<string, string> {
  const fills = [...new Set(rows.flatMap(({ seats }) => seats.map(({ fill }) => fill)))];
  const legend = [...others.map(({ texts }) => texts), ...rows.map(({ texts }) => texts.filter(({ column }) => column > right + 1))];
  const said = (fill: string) => {
    for (const cells of fill ? legend : []) {
      const at = cells.findIndex((cell) => cell.fill === fill);
      const found = at < 0 ? undefined : cells.slice(at).find(({ text }) => text);
      if (found) return found.text;
    }
    return undefined;
  };
  const called = fills.map((fill) => [fill, said(fill)] as const);
  return fills.length > 1 || called[0]?.[1] ? new Map(called.map(([fill, name], i) => [fill, name ?? names.category(i + 1)])) : new Map();
}

/** The table of a drawing: its first line names the columns. */
export function tableOfDrawing(lines: Line[], names: Names): Line[] {
  const isSeat = seatsAre(lines);
  let breaks = 0;
  const read = lines.map(({ line: inFile, cells, fills }): Row => {
    // In a text file, which has no colours, line breaks within cells count as lines.
    const line = inFile - breaks;
    if (!fills) breaks += cells.join('').split('\n').length - 1;
    const all = cells.map((text, column) => ({ column, text, fill: fills?.[column] ?? '' }));
    return { line, seats: all.filter(({ text }) => isSeat(text)).map((seat) => ({ ...seat, named: namedIn(seat.text) })), texts: all.filter(({ text, fill }) => !isSeat(text) && (text || fill)) };
  });
  // `Total 240` and `Best 45` are no rows.
  const isRow = ({ seats, texts }: Row) => seats.length > 1 || (seats.length === 1 && texts.every(({ text }) => rowName(text).length <= ROW_NAME_MAX));
  const rows = read.filter(isRow);
  const others = read.filter((row) => !isRow(row));
  const numbered = new Map<Row, string>();
  for (const column of isSeat('1') ? ends(rows) : []) {
    if (!namesRows(rows, column)) continue;
    for (const row of rows) {
      const name = row.seats.find((seat) => seat.column === column)?.text;
      if (name) numbered.set(row, name);
      row.seats = row.seats.filter((seat) => seat.column !== column);
    }
  }
  const [left, right] = ends(rows);
  const [blocks, prices] = [blocksOf(rows), pricesOf(rows, others, right, names)];

  let section = names.section;
  const legend = new Set(prices.values());
  const heads = new Map(others.flatMap(({ line, texts }) => {
    const said = [...new Set(texts.map(({ text }) => text).filter((text) => text && !legend.has(text) && !STAGE.test(text) && !TITLE.test(text)))];
    return said.length === 1 ? [[line, said[0] as string] as const] : [];
  }));
  const all = new Set(rows);
  const named = read.flatMap((row) => {
    section = heads.get(row.line) ?? section;
    if (!all.has(row)) return [];
    const words = row.texts.filter(({ text }) => text);
    const before = words.filter(({ column }) => column < (row.seats[0]?.column ?? 0));
    const own = row.seats[0]?.named?.row;
    if (own) return [{ ...row, name: own, section: before.find(({ text }) => rowName(text).length > ROW_NAME_MAX)?.text ?? section }];
    const name = before.at(-1) ?? words.find(({ column }) => column > (row.seats.at(-1)?.column ?? 0) && column <= right + 1);
    return [{ ...row, name: name ? rowName(name.text) : (numbered.get(row) ?? ''), section: before.length > 1 ? (before[0] as Cell).text : section }];
  });

  const stage = others.find(({ texts }) => texts.some(({ text }) => STAGE.test(text)))?.line;
  const [first, last] = [named[0], named.at(-1)];
  // Plans have the stage above: one with the stage below is turned around.
  const turned = stage === undefined ? isBefore(last?.name ?? '', first?.name ?? '') : stage > (last?.line ?? 0);
  const said = rows.flatMap(({ seats }) => seats.flatMap((seat) => seat.named ?? []));
  const hasPrices = prices.size > 0 || said.some(({ category }) => category);
  const hasAttributes = said.some(({ attributes }) => attributes);
  const table = named.flatMap((row, r) => row.seats.map((seat, s) => {
    const x = SEAT_GAP * (turned ? right - seat.column + 1 : seat.column - left + 1);
    const y = ROW_GAP * (turned ? (last?.line ?? 0) - row.line + 1 : row.line - (first?.line ?? 0) + 1);
    const name = seat.named?.row ?? (row.name || String(turned ? named.length - r : r + 1));
    const number = seat.named?.number ?? (isSeat('1') ? seat.text : String(s + 1));
    const category = seat.named?.category || (prices.get(seat.fill) ?? names.usual);
    return [blocks ? `${row.section} ${blocks(seat.column)}` : row.section, name, number, String(x), String(y), ...(hasPrices ? [category] : []), ...(hasAttributes ? [seat.named?.attributes ?? ''] : [])];
  }));
  return [['section', 'row', 'seat', 'x', 'y', ...(hasPrices ? ['category'] : []), ...(hasAttributes ? ['attributes'] : [])], ...table].map((cells, i) => ({ line: i + 1, cells }));
}
