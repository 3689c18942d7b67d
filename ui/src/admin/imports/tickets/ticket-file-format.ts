// How the shared reader reads a file of sold tickets, and which meanings its columns can have.
import { store, stored } from '$lib/api/storage';
import { type Column as ListColumn, give, type Menu } from '$admin/imports/lists/columns';
import { type Format, PEOPLE, Unreadable } from '$admin/imports/lists/read-tables';
import { NotASheet, sheetsOf } from '$admin/shared/spreadsheets/sheets';
import { headerOf, isNamed, type Line, type Remembered, squeezed, tableOf } from '$admin/shared/spreadsheets/table';
import { type Column, COLUMNS, columnsIn, MEANT, rivalsIn } from '$admin/shared/spreadsheets/columns';
import { REPEATABLE } from '$admin/shared/spreadsheets/headings';
import { recordsIn } from '$admin/shared/spreadsheets/records';
import { tableOfPretix } from './pretix';
import { t } from 'texts:admin-moving';

const CHOSEN = 'usher.moving-columns';
const KEPT_MAX = 500;
const COLUMNS_MAX = 500;

const namesIn = (lines: Line[], header: number) => lines.find(({ line }) => line === header)?.cells ?? [];

export const TICKETS: Format = {
  accept: `${PEOPLE.accept},.json`,
  sheetsOf: (bytes) => sheetsOf(bytes, { withHidden: true }),
  linesOf(text) {
    const isJson = /^\s*[{[]\s*["{[]|\{\s*"event"\s*:/.test(text.slice(0, 500));
    const lines = isJson ? tableOfPretix(text) : tableOf(text, MEANT);
    if (!lines) throw new Unreadable(t('moving.file.json'));
    // A stray quotation mark can make one line of a whole file, and its refusal says what to correct.
    const hasStrayQuote = lines.some((line) => line.hasStrayQuote);
    if (lines.length < 2 && !hasStrayQuote && !isNamed(lines, MEANT)) throw new NotASheet('other');
    return lines;
  },
  headingLine: (lines) => headerOf(lines, MEANT),
};

export const ticketMenu = (): Menu => ({
  fields: Object.fromEntries(
    COLUMNS.map((one) => [
      one,
      { label: () => t(`moving.column.${one}`), repeats: REPEATABLE.some((other) => other === one) },
    ]),
  ),
  isOwnOnly: true,
});

/** The columns that have a heading or data. Those with an equal claim to a meaning are asked about. */
export function ticketColumns(lines: Line[], header: number, remembered = stored<Remembered<Column>>(CHOSEN, {})) {
  const names = namesIn(lines, header);
  const rows = recordsIn(
    names,
    lines.filter(({ line }) => line > header),
  );
  const found = columnsIn(names, remembered, rows);
  const width = lines.reduce((most, { cells }) => Math.max(most, Math.min(cells.length, COLUMNS_MAX)), 0);
  const columns = Array.from({ length: width }, (_, at): ListColumn => {
    const sample = rows.find(({ cells }) => cells[at])?.cells[at] ?? '';
    return { at, heading: names[at] ?? '', sample, meaning: found[at] ?? '' };
  });
  for (const [meaning, places] of rivalsIn(names, remembered, rows)) {
    const rivals = columns.filter(({ at }) => places.includes(at));
    const filled = rivals.filter(({ sample }) => sample);
    for (const rival of filled.length ? rivals : []) rival.meaning = '';
    give(meaning, filled, filled.length === 1);
  }
  return columns.filter(({ heading, sample }) => heading || sample);
}

/** The columns that may have the customers' names, if no column is read as names yet. */
export function nameCandidates(columns: ListColumn[]): ListColumn[] {
  const hasNames = columns.some(
    ({ meaning, asks, sample }) => sample && ['name', 'first_name'].includes(asks ?? meaning),
  );
  return hasNames ? [] : columns.filter(({ meaning, sample }) => !meaning && /\p{L}/u.test(sample));
}

/** The next file with these headings is read in the same way. */
export function rememberColumns(columns: ListColumn[]): void {
  const chosen = columns.filter(({ heading }) => squeezed(heading)).map((one) => [squeezed(one.heading), one.meaning]);
  const all = Object.entries({ ...stored<Remembered<Column>>(CHOSEN, {}), ...Object.fromEntries(chosen) });
  store(CHOSEN, Object.fromEntries(all.slice(-KEPT_MAX)));
}

/** The meaning of each place in a line. */
export function meaningsOf(columns: ListColumn[]): (Column | '')[] {
  const meanings = Array<Column | ''>((columns.at(-1)?.at ?? -1) + 1).fill('');
  for (const { at, meaning } of columns) meanings[at] = COLUMNS.find((one) => one === meaning) ?? '';
  return meanings;
}
