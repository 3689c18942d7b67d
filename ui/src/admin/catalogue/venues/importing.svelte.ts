//! A file on its way to a seating plan: what is in it, which column is which, and what the server says of it. It outlives the page, so
//! that nothing is lost when a session ends meanwhile. Deliberately not here: how it looks (`Import.svelte`).
import { t } from 'texts:admin-text-files';
import { client, given, type Schemas } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';
import { toldStaff } from '$lib/api/problem';
import { isDrawn, tableOfDrawing } from './drawn';
import { type Made, ofForm, ofTable, seatsIn } from './making';
import { seatBySeat } from './ranges';
import type { NotASheet, Sheet } from '$admin/shared/spreadsheets/sheets';
import { type Column, COLUMNS, columnsOf, csvOf, headerOf, isNamed, type Line, missing, type Remembered, squeezed, tableOf } from '$admin/shared/spreadsheets/table';
import { type CharsetChoice, textOf } from '$admin/shared/spreadsheets/text';
import { isAboutPlan, keep, Trial } from './trial.svelte';
import { word } from './words';

type Plan = Schemas['Plan'];
/** What the server says of the file, with the seats and lines that it is about. */
export type Finding = { text: string; is: 'wrong' | 'odd'; seats: number[]; lines: number[] };

/** What the server takes, and so what is read at all of a text; spreadsheets are packed. */
const BYTES_MAX = 16 * 1024 * 1024;
const CHOSEN = 'usher.plan-columns';
/** What plans of files were called, so that the same file is the same plan. */
const CALLED = 'usher.plan-names';
const KEPT_MAX = 200;
/** Names that programs give to sheets. */
const USUAL_SHEET = /^(sheet|tabelle|table|blatt|sayfa|tablo)?\s*\d*$/i;

export class Importing {
  file = $state('');
  name = $state('');
  /** Why the file cannot be read. */
  refused = $state('');
  sheets: Sheet[] = $state.raw([]);
  sheet = $state(0);
  /** Whether the sheet is drawn like the hall, with a seat in each cell. */
  drawn = $state(false);
  header = $state(0);
  columns: (Column | '')[] = $state([]);
  /** For all seats, where the table has no such column. */
  all = $state({ section: '', category: '' });
  charset: CharsetChoice | undefined = $state.raw();
  json: string | undefined = $state.raw();
  /** The plan at last, and whether the venue had it already. */
  done: { plan: Plan; known: boolean } | undefined = $state.raw();
  readonly trial = new Trial();
  private bytes: ArrayBuffer | undefined;
  /** Which line of the file each line of what was sent is. */
  private from: number[] = [];

  constructor(readonly venue: string) {}

  readonly asksCharset = $derived(!!this.charset && !this.charset.chosen);
  private readonly written = $derived(this.sheets[this.sheet]?.lines ?? []);
  readonly canBeDrawn = $derived(isDrawn(this.written));
  /** The section where the table has none: as the sheet is called, if somebody named it. */
  private readonly usual = $derived.by(() => {
    const name = this.sheets[this.sheet]?.name.trim() ?? '';
    return USUAL_SHEET.test(name) ? word('venues.stalls') : name;
  });
  readonly lines = $derived(this.drawn ? tableOfDrawing(this.written, { section: this.usual, usual: word('venues.usual'), category: (n) => word('venues.category.next', { n }) }) : this.written);
  readonly rows = $derived(this.lines.filter(({ line }) => line > this.header));
  readonly names = $derived(this.lines.find(({ line }) => line === this.header)?.cells ?? []);
  readonly has = $derived(new Set<string>([...this.columns, ...(this.all.section.trim() ? ['section'] : []), ...(this.all.category.trim() ? ['category'] : [])]));
  readonly missing = $derived(this.json === undefined && this.file ? missing(this.has) : []);
  /** One line for each seat: positions are given for single ones alone. */
  private readonly seats = $derived(this.columns.includes('seat') && !this.columns.includes('x') ? seatBySeat(this.rows, this.columns.indexOf('seat')) : this.rows);
  readonly made: Made | undefined = $derived.by(() => {
    if (this.json === undefined) return this.rows.length && !this.missing.length ? ofTable(this.seats, this.cell) : undefined;
    try {
      return ofForm(JSON.parse(this.json));
    } catch {
      return undefined;
    }
  });
  readonly findings: Finding[] = $derived.by(() => {
    const { problem, answer } = this.trial;
    const wrong = problem && isAboutPlan(problem) ? [this.finding(toldStaff(problem), 'wrong')] : [];
    return [...wrong, ...(answer?.warnings ?? []).map((text) => this.finding(text, 'odd'))];
  });

  /** What a line says under a column. What is said for all seats is not said of titles and totals. */
  readonly cell = (line: Line, column: Column): string => {
    const at = this.columns.indexOf(column);
    if (at >= 0) return line.cells[at] ?? '';
    if (column !== 'section' && column !== 'category') return '';
    const says = (of: Column) => !!line.cells[this.columns.indexOf(of)];
    return (says('row') && says('seat')) || (column === 'category' && says('area')) ? this.all[column].trim() : '';
  };

  private finding(said: string, is: Finding['is']): Finding {
    const text = this.json === undefined ? said.replace(/\bline (\d+)/g, (_, n: string) => `line ${this.from[Number(n)] ?? n}`) : said;
    return { text, is, seats: this.made ? seatsIn(text, this.made) : [], lines: this.json === undefined ? [...text.matchAll(/\bline (\d+)/g)].map((found) => Number(found[1])) : [] };
  }

