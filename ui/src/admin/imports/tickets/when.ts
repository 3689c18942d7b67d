//! Reads dates and times as ticket systems and spreadsheets write them. Pure.
import { squeezed } from '$admin/shared/spreadsheets/table';

/** Which number comes first in `05/06/2027`. */
export type First = 'day' | 'month';

/** Spreadsheets count days from 1899-12-30; this is 1970-01-01. */
const SERIAL_DAYS = 25_569;
const MONTHS = [
  'january januar jänner ocak', 'february februar şubat', 'march märz mrz mart', 'april nisan', 'may mai mayis', 'june juni haziran', 'july juli temmuz', 'august ağustos',
  'september eylül', 'october oktober ekim', 'november kasim', 'december dezember aralik',
].map((names) => names.split(' '));
const YEAR_FIRST = /(?<year>\d{4})[-/.](?<month>\d{1,2})[-/.](?<day>\d{1,2})/;
const YEAR_LAST = /(?<!\d)(?<day>\d{1,2})(?<mark>[-/.])\s?(?<month>\d{1,2})[-/.]\s?(?<year>\d{4}|\d{2})(?!\d)/;
const FORMS = [
  YEAR_FIRST, YEAR_LAST,
  /(?<![\d:])(?<day>\d{1,2})(?:st|nd|rd|th)?[-./\s]*(?<month>\p{L}{3,})[-.,/\s]*(?<year>\d{4}|\d{2})(?![\d:.])/u,
  /(?<month>\p{L}{3,})\.?\s*(?<day>\d{1,2})(?:st|nd|rd|th)?,?\s+(?<year>\d{4})/u,
  /^(?<year>20\d\d)(?<month>\d\d)(?<day>\d\d)(?!\d)/,
];

const isFraction = (time: string): boolean => /^0?[.,]\d+$/.test(time);
const isSerial = (date: string): boolean => /^\d{5}([.,]\d+)?$/.test(date);
const numberOf = (text: string): number => Number(text.replace(',', '.'));
const two = (text: string | number): string => String(text).padStart(2, '0');

/** The day, if the calendar has it. */
function dayOf(year: string, month: string, day: string): string[] {
  const number = Number(month) || MONTHS.findIndex((names) => names.some((name) => name.startsWith(squeezed(month)))) + 1;
  const text = `${year.padStart(4, '20')}-${two(number)}-${two(day)}`;
  return new Date(text).getUTCDate() === Number(day) ? [text] : [];
}

/** The time in a text as `T19:30`; empty if there is none. */
function clockOf(text: string): string {
  if (isFraction(text)) return new Date(Math.round(numberOf(text) * 1_440) * 60_000).toISOString().slice(10, 16);
  const [, hours, minutes = '00', half] = /(?:^|[^\d:])(\d{1,2})(?:[:.h](\d{2})|\s*(?=[ap]\.?m|uhr|h\b))(?::\d{2})?\s*(?:([ap])(?:\.?m)?\b)?/i.exec(text) ?? [];
  if (!hours || Number(hours) > 23 || Number(minutes) > 59) return '';
  return `T${two(half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : hours)}:${minutes}`;
}

/** Everything that a date may mean, as `2026-12-31`, `2026-12-31T19:30` or, if it has a time zone, `2026-12-31T18:30Z`. */
export function whenOf(date: string, time = '', first?: First): string[] {
  const zoned = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)([\d:.]*) ?(Z|UTC|[+-]\d\d(?::?\d\d)?)$/.exec(date);
  // Without the `T` and the seconds, `19:30-22:00` is a start and an end.
  if (zoned && !time && (date[10] === 'T' || zoned[3] || !zoned[4]?.startsWith('-'))) {
    const exact = Date.parse(`${zoned[1]}T${zoned[2]}${zoned[4]?.replace('UTC', 'Z').replace(/^.\d\d$/, '$&:00')}`);
    if (exact) return [`${new Date(exact).toISOString().slice(0, 16)}Z`];
  }
  if (isSerial(date)) return whenOf(new Date(Math.round((numberOf(date) - SERIAL_DAYS) * 1_440) * 60_000).toISOString().slice(0, 16), time);
  if (!date) return time ? whenOf(time, '', first) : [];
  for (const form of FORMS) {
    const found = form.exec(date);
    if (!found) continue;
    const { year = '', month = '', day = '', mark = '.' } = found.groups ?? {};
    // With full stops, the day comes first everywhere.
    const days = [...new Set([...dayOf(year, month, day), ...(mark === '.' ? [] : dayOf(year, day, month))])];
    // Spreadsheets add midnight to a date that has no time.
    const clock = clockOf(time.replace(form, ' ').replace(/^\d{5}(?=[.,])/, '')) || clockOf(date.replace(found[0], ' ')).replace('T00:00', '');
    return (first === 'day' ? days.slice(0, 1) : first === 'month' ? days.slice(-1) : days).map((of) => of + clock);
  }
  return [];
}

/** A cell with a spreadsheet's number for a day or time written as that day or time. */
export const readable = (cell: string): string => (isSerial(cell) ? whenOf(cell).join().replace('T', ' ') : isFraction(cell) ? clockOf(cell).slice(1) : cell);

/** Which number comes first in a file, if dates such as `31/12/2026` show it and none disagrees. */
export function firstIn(dates: Iterable<string>): First | undefined {
  const seen = new Set<First>();
  for (const date of dates) {
    const { day, month, mark = '.' } = YEAR_LAST.exec(date)?.groups ?? {};
    if (mark !== '.' && Number(day) > 12) seen.add('day');
    if (mark !== '.' && Number(month) > 12) seen.add('month');
  }
  return seen.size === 1 ? [...seen][0] : undefined;
}
