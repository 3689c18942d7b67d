// Turns the lines of a file into the rows of any kind of list.
import { LANGUAGES } from '$lib/i18n/words.svelte';
import { cleaned } from '$admin/shared/spreadsheets/cells';
import type { Column as CustomerColumn } from '$admin/imports/customers/columns';
import { detailsOf } from '$admin/imports/customers/details';
import { saysTotal } from '$admin/imports/customers/records';
import { rowsOf as peopleIn } from '$admin/imports/customers/rows';
import { t } from 'texts:admin-moving';
import { type First, whenOf } from '$admin/imports/tickets/when';
import { type Line, squeezed } from '$admin/shared/spreadsheets/table';
import type { Column } from './columns';
import type { Choice, Field, Kind, Row } from './list-kind';
import { answerFor, FILTER, LEAVE_OUT, type Mapping } from './values';

/** `target` is for a file that has no column for it. */
export type Reading = {
  lines: Line[];
  header: number;
  columns: Column[];
  mappings: Mapping[];
  first: First;
  target?: string;
};

export function rowsIn<R extends Row>(kind: Pick<Kind<R>, 'fields' | 'rowsOf'>, reading: Reading): R[] {
  const { lines, header, columns, mappings, first } = reading;
  const own = columns.filter(({ meaning }) => meaning in kind.fields);
  const others = columns.map((one) => (own.includes(one) || one.meaning === FILTER ? { ...one, meaning: '' } : one));
  const people = new Map(peopleIn(lines, header, others as CustomerColumn[]).map((person) => [person.line, person]));
  const details = detailsOf(() => [], { main: '', others: [] });

  return lines.flatMap(({ line, cells, hidden, struck }) => {
    const textOf = ({ at, heading }: Column) => (cells[at] === heading ? '' : cleaned(cells[at] ?? ''));
    const known = people.get(line);
    // A seat or a card without a name is reported, unlike a title or a total.
    if (!known && (line <= header || !own.some(textOf) || saysTotal(cells.find(Boolean)))) return [];
    const answers = mappings.map((mapping) => answerFor(mapping, textOf(mapping.column)) ?? LEAVE_OUT);
    const cell = (field: string) =>
      answers[mappings.findIndex(({ column }) => column.meaning === field)] ??
      own.flatMap((column) => (column.meaning === field && textOf(column)) || []).join(', ');
    const fault = hidden || struck ? 'hidden' : 'name';
    const person = known ?? { line, details, consents: [], overruled: [], refused: fault };
    const refused = answers.includes(LEAVE_OUT) && person.refused !== 'heading' ? 'left_out' : person.refused;
    return kind.rowsOf({ person: { ...person, refused, target: cell('target') || reading.target }, cell, first });
  });
}

/** The days that a text may mean, as they are written there, whatever its time zone is. */
export const daysIn = (text: string, first?: First): string[] =>
  whenOf(text.replace(/^(\d{4}-\d\d-\d\d)[T ].*/, '$1'), '', first).map((day) => day.slice(0, 10));

/** The column that names each line's subscription or scheme. */
export const targetField = (label: () => string, headings: RegExp[], choices: Choice[]): Field => ({
  label,
  headings,
  choices,
  guess: (text) => (!text && choices.length === 1 ? choices[0]?.id : undefined),
});

export const LANGUAGE: Field = {
  label: () => t('moving.column.language'),
  headings: [/(language|locale|sprache|\bdili?)$/],
};
const TAGS = Object.keys(LANGUAGES);
/** Each language of the pages by what any of them calls it. */
const LANGUAGE_NAMES = new Map(
  TAGS.flatMap((speaker) => {
    const names = new Intl.DisplayNames([speaker], { type: 'language' });
    return TAGS.map((tag) => [squeezed(names.of(tag) ?? tag), tag] as const);
  }),
);
/** Browsers shorten a code of three letters, such as `deu` or `ger`, to the one of two. */
function tagOf(text: string): string | undefined {
  const code = /^([a-z]{2,3})([-_][a-z]{2})?$/i.exec(text)?.[1];
  const tag = code && new Intl.Locale(code).language;
  return code?.length === 2 ? code.toLowerCase() : TAGS.find((one) => one === tag);
}
/** Somebody whose language is not recognised is written to in the venue's own. */
export const languageOf = (text: string): string | undefined => LANGUAGE_NAMES.get(squeezed(text)) ?? tagOf(text);
