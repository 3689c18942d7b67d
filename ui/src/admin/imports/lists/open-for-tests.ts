// Opens a list as the page does, and answers its questions as staff would.
import { listOf } from '$admin/imports/customers/read-for-tests';
import { columnsIn, type Fields, withMeaning } from './columns';
import type { Kind, Row } from './list-kind';
import { rowsIn } from './read-rows';
import { mappingsOf, openValues } from './values';

export function opened<R extends Row>(kind: Fields & Pick<Kind<R>, 'rowsOf'>, ...text: string[]) {
  const { lines, header } = listOf(...text);
  let columns = columnsIn(kind, lines, header);
  const answers: Record<string, string> = {};
  const mappings = () => mappingsOf(kind, { lines, header, columns, answers });
  const target = kind.fields.target?.choices?.[0]?.id;
  return {
    columns: () => columns,
    rows: () => rowsIn(kind, { lines, header, columns, mappings: mappings(), first: 'day', target }),
    /** The headings and values that the page asks about. */
    questions: () => [
      ...columns.flatMap(({ asks, heading }) => (asks ? heading : [])),
      ...openValues(mappings()).map(({ text }) => text),
    ],
    choose(heading: string, meaning: string): void {
      columns = withMeaning(kind, columns, columns.find((column) => column.heading === heading)?.at ?? -1, meaning);
    },
    answer(byValue: Record<string, string>): void {
      for (const { key, text } of openValues(mappings())) if (text in byValue) answers[key] = byValue[text] ?? '';
    },
  };
}
