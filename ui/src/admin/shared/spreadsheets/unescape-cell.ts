// Removes the apostrophes with which an export keeps a spreadsheet from changing its text.

/** Exports put an apostrophe before what a spreadsheet would take for a formula, also after a separator. */
const BEFORE_FORMULA = /((?:^|[,;\t\r\n])[ "]*)'(?=[=+@＝＋－＠-])/g;
const BEFORE_NUMBER = /^'(?=\D*\d)(?=[\d\s.,:/()%+eE-]+$)/;

export const unescaped = (cell: string): string => cell.replace(BEFORE_FORMULA, '$1').replace(BEFORE_NUMBER, '');
