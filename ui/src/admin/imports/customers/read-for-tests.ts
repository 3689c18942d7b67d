// Reads a list as the page does when staff keep the suggested columns.
import { tableOf } from '$admin/shared/spreadsheets/table';
import { columnsIn, headingLine } from './columns';
import { MEANT } from './headings';
import { type Row, rowsOf } from './rows';

export function listOf(...text: string[]) {
  const lines = tableOf(text.join('\r\n'), MEANT);
  const header = headingLine(lines);
  return { lines, header, columns: columnsIn(lines, header) };
}

export function read(...text: string[]): Row[] {
  const { lines, header, columns } = listOf(...text);
  return rowsOf(lines, header, columns);
}

/** Such as `+email -post` for somebody who allows e-mail and refuses post. */
export const wishes = ({ consents }: Row): string =>
  consents.map(({ channel, granted }) => (granted ? '+' : '-') + channel).join(' ');
