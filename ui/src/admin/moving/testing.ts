//! Reads a table as the page does, for the tests in this folder.
import { headerOf, type Line, tableOf } from '../venues/table';
import { columnsIn, entriesOf, MEANT } from './columns';
import { showsIn } from './shows';

export function read(file: string | Line[]) {
  const lines = typeof file === 'string' ? tableOf(file, MEANT) : file;
  const header = headerOf(lines, MEANT);
  const names = lines.find(({ line }) => line === header)?.cells ?? [];
  const columns = columnsIn(names);
  const rows = entriesOf(columns, names, lines.filter(({ line }) => line > header));
  return { columns, rows, shows: showsIn(rows) };
}
