// Turns the lines of a list of subscribers into one row for each seat, as the server takes them.
import type { Schemas } from '../../../api/client';
import { LANGUAGES } from '../../../i18n/words.svelte';
import { cleaned } from '../../customers/import/cells';
import { type AnyColumn, columnsIn as customerColumnsIn } from '../../customers/import/columns';
import { type Detail, DETAILS } from '../../customers/import/headings';
import { personKey } from '../../customers/import/refusals';
import { type Reason as CustomerReason, rowsOf as customersOf } from '../../customers/import/rows';
import { MEANT as TICKET_HEADINGS, TOTAL, whole } from '../../moving/columns';
import { type First, whenOf } from '../../moving/when';
import { type Line, meant, squeezed } from '../../venues/table';
import { isDate, type Place, placesReader, type PlanRow } from './seats';

export const FIELDS = ['place', 'section', 'row', 'seat', 'ticket_type', 'since', 'language'] as const;
type Field = (typeof FIELDS)[number];
export type Column = AnyColumn & { meaning: Detail | Field | '' };

export const SEAT_REASONS = [
  'no_seat',
  'seat_is_date',
  'place',
  'since',
  'right-seat-taken',
  'right-seat-out-of-use',
  'right-without-price',
  'right-without-substitute',
  'right-type-unknown',
] as const;
export type Reason = CustomerReason | (typeof SEAT_REASONS)[number];
type Subscriber = Schemas['ImportedSubscriber'];
/** `text` is the seat as the preview names it. */
export type Row = { line: number; name: string; text: string } & (
  { subscriber: Subscriber; refused?: undefined } | { subscriber?: Subscriber; refused: Reason }
);

const HEADINGS = meant<Field | 'name'>({
  name: 'subscriber subscribername abonnent abonnentin abonnentenname abone aboneadi',
  place: 'aboplatz aboplätze stammplatz sitzplätze',
  section: 'rang saalbereich',
  row: 'rows reihenr',
  seat: 'seats seatnumbers seatnos seatnr plätze plaetze platznummern sitze koltuklar',
  ticket_type: 'concession rate tarif aboart',
  since: `since subscribersince subscribedsince membersince customersince joined datejoined firstseason seit aboseit abonnentseit abonnentinseit kundeseit mitgliedseit abobeginn eintritt eintrittsdatum abonelikbaşlangici aboneliktarihi abonelikyili başlangiç`,
  language: 'preferredlanguage korrespondenzsprache',
});
const isField = (meaning = ''): meaning is Field => FIELDS.some((field) => field === meaning);
const isDetail = (meaning: string): meaning is Detail => DETAILS.some((detail) => detail === meaning);

/** The import of subscribers takes no consents, so the columns about marketing are left out. */
export function columnsIn(lines: Line[], header: number): Column[] {
  const columns = customerColumnsIn(lines, header);
  const hasName = columns.some(({ meaning }) => meaning === 'name' || meaning === 'last_name');
  return columns.map((column) => {
    const key = squeezed(column.heading);
    const ticket = TICKET_HEADINGS.get(key);
    const own = HEADINGS.get(key) ?? (isField(ticket) ? ticket : '');
    const meaning = isDetail(column.meaning) ? column.meaning : own === 'name' && hasName ? '' : own;
    return { ...column, meaning, isUnsure: false, forbids: false };
  });
}

/** Returns a year or a day. It returns two days if `first` is needed to decide, and none if the text is no past date. */
export function sinceOf(text: string, today: string, first?: First): string[] {
  const [, year] = /^(?:\p{L}+ )?(\d{4})(?:\s?[/–-]\s?(?:\d\d|\d{4}))?$/u.exec(whole(text)) ?? [];
  const inMonth = /^(\p{L}{3,}\.?|\d\d?)[ ./-]+(\d{4})$/u.exec(text);
  const month = inMonth ? whenOf(`1.${inMonth[1]?.replace('.', '')}.${inMonth[2]}`) : [];
  const days = month.length ? month : year ? [year] : whenOf(text, '', first);
  // A year of two digits is read as 20xx, but nobody has been a subscriber since 2098.
  const hasCentury = /\d{4}/.test(text);
  return days
    .map((day) => (day > today && !hasCentury ? `19${day.slice(2, 10)}` : day.slice(0, 10)))
    .filter((day) => day >= '1900' && day <= today);
}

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

type Reading = { header: number; columns: Column[]; plan: PlanRow[]; today: string; first: First };

export function rowsOf(lines: Line[], { header, columns, plan, today, first }: Reading): Row[] {
  const details = columns.flatMap(({ meaning, ...column }) => (isDetail(meaning) ? { ...column, meaning } : []));
  const customers = new Map(customersOf(lines, header, details).map((customer) => [customer.line, customer]));
  const placesOf = placesReader(plan);
  return lines.flatMap(({ line, cells: raw }): Row[] => {
    const cell = (field: Field) =>
      columns
        .flatMap(
          ({ at, meaning, heading }) => (meaning === field && raw[at] !== heading && cleaned(raw[at] ?? '')) || [],
        )
        .join(', ');
    const cells = { place: cell('place'), section: cell('section'), row: cell('row'), seat: cell('seat') };
    const textOf = (place: Place) => [place.section, place.row, place.seat || place.place].filter(Boolean).join(' ');
    const customer = customers.get(line);
    const own = { line, name: customer?.details.name ?? '', text: textOf(cells) };
    if (!customer) {
      const isSeat = line > header && (cells.place || cells.seat) && !TOTAL.test(squeezed(raw.find(Boolean) ?? ''));
      return isSeat ? [{ ...own, refused: 'name' }] : [];
    }
    if (customer.refused) return [{ ...own, refused: customer.refused }];
    if (isDate(cells)) return [{ ...own, refused: 'seat_is_date' }];
    const places = placesOf(cells);
    if (!places.length) return [{ ...own, refused: 'no_seat' }];
    const [since] = cell('since') ? sinceOf(cell('since'), today, first) : [''];
    if (since === undefined) return [{ ...own, refused: 'since' }];
    const said = { ticket_type: cell('ticket_type'), since, language: languageOf(cell('language')) };
    return places.map((place) => ({
      ...own,
      text: textOf(place),
      subscriber: {
        details: customer.details,
        ...Object.fromEntries(Object.entries({ ...place, ...said }).filter(([, text]) => text)),
      },
    }));
  });
}

/** The seats of one customer stay in one batch, however far apart their lines are, because they make a party. */
export function batchesOf(rows: Row[], size: number): Row[][] {
  const parties = new Map<string, Row[]>();
  for (const row of rows) {
    const key = (row.subscriber && personKey(row.subscriber)) || `line ${row.line}`;
    parties.set(key, [...(parties.get(key) ?? []), row]);
  }
  const batches: Row[][] = [];
  for (const party of parties.values()) {
    const last = batches.at(-1);
    if (last && last.length + party.length <= size) last.push(...party);
    else batches.push(party);
  }
  return batches;
}
