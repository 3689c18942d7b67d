// The text of a cell, without the marks that spreadsheets and exporting programs add.
import { tidy } from './columns';
import { unescaped } from './unescape-cell';

/** What programs write into an empty cell. Outlook has a date of zeros, and Eventbrite asks for details later. */
const NOTHING = /^(#?[Nn]\/[Aa]|NULL|null|\\N|Info Requested|0+[./-]0+[./-]0+( [0:]+)?)$/;

/** Most cells need no cleaning, and a long list has a million of them. */
const PLAIN = /^[A-Za-z\d][A-Za-z\d@.]*( [A-Za-z\d.]+){0,8}$/;

export function cleaned(cell: string): string {
  if (PLAIN.test(cell)) return NOTHING.test(cell) ? '' : cell;
  return unescaped(cell.replaceAll('_x000D_', ''))
    .split(/\r\n?|\n/)
    .map((line) => tidy(line.replace(/\p{Cc}/gu, ' ')))
    .join('\n')
    .trim()
    .replace(NOTHING, '');
}

/** Google Contacts joins several values in one cell. Empty ones are kept, because they line up with other cells. */
export const valuesIn = (text: string): string[] =>
  text.includes(':::') ? text.split(':::').map((value) => value.trim()) : [text];

/** Like the server, it takes only ASCII before the @. */
export const isEmail = (text: string): boolean => /^[\w.!#$%&'*+/=?^`{|}~-]+@[^\s@.]+(\.[^\s@.]+)+\.?$/.test(text);
