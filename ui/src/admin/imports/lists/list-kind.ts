// What a kind of list declares, so that one reader and one page can import it.
import type { Details } from '$admin/shared/customers/customer';
import type { Row as Person } from '$admin/imports/customers/rows';
import type { First } from '$admin/imports/tickets/when';
import type { Column } from './columns';
import type { Mode, Outcome, Run } from './batch-import.svelte';
import type { Template } from './template';

export type Link = { href: string; name: string };

/** A value is taken for a choice if it is its `name`, or `also`. */
export type Choice = { id: string; name: string; also?: string };

export type Field = {
  label: () => string;
  /** They are matched against a heading's words, in lower case and without accents. An earlier one wins. */
  headings: RegExp[];
  /** A heading that may mean this field, so that the page asks. */
  vague?: RegExp;
  /** Whether several columns can have it. */
  repeats?: boolean;
  /** Staff say which of these each value means. */
  choices?: Choice[];
  /** The choice for a value that has no choice's name. */
  guess?: (text: string) => string | undefined;
  /** The days that a value may mean, if the field is a date. */
  days?: (text: string) => string[];
};

/** `refused` says why it is left out, and `target` is the ID of its subscription or scheme. */
export type Row = { line: number; details: Details; refused?: string; target?: string };
/** A line of the file. For a field with choices, `cell` returns the ID of the chosen one. */
export type Entry = { person: Person & Row; cell: (field: string) => string; first: First };

export type Kind<R extends Row = Row, T extends Run<R> = Run<R>> = {
  /** Those beside a customer's details. The choices of `target` are what the lines are imported into. */
  fields: Record<string, Field>;
  /** A list with consents is about anybody. Other lists are about people who may have left. */
  hasConsents?: boolean;
  /** Its lines need no names, so the page does not ask which column has them. */
  mayLackNames?: boolean;
  /** Its English headings are those of the export. None of its headings needs a question. */
  template: Template;
  /** Corrects the guesses by what the columns hold. */
  refined?: (columns: Column[], valuesOf: (column: Column) => string[]) => Column[];
  rowsOf: (entry: Entry) => R[];
  start: (rows: R[], mode: Mode) => T;
  words: () => {
    /** The label of the fields in a column's menu. */
    menu?: string;
    nothing: string;
    /** The question about a column that decides what is imported, if the list is not about people. */
    filter?: (column: string) => string;
    outcomes: Partial<Record<Outcome, string>>;
    /** What happens to somebody whose outcome is `completed`. */
    changed: string;
    /** What happens to somebody who gets a further seat. */
    added?: string;
    /** Whether it is worth saying that two lines are about one person. */
    hasOneLineEach: boolean;
  };
  /** What is stored beside the details. */
  describe?: (row: R) => string[];
  /** What else staff should know about a row that was sent. */
  remarksOn?: (row: R, run: T) => string[];
  /** Why a row is left out. `usual` is what any list would say. */
  whyRefused: (row: R, usual: string, run: T) => string;
  /** The label of the button that imports, unless there is nothing to import. */
  action: (n: number, run: T) => string | undefined;
};