  async take(file: File): Promise<void> {
    Object.assign(this, { file: file.name, name: stored<Record<string, string>>(CALLED, {})[file.name] ?? file.name.replace(/\.\w+$/, '').replace(/[_-]+/g, ' ').trim(), refused: '', sheets: [], json: undefined, charset: undefined, done: undefined });
    this.trial.ask();
    if (file.size > BYTES_MAX) return void (this.refused = word('venues.file.large'));
    this.bytes = await file.arrayBuffer();
    const [first, second] = new Uint8Array(this.bytes);
    // `PK`, or what Excel wrote before 2007.
    if ((first === 0x50 && second === 0x4b) || (first === 0xd0 && second === 0xcf)) {
      const { sheetsOf } = await import('$admin/shared/spreadsheets/sheets');
      try {
        this.sheets = await sheetsOf(this.bytes);
      } catch (error) {
        this.refused = word(`venues.file.${(error as NotASheet).why ?? 'other'}`);
        return;
      }
      if (this.sheets.some(({ isCut }) => isCut)) {
        this.sheets = [];
        this.refused = word('venues.file.cut');
        return;
      }
      const whole = ({ lines }: Sheet) => !missing(new Set(columnsOf(lines.find(({ line }) => line === headerOf(lines))?.cells ?? [], stored<Remembered>(CHOSEN, {})))).length;
      const table = this.sheets.findIndex(whole);
      this.choose(Math.max(0, table < 0 ? this.sheets.findIndex(({ lines }) => isNamed(lines) || isDrawn(lines)) : table));
    } else this.read();
  }

  /** Reads the text, in a character set if one was chosen. */
  read(chosen?: string): void {
    if (!this.bytes) return;
    const { text, charset } = textOf(this.bytes, chosen);
    this.charset = charset;
    if (text === undefined) return void (this.refused = charset ? '' : t('text_file.unreadable'));
    if (/^\s*[{[]/.test(text)) {
      this.json = text;
      return this.ask();
    }
    const lines = tableOf(text);
    const broken = lines.find(({ hasStrayQuote }) => hasStrayQuote);
    if (broken) return void (this.refused = t('text_file.stray_quote', { line: String(broken.line) }));
    this.sheets = [{ name: '', lines }];
    this.choose(0);
  }

  choose(sheet: number): void {
    this.sheet = sheet;
    this.draw(this.canBeDrawn && !isNamed(this.written));
  }
  /** Reads the sheet as a drawing, or as a table. */
  draw(drawn: boolean): void {
    this.drawn = drawn;
    this.headed(headerOf(this.lines));
  }
  /** The names of the columns are in this line; 0: there are none. */
  headed(line: number): void {
    this.header = line;
    const width = Math.max(0, ...this.lines.slice(0, 50).map(({ cells }) => cells.length));
    const found = columnsOf(this.names, stored<Remembered>(CHOSEN, {}));
    this.columns = Array.from({ length: width }, (_, i) => found[i] ?? '');
    // Where a column may yet turn out to be the missing one nothing is assumed.
    const known = this.names.length > 0 && this.names.every((name, i) => !name || this.columns[i]);
    this.all = { section: known && this.columns.includes('seat') ? this.usual : '', category: known ? word('venues.usual') : '' };
    this.ask();
  }
  /** A field is this column, and no other is. It is so for the next file as well. */
  map(field: number, column: Column | ''): void {
    this.columns = this.columns.map((of, i) => (i === field ? column : of === column ? '' : of));
    const chosen = Object.entries({ ...stored<Remembered>(CHOSEN, {}), ...Object.fromEntries(this.names.flatMap((name, i) => (squeezed(name) ? [[squeezed(name), this.columns[i] ?? '']] : []))) });
    store(CHOSEN, Object.fromEntries(chosen.slice(-KEPT_MAX)));
    this.ask();
  }

  private send(preview: boolean): Promise<Plan> {
    const columns = COLUMNS.filter((column) => this.has.has(column));
    const csv = this.json === undefined ? csvOf(this.seats, this.header, columns, this.cell) : undefined;
    if (csv) this.from = csv.from;
    const body = csv?.text ?? this.json;
    const query = { ...(preview ? { preview } : {}), ...(this.json === undefined && this.name.trim() ? { name: this.name.trim() } : {}) };
    const headers = { 'content-type': this.json === undefined ? 'text/csv; charset=utf-8' : 'application/json' };
    return given(client.POST('/api/v1/venues/{venue}/plans', { params: { path: { venue: this.venue }, query }, headers, body: body as never, bodySerializer: (text) => text as unknown as BodyInit }));
  }

  /** Has the server look at it. */
  ask(): void {
    this.trial.ask(this.missing.length ? undefined : () => this.send(true));
  }

  async save(): Promise<void> {
    if (!this.trial.answer) return;
    this.done = await keep(this.venue, this.trial.answer, () => this.send(false));
    const called = { ...stored<Record<string, string>>(CALLED, {}), [this.file]: this.name.trim() };
    store(CALLED, Object.fromEntries(Object.entries(called).slice(-KEPT_MAX)));
  }
}

let last: Importing | undefined;
/** What is under way for a venue. */
export const importing = (venue: string): Importing => (last = last?.venue === venue && !last.done ? last : new Importing(venue));
