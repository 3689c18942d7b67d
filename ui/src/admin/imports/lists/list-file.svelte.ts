// The file that staff have chosen to import, and how it is read: its sheet, its headings and its columns.
import { t } from 'texts:admin-customers+admin-moving';
import type { First } from '$admin/imports/tickets/when';
import { NotASheet, type Sheet } from '$admin/shared/spreadsheets/sheets';
import type { Line } from '$admin/shared/spreadsheets/table';
import type { CharsetChoice } from '$admin/shared/spreadsheets/text';
import { type Column, type Menu, withMeaning } from './columns';
import { type Format, tablesOf, Unreadable } from './read-tables';

export class ListFile {
  file: File | undefined = $state.raw();
  tables: Sheet[] | undefined = $state.raw();
  /** Set for a file that is not in Unicode. It has no tables until staff have chosen. */
  charset: CharsetChoice | undefined = $state.raw();
  error = $state('');
  sheet = $state(0);
  /** The line with the headings, or 0. */
  header = $state(0);
  columns: Column[] = $state.raw([]);
  /** What staff have said about dates such as 05/06. */
  first: First | undefined = $state();
  readonly sheets = $derived(this.tables ?? []);
  readonly lines = $derived(this.sheets[this.sheet]?.lines ?? []);

  constructor(
    readonly format: Format,
    readonly menu: () => Menu,
    private readonly columnsIn: (lines: Line[], header: number) => Column[],
  ) {}

  take(file: File): Promise<void> {
    this.file = file;
    this.charset = undefined;
    return this.read();
  }

  /** Opens the visible sheet in which most columns are recognised. */
  async read(chosenCharset?: string): Promise<void> {
    this.error = '';
    try {
      const read = this.file && (await tablesOf(this.file, this.format, chosenCharset));
      [this.tables, this.charset] = [read?.sheets, read?.charset];
    } catch (thrown) {
      this.tables = this.charset = undefined;
      this.error = whyUnreadable(thrown);
    }
    const knownColumns = ({ lines, hidden }: Sheet) =>
      hidden ? -1 : this.columnsIn(lines, this.format.headingLine(lines)).filter(({ meaning }) => meaning).length;
    const known = this.sheets.length > 1 ? this.sheets.map(knownColumns) : [0];
    this.chooseSheet(known.indexOf(Math.max(...known)));
  }

  chooseSheet(sheet: number): void {
    this.sheet = sheet;
    this.first = undefined;
    this.chooseHeader(this.format.headingLine(this.lines));
  }
  chooseHeader(line: number): void {
    this.header = line;
    this.columns = this.columnsIn(this.lines, line);
  }
  chooseMeaning(at: number, meaning: string): void {
    this.columns = withMeaning(this.menu(), this.columns, at, meaning);
  }
  chooseFirst(first: First | undefined): void {
    this.first = first;
  }
}

function whyUnreadable(thrown: unknown): string {
  if (thrown instanceof Unreadable) return thrown.message;
  const why = thrown instanceof NotASheet ? thrown.why : 'other';
  return why === 'other' ? t('cus.import.unreadable') : t(`moving.file.${why}`);
}
