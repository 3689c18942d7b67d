// Reads the tables of a spreadsheet or a text file.
import { NotASheet, type Sheet, sheetsOf } from '../venues/sheets';
import { tableOf } from '../venues/table';
import { CODE_PAGES, type CodePage, isBinary, textOf } from '../venues/text';
import { countHeadings } from '../customers/import/columns';
import { MEANT } from '../customers/import/headings';

/** `page` is set if the encoding had to be guessed. */
export type Tables = { sheets: Sheet[]; page?: CodePage };
const BYTES_MAX = 40 * 1024 * 1024;
const HEADING_BYTES = 16 * 1024;

/** The code page under which most headings are recognised. In a tie it is the `usual` one. */
function likeliestPage(bytes: ArrayBuffer, usual: CodePage): CodePage {
  const start = bytes.slice(0, HEADING_BYTES);
  const pages = [usual, ...(Object.keys(CODE_PAGES) as CodePage[])];
  const counts = pages.map((page) => countHeadings(tableOf(new TextDecoder(page).decode(start), MEANT)));
  return pages[counts.indexOf(Math.max(...counts))] ?? usual;
}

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
  const assumed = textOf(bytes, language, chosen);
  const page = assumed.page && (chosen ?? likeliestPage(bytes, assumed.page));
  const { text } = page === assumed.page ? assumed : textOf(bytes, language, page);
  if (isBinary(text) || !text.trim()) throw new NotASheet('other');
  return { sheets: [{ name: '', lines: tableOf(text, MEANT) }], page };
}
