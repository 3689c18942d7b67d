// What an import has to say about single lines: why they are left out, whom they join, and what they change.
import { t } from 'texts:admin-customers+admin-lists';
import { contactLine } from '$admin/shared/customers/customer';
import { personKey } from '$admin/imports/customers/refusals';
import { reasonOf, sharedAddresses } from '$admin/imports/customers/rows';
import { fold } from '$admin/kit/fold';
import type { Kind, Row } from './list-kind';
import type { Run } from './batch-import.svelte';

/** `about` helps staff to recognise the line. */
export type Note = { line: number; text: string; about: string[] };

/** Finds the lines that name somebody again. */
export function repeatedPeople<R extends Row>(rows: R[]): { row: R; first: R }[] {
  const firsts = new Map<string, R>();
  return rows.flatMap((row) => {
    // Members with only a name are told apart by their membership numbers.
    if (!personKey(row)) return [];
    const key = [row.target, personKey(row), fold(row.details.name), row.details.number].join('\n');
    const first = firsts.get(key);
    if (!first) firsts.set(key, row);
    return first ? { row, first } : [];
  });
}

export function notesOf<R extends Row, T extends Run<R>>(kind: Kind<R, T>, run: T): Note[] {
  const { changed, added = changed, hasOneLineEach } = kind.words();
  const note = (row: R, text: string): Note => ({
    line: row.line,
    text,
    about:
      row.refused === 'heading'
        ? [row.details.name]
        : [row.details.name, ...(kind.describe?.(row) ?? []), contactLine(row.details)],
  });
  const usualWhy = (row: R) => t(`cus.refused.${reasonOf(row.refused)}`);
  const leftOut = new Set(run.refused.map(({ line }) => line));
  const rows = run.rows.filter(({ line }) => !leftOut.has(line));
  return [
    ...run.refused.map((row) => note(row, kind.whyRefused(row, usualWhy(row), run))),
    ...run.rows.flatMap((row) => kind.remarksOn?.(row, run).map((text) => note(row, text)) ?? []),
    ...run.joined.map((row) => note(row, t('cus.import.joined'))),
    ...(run.mode.households ? [] : sharedAddresses(rows)).map(({ row, first }) =>
      note(row, t('cus.import.shared', { name: first.details.name, line: first.line })),
    ),
    ...(hasOneLineEach ? repeatedPeople(rows) : []).map(({ row, first }) =>
      note(row, t('lists.repeated', { line: first.line })),
    ),
    ...run.changed.map(({ row, isAdded }) => note(row, isAdded ? added : changed)),
  ];
}
