// Reads the tables of a spreadsheet or a text file.
import { t } from 'texts:admin-text-files';
import { headingLine } from '$admin/imports/customers/columns';
import { MEANT } from '$admin/imports/customers/headings';
import { NotASheet, type Sheet, sheetsOf } from '$admin/shared/spreadsheets/sheets';
import { type Line, tableOf } from '$admin/shared/spreadsheets/table';
import { type CharsetChoice, textOf } from '$admin/shared/spreadsheets/text';

/** There are no `sheets` until the `charset` is chosen, if the file needs one. */
export type Tables = { sheets?: Sheet[]; charset?: CharsetChoice };
/** What differs between files of people and files of tickets. */
export type Format = {
  accept: string;
  sheetsOf: (bytes: ArrayBuffer) => Promise<Sheet[]>;
  linesOf: (text: string) => Line[];
  headingLine: (lines: Line[]) => number;
};
/** Its message is shown to staff. */
export class Unreadable extends Error {}

const BYTES_MAX = 40 * 1024 * 1024;

export const PEOPLE: Format = {
  accept: '.csv,.tsv,.txt,.xlsx,.ods',
  async sheetsOf(bytes) {
    const sheets = await sheetsOf(bytes, { withZeros: true });
    if (sheets.some(({ isCut }) => isCut)) throw new NotASheet('large');
    return sheets;
  },
  linesOf: (text) => tableOf(text, MEANT),
  headingLine,
};

/** Throws `NotASheet` or `Unreadable` if the file cannot be read. */
export async function tablesOf(file: Blob, format = PEOPLE, chosenCharset?: string): Promise<Tables> {
  if (file.size > BYTES_MAX) throw new NotASheet('large');
  const bytes = await file.arrayBuffer();
  const [first, second] = new Uint8Array(bytes);
  // A spreadsheet is a ZIP archive, or has the format of Excel before 2007.
  if ((first === 0x50 && second === 0x4b) || (first === 0xd0 && second === 0xcf)) {
    return { sheets: await format.sheetsOf(bytes) };
  }
  const { text, charset } = textOf(bytes, chosenCharset);
  if (text === undefined) {
    if (charset) return { charset };
    throw new Unreadable(t('text_file.unreadable'));
  }
  if (!text.trim()) throw new NotASheet('other');
  const lines = format.linesOf(text);
  const broken = lines.find(({ hasStrayQuote }) => hasStrayQuote);
  if (broken) throw new Unreadable(t('text_file.stray_quote', { line: String(broken.line) }));
  return { sheets: [{ name: '', lines }], charset };
}
