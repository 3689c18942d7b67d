// Reads the tables of a spreadsheet or a text file.
import { NotASheet, type Sheet, sheetsOf } from '../../venues/sheets';
import { tableOf } from '../../venues/table';
import { type CodePage, isBinary, textOf } from '../../venues/text';
import { MEANT } from './headings';

/** `page` is set if the encoding had to be guessed. */
export type Tables = { sheets: Sheet[]; page?: CodePage };
const BYTES_MAX = 40 * 1024 * 1024;

/** Throws `NotASheet` if the file cannot be read in full. */
export async function tablesOf(file: Blob, language: string, chosen?: CodePage): Promise<Tables> {
  if (file.size > BYTES_MAX) throw new NotASheet('large');
  const bytes = await file.arrayBuffer();
  const [first, second] = new Uint8Array(bytes);
  // A spreadsheet is a ZIP archive, or has the format of Excel before 2007.
  if ((first === 0x50 && second === 0x4b) || (first === 0xd0 && second === 0xcf)) {
    const sheets = await sheetsOf(bytes, { withZeros: true });
    if (sheets.some(({ isCut }) => isCut)) throw new NotASheet('large');
    return { sheets };
  }
  const { text, page } = textOf(bytes, language, chosen);
  if (isBinary(text) || !text.trim()) throw new NotASheet('other');
  return { sheets: [{ name: '', lines: tableOf(text, MEANT) }], page };
}
