// Reads the tables of a spreadsheet or a text file.
import { countHeadings, headingLine } from '../customers/import/columns';
import { MEANT } from '../customers/import/headings';
import { NotASheet, type Sheet, sheetsOf } from '../venues/sheets';
import { type Line, tableOf } from '../venues/table';
import { CODE_PAGES, type CodePage, isBinary, textOf } from '../venues/text';

/** `page` is set if the encoding had to be guessed. */
export type Tables = { sheets: Sheet[]; page?: CodePage };
/** What differs between files of people and files of tickets. */
export type Format = {
  accept: string;
  sheetsOf: (bytes: ArrayBuffer) => Promise<Sheet[]>;
  linesOf: (text: string) => Line[];
  /** How many headings are recognised at the start of a text. */
  countHeadings: (text: string) => number;
  headingLine: (lines: Line[]) => number;
};
/** Its message is shown to staff. */
export class Unreadable extends Error {}

const BYTES_MAX = 40 * 1024 * 1024;
const HEADING_BYTES = 16 * 1024;

export const PEOPLE: Format = {
  accept: '.csv,.tsv,.txt,.xlsx,.ods',
  async sheetsOf(bytes) {
    const sheets = await sheetsOf(bytes, { withZeros: true });
    if (sheets.some(({ isCut }) => isCut)) throw new NotASheet('large');
    return sheets;
  },
  linesOf: (text) => tableOf(text, MEANT),
  countHeadings: (text) => countHeadings(tableOf(text, MEANT)),
  headingLine,
};

/** The code page under which most headings are recognised. In a tie it is the `usual` one. */
function likeliestPage(bytes: ArrayBuffer, usual: CodePage, format: Format): CodePage {
  const start = bytes.slice(0, HEADING_BYTES);
  const pages = [usual, ...(Object.keys(CODE_PAGES) as CodePage[])];
  const counts = pages.map((page) => format.countHeadings(new TextDecoder(page).decode(start)));
  return pages[counts.indexOf(Math.max(...counts))] ?? usual;
}

/** Throws `NotASheet` or `Unreadable` if the file cannot be read. */
export async function tablesOf(file: Blob, language: string, chosen?: CodePage, format = PEOPLE): Promise<Tables> {
  if (file.size > BYTES_MAX) throw new NotASheet('large');
  const bytes = await file.arrayBuffer();
  const [first, second] = new Uint8Array(bytes);
  // A spreadsheet is a ZIP archive, or has the format of Excel before 2007.
  if ((first === 0x50 && second === 0x4b) || (first === 0xd0 && second === 0xcf)) {
    return { sheets: await format.sheetsOf(bytes) };
  }
  const assumed = textOf(bytes, language, chosen);
  const page = assumed.page && (chosen ?? likeliestPage(bytes, assumed.page, format));
  const { text } = page === assumed.page ? assumed : textOf(bytes, language, page);
  if (isBinary(text) || !text.trim()) throw new NotASheet('other');
  return { sheets: [{ name: '', lines: format.linesOf(text) }], page };
}
