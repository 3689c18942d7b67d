//! Spreadsheets as tables: `.xlsx` (Excel) and `.ods` (LibreOffice) are XML files in a zip archive, which the browser unpacks itself.
//! Loaded when somebody brings one. Of formats only this is read: which cells are dates, leading zeros, what is hidden or struck through, and the colours
//! of cells, in which halls show their prices.
import { unzipSync } from 'fflate';
import { shownDigits } from './excel-digits';
import type { Line } from './table';

/** `hiddenColumns` count from 0. `isCut`: it has more lines or columns than are read. */
export type Sheet = { name: string; lines: Line[]; hidden?: boolean; hiddenColumns?: number[]; isCut?: boolean };
/** What is no such file, with what to do instead; the key of its words. */
export class NotASheet extends Error {
  constructor(readonly why: 'old' | 'other' | 'large') {
    super(why);
  }
}

/** Unpacked, all that is read of a file may be so large: a plan of 100,000 places has a tenth of it. */
const BYTES_MAX = 200 * 1024 * 1024;
/** A plan has no more lines, and a table no more columns that matter. */
const [LINES_MAX, CELLS_MAX] = [200_000, 200];
/** The first bytes of Excel's format before 2007, which files with a password have too. */
const OLD = 0xe011cfd0;
/** A row without values. Excel writes one for every line that has a format, which may be a million. */
const EMPTY_ROW = /<(?:\w+:)?row\s[^<>]*?(?:\/>|>(?:\s*<(?:\w+:)?c\b[^<>]*(?:\/>|><\/(?:\w+:)?c>))*\s*<\/(?:\w+:)?row>)/g;
/** So many of them are read, because merged cells reach into them. */
const EMPTY_ROWS_MAX = 2_000;

