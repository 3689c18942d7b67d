// Turns the lines of a list of members into rows, as the server takes them.
import type { Schemas } from '../../../api/client';
import { cleaned } from '../../customers/import/cells';
import { type AnyColumn, columnsIn as customerColumnsIn } from '../../customers/import/columns';
import { type Detail, DETAILS } from '../../customers/import/headings';
import {
  type Reason as CustomerReason,
  reasonOf as customerReasonOf,
  rowsOf as customersOf,
} from '../../customers/import/rows';
import { whole } from '../../moving/columns';
import { type First, whenOf } from '../../moving/when';
import { languageOf } from '../../renewal/import/rows';
import { type Line, meant, squeezed } from '../../venues/table';

export const FIELDS = ['valid_until', 'member_number', 'language'] as const;
type Field = (typeof FIELDS)[number];
export type Column = AnyColumn & { meaning: Detail | Field | '' };

export const OWN_REASONS = ['no_day', 'valid_until', 'member-number-taken', 'other-member-number'] as const;
export type Reason = CustomerReason | (typeof OWN_REASONS)[number];
export type Row = { line: number; member: Schemas['ImportedMember']; refused?: Reason };

const HEADINGS = meant<Field | 'name'>({
  name: 'member membername mitglied mitgliedsname üye üyeadi',
  valid_until: `validuntil validto until expires expiry expirydate expireson expiration expirationdate enddate end ends lastday paiduntil renewaldate membershipend membershipends membershipexpiry gültigbis gueltigbis bis ablauf ablaufdatum ende enddatum bezahltbis mitgliedbis bitiş bitiştarihi geçerliliktarihi songün`,
  member_number: `number no membernumber memberno memberid membershipnumber membershipno membershipid cardnumber cardno nummer nr mitgliedsnummer mitgliedsnr mitgliedernummer ausweisnummer kartennummer üyeno üyenumarasi üyelikno üyeliknumarasi kartno`,
  language: 'language preferredlanguage sprache korrespondenzsprache dil',
});
const isDetail = (meaning: string): meaning is Detail => DETAILS.some((detail) => detail === meaning);

/** The import of members takes no consents, so the columns about marketing are left out. */
export function columnsIn(lines: Line[], header: number): Column[] {
  const columns = customerColumnsIn(lines, header);
  const hasName = columns.some(({ meaning }) => meaning === 'name' || meaning === 'last_name');
  return columns.map((column) => {
    const own = HEADINGS.get(squeezed(column.heading)) ?? '';
    const meaning = isDetail(column.meaning) ? column.meaning : own === 'name' && hasName ? '' : own;
    return { ...column, meaning, isUnsure: false, forbids: false };
  });
}

/** Returns two days if `first` is needed to decide, and none if the text is no date. */
export const daysOf = (text: string, first?: First): string[] =>
  // A year alone would be read as a spreadsheet's number for a day.
  /^\d{4}$/.test(whole(text)) ? [`${whole(text)}-12-31`] : whenOf(text, '', first).map((day) => day.slice(0, 10));

/** `usualDay` is the last day for lines that have none. */
type Reading = { header: number; columns: Column[]; first: First; usualDay: string };

export function rowsOf(lines: Line[], { header, columns, first, usualDay }: Reading): Row[] {
  const details = columns.flatMap(({ meaning, ...column }) => (isDetail(meaning) ? { ...column, meaning } : []));
  const cellsOf = new Map(lines.map(({ line, cells }) => [line, cells]));
  const places = FIELDS.map((field) => columns.find(({ meaning }) => meaning === field)?.at ?? -1);
  return customersOf(lines, header, details).map(({ line, details, refused }) => {
    const [until = '', number = '', language = ''] = places.map((at) => cleaned(cellsOf.get(line)?.[at] ?? ''));
    const day = until ? daysOf(until, first)[0] : usualDay;
    const member = { details, valid_until: day ?? '', number: whole(number), language: languageOf(language) };
    return { line, member, refused: refused ?? (day ? undefined : until ? 'valid_until' : 'no_day') };
  });
}

export const reasonOf = (code: string): Reason =>
  code === 'membership-end' ? 'valid_until' : (OWN_REASONS.find((one) => one === code) ?? customerReasonOf(code));
