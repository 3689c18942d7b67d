// The text of a cell, without the marks that spreadsheets and exporting programs add.
import { tidy } from '../../moving/columns';

/** What programs write into an empty cell. Outlook has a date of zeros, and Eventbrite asks for details later. */
const NOTHING = /^(#?[Nn]\/[Aa]|NULL|null|\\N|Info Requested|0+[./-]0+[./-]0+( [0:]+)?)$/;
/** Exports put an apostrophe before what a spreadsheet would take for a formula, also after a separator. */
const BEFORE_FORMULA = /((?:^|[,;\t\r\n])[ "]*)'(?=[=+@＝＋－＠-])/g;
const BEFORE_NUMBER = /^'(?=\D*\d)(?=[\d\s.,:/()%+eE-]+$)/;

export const cleaned = (cell: string): string =>
  cell
    .replaceAll('_x000D_', '')
    .replace(BEFORE_FORMULA, '$1')
    .replace(BEFORE_NUMBER, '')
    .split(/\r\n?|\n/)
    .map((line) => tidy(line.replace(/\p{Cc}/gu, ' ')))
    .join('\n')
    .trim()
    .replace(NOTHING, '');

/** Google Contacts joins several values in one cell. Empty ones are kept, because they line up with other cells. */
export const valuesIn = (text: string): string[] => text.split(':::').map((value) => value.trim());

export const isEmail = (text: string): boolean => /^[^\s@]+@[^\s@.]+(\.[^\s@.]+)+\.?$/.test(text);