/** Drops empty rows from a sheet's XML. One without a number stays. */
export function withoutEmptyRows(xml: string): string {
  let seen = 0;
  return xml.replace(EMPTY_ROW, (row) => (++seen > EMPTY_ROWS_MAX && /^[^>]*\sr="/.test(row) ? '' : row));
}

class Zip {
  private left = BYTES_MAX;

  constructor(private readonly file: Uint8Array) {}

  has(name: string): boolean {
    let found = false;
    unzipSync(this.file, {
      filter(entry) {
        found ||= entry.name === name;
        return false;
      },
    });
    return found;
  }

  /** A file in it as XML; an empty one if there is none. */
  xml(name: string): Document {
    const { [name]: bytes } = unzipSync(this.file, {
      filter: (entry) => {
        if (entry.name !== name) return false;
        // fflate keeps no more bytes than an entry declares.
        this.left -= entry.originalSize;
        if (this.left < 0) throw new NotASheet('large');
        return true;
      },
    });
    return new DOMParser().parseFromString(bytes ? withoutEmptyRows(new TextDecoder().decode(bytes)) : '<none/>', 'application/xml');
  }
}

const all = (of: Document | Element, name: string): Element[] => [...of.getElementsByTagNameNS('*', name)];
const own = (of: Element, name: string): Element[] => [...of.children].filter((child) => child.localName === name);
const named = (of: Element, name: string): string => [...of.attributes].find((attribute) => attribute.localName === name)?.value ?? '';
/** Cells that are one below another, such as a row's letter beside all its seats, say the same. */
type Merged = { top: number; left: number; bottom: number; right: number };

function filled(lines: Line[], merged: Merged[]): Line[] {
  const by = new Map(lines.map((line) => [line.line, line.cells]));
  for (const { top, left, bottom, right } of merged) {
    const text = by.get(top)?.[left];
    if (!text || bottom === top) continue;
    for (let line = top; line <= Math.min(bottom, top + LINES_MAX); line++) for (let at = left; at <= Math.min(right, CELLS_MAX); at++) if (by.has(line)) (by.get(line) as string[])[at] ||= text;
  }
  return lines.map((line) => ({ ...line, cells: Array.from(line.cells, (cell) => cell ?? '') })).filter(({ cells }) => cells.some(Boolean));
}

/** `C12` as its column and line, from 0 and from 1. */
function placeOf(name: string): [number, number] {
  const [, letters = '', line = ''] = /^([A-Z]+)(\d+)$/.exec(name) ?? [];
  return [[...letters].reduce((n, c) => n * 26 + c.charCodeAt(0) - 64, 0) - 1, Number(line)];
}
const textOf = (of: Element): string => all(of, 't').filter((t) => t.parentElement?.localName !== 'rPh').map((t) => t.textContent).join('');

/** The colour of the cells of each style; empty where there is none, or white. */
function fillsOf(styles: Document): string[] {
  const fills = all(styles, 'fill').map((fill) => {
    const colour = all(fill, 'fgColor')[0];
    const said = ['rgb', 'theme', 'indexed', 'tint'].map((name) => colour?.getAttribute(name) ?? '');
    return /^(..)?FFFFFF$/i.test(said[0] ?? '') || said.join('') === '0' ? '' : said.join(' ').trim();
  });
  return all(styles, 'cellXfs').flatMap((of) => own(of, 'xf')).map((xf) => fills[Number(xf.getAttribute('fillId'))] ?? '');
}

/** Workbooks with the 1904 date system count their days from so many days later. */
const DAYS_TO_1904 = 1_462;
/** Built-in number formats that show a day (ECMA-376, `numFmt`). */
const DATE_FORMATS = ['14', '15', '16', '17', '22'];

/** Whether each style shows its number as a date. */
function datesOf(styles: Document): boolean[] {
  const custom = all(styles, 'numFmt').filter((format) => /[dy]/i.test(named(format, 'formatCode').replace(/"[^"]*"|\[[^\]]*\]|\\./g, '')));
  const formats = new Set([...DATE_FORMATS, ...custom.map((format) => named(format, 'numFmtId'))]);
  return all(styles, 'cellXfs').flatMap((of) => own(of, 'xf')).map((xf) => formats.has(named(xf, 'numFmtId')));
}

/** The number format of each style, unless it is a built-in one. */
function formatsOf(styles: Document): (string | undefined)[] {
  const codes = new Map(all(styles, 'numFmt').map((format) => [named(format, 'numFmtId'), named(format, 'formatCode')]));
  return all(styles, 'cellXfs').flatMap((of) => own(of, 'xf')).map((xf) => codes.get(named(xf, 'numFmtId')));
}

const isOn = (value: string | null): boolean => value === '1' || value === 'true';
/** Whether a row or column is hidden, by hand or by a filter, or has been dragged shut. */
const isHidden = (of: Element, size: string): boolean => isOn(of.getAttribute('hidden')) || Number(of.getAttribute(size) ?? 1) === 0;
const columnsFrom = (first: number, count: number): number[] => Array.from({ length: Math.min(count, CELLS_MAX - first) }, (_, i) => first + i);

/** Whether each style strikes its text through. */
function strikesOf(styles: Document): boolean[] {
  const fonts = all(styles, 'fonts').flatMap((of) => own(of, 'font')).map((font) => own(font, 'strike').some((strike) => isOn(strike.getAttribute('val') ?? '1')));
  return all(styles, 'cellXfs').flatMap((of) => own(of, 'xf')).map((xf) => fonts[Number(xf.getAttribute('fontId'))] ?? false);
}

function excel(zip: Zip, withHidden: boolean, withZeros: boolean): Sheet[] {
  const [book, links, shared, styles] = ['xl/workbook.xml', 'xl/_rels/workbook.xml.rels', 'xl/sharedStrings.xml', 'xl/styles.xml'].map((name) => zip.xml(name)) as [Document, Document, Document, Document];
  const [colours, strikes] = [fillsOf(styles), strikesOf(styles)];
  const targets = new Map(all(links, 'Relationship').map((link) => [link.getAttribute('Id'), link.getAttribute('Target') ?? '']));
  const texts = all(shared, 'si').map(textOf);
  const from1904 = all(book, 'workbookPr').some((of) => ['1', 'true'].includes(named(of, 'date1904'))) ? datesOf(styles) : [];
  const formats = withZeros ? formatsOf(styles) : [];
  const valueOf = (cell: Element): string => {
    const [type, value] = [cell.getAttribute('t'), own(cell, 'v')[0]?.textContent ?? ''];
    if (value && (type ?? 'n') === 'n' && from1904[Number(cell.getAttribute('s'))]) return String(Number(value) + DAYS_TO_1904);
    const format = formats[Number(cell.getAttribute('s'))];
    if (format && (type ?? 'n') === 'n') return shownDigits(value, format);
    // An error such as #N/A stays text, as in CSV: an empty price would mean the list price.
    return (type === 's' ? (texts[Number(value)] ?? '') : type === 'inlineStr' ? textOf(cell) : value).trim();
  };
  const sheets: Sheet[] = [];
  for (const sheet of all(book, 'sheet')) {
    const hidden = !!sheet.getAttribute('state')?.includes('idden');
    if (hidden && !withHidden) continue;
    // The link's id has the prefix of its own namespace, whatever that is called.
    const target = targets.get([...sheet.attributes].find((a) => a.localName === 'id' && a.prefix)?.value ?? '') ?? '';
    const page = zip.xml(target.startsWith('/') ? target.slice(1) : `xl/${target}`);
    let last = 0;
    const rows = all(page, 'row');
    let isCut = rows.slice(LINES_MAX).some((row) => row.textContent);
    const lines = rows.slice(0, LINES_MAX).map((row): Line => {
      last = Number(row.getAttribute('r')) || last + 1;
      const [cells, fills]: [string[], string[]] = [[], []];
      let struck = false;
      own(row, 'c').forEach((cell, i) => {
        const at = cell.getAttribute('r') ? placeOf(cell.getAttribute('r') ?? '')[0] : i;
        if (at >= 0 && at < CELLS_MAX) [cells[at], fills[at]] = [valueOf(cell), colours[Number(cell.getAttribute('s'))] ?? ''];
        else isCut ||= !!valueOf(cell);
        struck ||= !!cells[at] && !!strikes[Number(cell.getAttribute('s'))];
      });
      return { line: last, cells, fills, hidden: isHidden(row, 'ht'), struck };
    });
    const merged = all(page, 'mergeCell').map((cell): Merged => {
      const [from = '', to = from] = (cell.getAttribute('ref') ?? '').split(':');
      const [[left, top], [right, bottom]] = [placeOf(from), placeOf(to)];
      return { left, top, right, bottom };
    });
    const hiddenColumns = all(page, 'col').filter((col) => isHidden(col, 'width')).flatMap((col) => columnsFrom(Number(named(col, 'min')) - 1, Number(named(col, 'max')) - Number(named(col, 'min')) + 1));
    sheets.push({ name: sheet.getAttribute('name') ?? '', lines: filled(lines, merged), hidden, hiddenColumns, isCut });
  }
  return sheets;
}

function open(zip: Zip, withZeros: boolean): Sheet[] {
  const book = zip.xml('content.xml');
  const colours = new Map(all(book, 'style').map((style) => [named(style, 'name'), all(style, 'table-cell-properties').map((of) => named(of, 'background-color')).join('').replace(/^(transparent|#ffffff)$/, '')]));
  const stylesWith = (part: string, test: (of: Element) => boolean) => new Set(all(book, 'style').filter((style) => all(style, part).some(test)).map((style) => named(style, 'name')));
  const hiddenTables = stylesWith('table-properties', (of) => named(of, 'display') === 'false');
  const strikes = stylesWith('text-properties', (of) => !['', 'none'].includes(named(of, 'text-line-through-style')));
  const isCollapsed = (of: Element) => ['collapse', 'filter'].includes(named(of, 'visibility'));
  return all(book, 'table').map((table) => {
    let [column, isCut] = [0, false];
    const hiddenColumns = all(table, 'table-column').flatMap((of) => {
      const count = Number(named(of, 'number-columns-repeated')) || 1;
      column += count;
      return isCollapsed(of) ? columnsFrom(column - count, count) : [];
    });
    const [lines, merged]: [Line[], Merged[]] = [[], []];
    let line = 1;
    for (const row of all(table, 'table-row')) {
      const times = Number(named(row, 'number-rows-repeated')) || 1;
      const [cells, fills]: [string[], string[]] = [[], []];
      let [at, struck] = [0, false];
      for (const cell of [...row.children].filter((one) => one.localName.endsWith('table-cell'))) {
        const repeated = Number(named(cell, 'number-columns-repeated')) || 1;
        const shown = own(cell, 'p').map((p) => p.textContent).join(' ');
        const isNumber = named(cell, 'value-type') === 'float' && !(withZeros && /^[0+(][\d ()/-]+$/.test(shown));
        const text = (isNumber ? named(cell, 'value') : shown).trim();
        const spans = Number(named(cell, 'number-rows-spanned')) || 1;
        if (spans > 1) merged.push({ top: line, left: at, bottom: line + spans - 1, right: at + (Number(named(cell, 'number-columns-spanned')) || 1) - 1 });
        // Empty cells are repeated to the end of the sheet.
        const fill = colours.get(named(cell, 'style-name'));
        if (text || fill) for (let k = at; k < Math.min(at + repeated, CELLS_MAX); k++) [cells[k], fills[k]] = [text, fill ?? ''];
        at += repeated;
        struck ||= !!text && strikes.has(named(cell, 'style-name'));
        isCut ||= !!text && (at > CELLS_MAX || lines.length + times > LINES_MAX);
      }
      if (cells.length || times === 1) for (let k = 0; k < times && lines.length < LINES_MAX; k++) lines.push({ line: line + k, cells: [...cells], fills, hidden: isCollapsed(row), struck });
      line += times;
    }
    return { name: named(table, 'name'), lines: filled(lines, merged), hidden: hiddenTables.has(named(table, 'style-name')), hiddenColumns, isCut };
  });
}

/** The tables of a spreadsheet that have anything in them. `withZeros` reads postcodes and phone numbers as they are shown. Throws [`NotASheet`], or fflate's error if the archive is damaged. */
export async function sheetsOf(file: ArrayBuffer, { withHidden = false, withZeros = false } = {}): Promise<Sheet[]> {
  if (file.byteLength > 4 && new DataView(file).getUint32(0, true) === OLD) throw new NotASheet('old');
  const zip = new Zip(new Uint8Array(file));
  const sheets = zip.has('xl/workbook.xml') ? excel(zip, withHidden, withZeros) : zip.has('content.xml') ? open(zip, withZeros) : undefined;
  if (!sheets) throw new NotASheet('other');
  return sheets.filter(({ lines, hidden }) => lines.length && (withHidden || !hidden));
}
