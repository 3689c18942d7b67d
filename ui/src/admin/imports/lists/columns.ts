// Which column of a list is which. Where the headings leave a doubt, it is left to staff.
import { cleaned, isEmail } from '$admin/shared/spreadsheets/cells';
import { type AnyColumn, columnsIn as customerColumnsIn } from '$admin/imports/customers/columns';
import { detailOf, DETAILS, NAME_PARTS } from '$admin/imports/customers/headings';
import { wordsOf } from '$admin/imports/customers/marketing';
import type { Line } from '$admin/shared/spreadsheets/table';
import type { Field, Kind } from './list-kind';
import { FILTER, mayBeStatus, valuesOf } from './values';

export type Column = AnyColumn & {
  /** A meaning that it may have, or `PARTNER`. Nothing is imported until staff have decided. */
  asks?: string;
  /** It is stored, but also decides who is imported. */
  filters?: boolean;
};
export type Fields = Pick<Kind, 'fields' | 'hasConsents' | 'template' | 'refined'>;
/** The meanings that staff can choose. Unless it `isOwnOnly`, they include a customer's details and the filter. */
export type Menu = {
  label?: string;
  fields: Record<string, Pick<Field, 'label' | 'repeats'>>;
  hasConsents?: boolean;
  isOwnOnly?: boolean;
};

export const NUMBER = /^(no|nr|number|nummer|numara(si)?)$/;
const HAS_NUMBER = /\b(nr|number)\b|(\bno|nr|number)$|nummer|numara/;
/** Stands for a column that may name a second person. */
export const PARTNER = '#partner';
const FREE_TEXT = ['notes', 'tags'];
/** Several columns for one of the other details are joined, so nothing is lost. */
const SINGLE_DETAILS = ['number', 'salutation'];
const WHOSE = /^(member|subscriber|mitglieds?|abonnent(in|en)?|abone|uye) ?(adi$)?/;

const wordsIn = ({ heading }: Column) => wordsOf(heading).join(' ');
const isFree = ({ meaning, asks }: Column) => !meaning && !asks;
const isSingle = ({ fields }: Menu, meaning: string): boolean =>
  SINGLE_DETAILS.includes(meaning) || (meaning in fields && !fields[meaning]?.repeats);

export const isName = ({ meaning }: Column): boolean => NAME_PARTS.includes(meaning);
/** In a short list, a column of names may have been taken for a status. */
export const mayBeName = ({ meaning, sample }: Column): boolean =>
  ['', FILTER].includes(meaning) && /\p{L}/u.test(sample) && !isEmail(sample);
/** Whether nobody would get a name, although some column may have them. */
export const lacksNames = (columns: Column[]): boolean => !columns.some(isName) && columns.some(mayBeName);

/** Reads "Member name" and "user_email", and the "No." after a street that has none. */
function addDetails(columns: Column[], { hasConsents }: Fields): void {
  const has = (...wanted: string[]) => columns.some(({ meaning }) => wanted.includes(meaning));
  for (const column of columns.filter(({ meaning, isUnsure }) => !meaning && !isUnsure)) {
    const words = wordsIn(column);
    const before = columns.find(({ at }) => at === column.at - 1);
    const isAfterStreet = before?.meaning === 'postal_address' && !/\d/.test(before.sample);
    let detail = !hasConsents && WHOSE.test(words) ? detailOf(words.replace(WHOSE, '') || 'name') : undefined;
    if (isEmail(column.sample) && /mail|posta/.test(words)) detail = 'emails';
    if (isAfterStreet && NUMBER.test(words)) detail = 'house_number';
    if (detail && !has(detail) && !(detail === 'name' && has('last_name'))) column.meaning = detail;
  }
}

export function give(meaning: string, candidates: Column[], isSure: boolean): void {
  for (const column of candidates) Object.assign(column, isSure ? { meaning } : { meaning: '', asks: meaning });
}

/** The columns that have data below the headings. */
export function columnsIn(kind: Fields, lines: Line[], header: number): Column[] {
  const columns = customerColumnsIn(lines, header).map((column): Column => {
    const isKept = kind.hasConsents || DETAILS.some((detail) => detail === column.meaning);
    return isKept ? column : { ...column, meaning: '', isUnsure: false, forbids: false };
  });
  addDetails(columns, kind);
  const headings = lines.find(({ line }) => line === header)?.cells.map(cleaned) ?? [];
  const hasAll = (line: string) => line.split(',').every((heading) => headings.includes(heading));
  // An export of customers has more columns than the template, but also their IDs.
  const isExport =
    columns.some(({ sample }) => kind.hasConsents && /^cus_\w+$/.test(sample)) || hasAll(kind.template.headings.en);
  const isOurs = isExport || Object.values(kind.template.headings).some(hasAll);
  const free = (heading?: RegExp) => {
    // Some programs write the words of a heading as one.
    const loose = heading && new RegExp(heading.source.replace(/ \??/g, ' ?'));
    return columns.filter((one) => isFree(one) && loose?.test(wordsIn(one)));
  };

  const fields: [string, Pick<Field, 'headings' | 'vague' | 'repeats'>][] = Object.entries(kind.fields);
  for (const [meaning, { headings, repeats }] of fields) {
    const best = headings.map(free).find(({ length }) => length) ?? [];
    give(meaning, best, best.length === 1 || !!repeats);
  }
  for (const meaning of SINGLE_DETAILS) {
    const all = columns.filter((column) => column.meaning === meaning);
    give(meaning, all, all.length === 1);
  }
  for (const [meaning, { vague }] of [...fields, ['number', { vague: NUMBER }] as const]) {
    const isMissing = () => !columns.some((column) => [column.meaning, column.asks].includes(meaning));
    if (isMissing()) give(meaning, free(vague), isOurs);
    if (isMissing() && vague === NUMBER && !isExport) give(meaning, free(HAS_NUMBER), false);
  }
  const laterNames = columns.filter(isName).slice(1);
  const partners = laterNames.filter((column) => /\b[2-9]\b/.test(wordsIn(column)));
  give(PARTNER, partners, false);
  for (const column of isExport ? [] : columns) {
    const isUnused = isFree(column) && !column.isUnsure && !column.forbids;
    const isFreeText = !kind.hasConsents && FREE_TEXT.includes(column.meaning);
    if (!isUnused && !isFreeText) continue;
    const values = valuesOf(column, lines, header);
    if (isFreeText) column.filters = values.has('') || mayBeStatus(wordsIn(column), values);
    else if (mayBeStatus(wordsIn(column), values)) column.meaning = FILTER;
  }
  return kind.refined?.(columns, (column) => [...valuesOf(column, lines, header).keys()]) ?? columns;
}

/** Gives a column the meaning that staff have chosen. Any other column loses it, or is no longer asked about. */
export function withMeaning(menu: Menu, columns: Column[], at: number, meaning: string): Column[] {
  return columns.map((column) => {
    if (column.at === at) {
      return { ...column, meaning, asks: undefined, filters: false, isUnsure: false, isDismissed: !meaning };
    }
    const isRival = isSingle(menu, meaning) && [column.meaning, column.asks].includes(meaning);
    return isRival ? { ...column, meaning: '', asks: undefined } : column;
  });
}
