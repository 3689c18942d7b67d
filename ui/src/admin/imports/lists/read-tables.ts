// Reads the tables of a spreadsheet or a text file.
import { countHeadings, headingLine } from '$admin/imports/customers/columns';
import { MEANT } from '$admin/imports/customers/headings';
import { NotASheet, type Sheet, sheetsOf } from '$admin/shared/spreadsheets/sheets';
import { type Line, tableOf } from '$admin/shared/spreadsheets/table';
import { CODE_PAGES, type CodePage, decoded, isBinary, textOf } from '$admin/shared/spreadsheets/text';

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

/** What a wrong code page makes of a letter: a sign or a capital within a word, or a letter of another alphabet. */
const GARBLED = [
  /\p{L}(?:[^\p{L}\p{ASCII}\s‘’´–—…·\u00ad]|ƒ)+\p{L}/gu,
  /\p{L}(?!\p{ASCII})\p{Lu}\p{Ll}/gu,
  /[a-z][\p{sc=Cyrillic}\p{sc=Greek}]/giu,
];
const countGarbled = (text: string) => GARBLED.flatMap((sign) => text.match(sign) ?? []).length;

/** The code page with the most recognised headings, and then the fewest garbled words. In a tie it is the `usual` one. */
function likeliestPage(bytes: ArrayBuffer, usual: CodePage, format: Format): CodePage {
  const start = bytes.slice(0, HEADING_BYTES);
  const pages = [usual, ...(Object.keys(CODE_PAGES) as CodePage[])];
  const tried = pages.map((page) => {
    const text = decoded(start, page);
    return { page, headings: format.countHeadings(text), garbled: countGarbled(text) };
  });
  return tried.sort((a, b) => b.headings - a.headings || a.garbled - b.garbled)[0]?.page ?? usual;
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
