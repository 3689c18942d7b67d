// The file that staff have chosen to import, and which of its sheets is read.
import { language } from '../../i18n/words.svelte';
import { word as moving } from '../moving/words';
import { NotASheet, type Sheet } from '../venues/sheets';
import type { Line } from '../venues/table';
import type { CodePage } from '../venues/text';
import { word } from 'texts:admin-customers';
import { headingLine } from '../customers/import/columns';
import { type Tables, tablesOf } from './file';

export const ACCEPTED = '.csv,.tsv,.txt,.xlsx,.ods';

export class ListFile {
  file: File | undefined = $state.raw();
  tables: Tables | undefined = $state.raw();
  error = $state('');
  sheet = $state(0);
  /** Whether people of different names at one e-mail address become a household instead of one customer. */
  households = $state(true);
  readonly lines = $derived(this.tables?.sheets[this.sheet]?.lines ?? []);
  /** Staff may correct this guess. */
  header = $derived(headingLine(this.lines));
  readonly otherSheets = $derived(
    this.tables?.sheets.filter((_, at) => at !== this.sheet).map(({ name }) => name) ?? [],
  );

  constructor(private readonly columnsIn: (lines: Line[], header: number) => { meaning: string }[]) {}

  take(field: HTMLInputElement): Promise<void> {
    this.file = field.files?.[0];
    // The same file can then be chosen again, once it has been corrected.
    field.value = '';
    return this.read();
  }

  async read(page?: CodePage): Promise<void> {
    const knownColumns = ({ lines }: Sheet) =>
      this.columnsIn(lines, headingLine(lines)).filter(({ meaning }) => meaning).length;
    this.error = '';
    try {
      const tables = (this.tables = this.file && (await tablesOf(this.file, language(), page)));
      const known = tables && tables.sheets.length > 1 ? tables.sheets.map(knownColumns) : [0];
      this.sheet = known.indexOf(Math.max(...known));
    } catch (thrown) {
      this.tables = undefined;
      this.error =
        thrown instanceof NotASheet && thrown.why !== 'other'
          ? moving(`moving.file.${thrown.why}`)
          : word('cus.import.unreadable');
    }
  }
}
