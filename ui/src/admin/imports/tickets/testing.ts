//! Reads a table as the page does, for the tests in this folder.
import { headerOf, type Line, tableOf } from '$admin/shared/spreadsheets/table';
import { entriesOf, MEANT } from '$admin/shared/spreadsheets/columns';
import { meaningsOf, ticketColumns } from './ticket-file-format';
import { type Answers, reviewOf } from './review';
import { showsIn } from './shows';

export function read(file: string | Line[], answers: Answers = {}) {
  const lines = typeof file === 'string' ? tableOf(file, MEANT) : file;
  const header = headerOf(lines, MEANT);
  const names = lines.find(({ line }) => line === header)?.cells ?? [];
  const below = lines.filter(({ line }) => line > header);
  const columns = meaningsOf(ticketColumns(lines, header, {}));
  const rows = entriesOf(columns, names, below);
  return { columns, rows, shows: showsIn(rows), review: reviewOf({ lines, header, columns, entries: rows }, answers) };
}
