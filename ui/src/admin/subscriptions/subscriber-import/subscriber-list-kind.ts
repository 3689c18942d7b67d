// A list of subscribers, whose lines become one row for each seat.
import { t } from 'texts:admin-renewal+admin-moving';
import type { Schemas } from '$lib/api/client';
import { list } from '$lib/i18n/format';
import { calendarDay } from '$admin/kit/money/format';
import { wordsOf } from '$admin/imports/customers/marketing';
import type { Column } from '$admin/imports/lists/columns';
import type { Choice, Field, Kind, Row as ListRow } from '$admin/imports/lists/list-kind';
import { daysIn, LANGUAGE, languageOf, targetField } from '$admin/imports/lists/read-rows';
import type { Answers } from '$admin/imports/lists/batch-import.svelte';
import { TEMPLATES } from '$admin/imports/lists/template';
import { FILTER } from '$admin/imports/lists/values';
import { whole } from '$admin/shared/spreadsheets/columns';
import { seatRange } from '$admin/shared/spreadsheets/quantities';
import { flagOf } from '$admin/shared/spreadsheets/statuses';
import type { First } from '$admin/imports/tickets/when';
import { startOf } from '$admin/shared/subscriptions/subscription';
import { Run } from './subscriber-import.svelte';
import { isDate, PARTY_MAX, type Place, placesReader, type PlanRow } from './seats';

/** `text` is the seat as the page names it. */
export type Row = ListRow & {
  text: string;
  /** The days that were exchanged, returned or passed on in another Usher. */
  changedDays?: string[];
  seat?: Omit<Schemas['ImportedSubscriber'], 'details'> & { paid?: boolean };
};
/** A subscription, with the rows of its seating plan and its ticket types. */
export type Target = Choice & { plan: PlanRow[]; types: Choice[]; zone?: string };

const REASONS = [
  'no_seat',
  'seat_is_date',
  'seat_count',
  'place',
  'since',
  'renewal-of-draft',
  'right-seat-taken',
  'right-seat-out-of-use',
  'right-without-price',
  'right-without-substitute',
  'right-type-unknown',
] as const;
/** This heading is used both for the seats' numbers and for how many there are. */
const SEATS = /^(seats|pla(e?)tze|sitze|koltuklar)$/;
const SEAT = '(seat|platz|sitz|koltuk)( ?(numbers?|nos?|nr|nummern?|numarasi))?';
/** Above small numbers, these may be the first and the last seat. */
const ENDS = { seat: /^(start|from|first|von|ab|ilk)$/, last_seat: /^(end|to|last|bis|ende|son)$/ };

const named = (field: 'place' | 'section' | 'row' | 'seat' | 'ticket_type', ...headings: RegExp[]): Field => ({
  label: () => t(`moving.column.${field}`),
  headings,
});

/** Returns a year or a day. It returns two days if `first` is needed to decide, and none if the text is no past date. */
export function sinceOf(text: string, today: string, first?: First): string[] {
  const [, year] = /^(?:\p{L}+ )?(\d{4})(?:\s?[/–-]\s?(?:\d\d|\d{4}))?$/u.exec(whole(text)) ?? [];
  const inMonth = /^(\p{L}{3,}\.?|\d\d?)[ ./-]+(\d{4})$/u.exec(text);
  const month = inMonth ? daysIn(`1.${inMonth[1]?.replace('.', '')}.${inMonth[2]}`) : [];
  const days = month.length ? month : year ? [year] : daysIn(text, first);
  // A year of two digits is read as 20xx, but nobody has been a subscriber since 2098.
  const hasCentury = /\d{4}/.test(text);
  return days
    .map((day) => (day > today && !hasCentury ? `19${day.slice(2, 10)}` : day.slice(0, 10)))
    .filter((day) => day >= '1900' && day <= today);
}

function fieldsOf(targets: Target[], today: string): Record<string, Field> {
  const types = new Map(targets.flatMap(({ types }) => types).map((type) => [type.name, type]));
  return {
    target: targetField(
      () => t('renew.import.menu'),
      [/^(subscription|package|series|abo|abonnement|abonelik) ?(name|reihe|serie|adi)?$/],
      targets,
    ),
    place: named(
      'place',
      /^(place|yer|(seat|koltuk) (id|guid|name|label)|(abo|stamm|sitz)pla(e?)tze?|(sitz)?platz (id|bezeichnung))$/,
    ),
    section: named(
      'section',
      /^(seat(ing)? )?(section|zone|block|stand|area|rang|sektor|sektion|abschnitt|bolum|blok)$|^(saal|platz)?bereich$/,
    ),
    row: named('row', /^(seat |sitz)?(rows?|reihen?|sira) ?(number|no|nr|nummer)?$/),
    seat: named('seat', new RegExp(`^((first|from|von|erster|ilk) )?${SEAT}( (from|start|von|ab|1))?$`), SEATS),
    last_seat: {
      label: () => t('moving.column.last_seat'),
      headings: [new RegExp(`^(last|to|bis|letzter|son) ${SEAT}$|^${SEAT} (to|end|bis)$`)],
    },
    further_seat: {
      label: () => t('renew.import.further_seat'),
      headings: [new RegExp(`^${SEAT} [2-9]$`)],
      repeats: true,
    },
    seat_count: {
      label: () => t('renew.import.seat_count'),
      headings: [
        /^((number |no )?of seats|seat count|quantity|qty|anzahl( (der )?platze)?|koltuk sayisi|adet)$/,
        SEATS,
      ],
    },
    ticket_type: {
      ...named(
        'ticket_type',
        /^(ticket|price) ?(type|name|art)$|^(karten|preis|abo)art$|^bilet turu$/,
        /^(type|product( name)?|produkt|urun|concession|discount|rate|tarif|ermassigung)$/,
      ),
      choices: [{ id: '', name: t('renew.import.usual_type') }, ...types.values()],
      guess: (text) => (text ? undefined : ''),
    },
    since: {
      label: () => t('renew.since'),
      headings: [/since$|seit$|joined|^first season$|^abobeginn$|^eintritt|baslangic|^abonelik (tarihi|yili)$/],
      days: (text) => sinceOf(text, today),
    },
    paid: {
      label: () => t('renew.import.paid.column'),
      headings: [],
      // It may be about last season.
      vague: /^(paid|bezahlt|odendi)$/,
      choices: [
        { id: 'yes', name: t('renew.import.paid.yes') },
        { id: 'no', name: t('renew.import.paid.no') },
      ],
      guess: (text) => (flagOf(text) === undefined ? undefined : flagOf(text) ? 'yes' : 'no'),
    },
    changed_dates: { label: () => t('renew.import.changed_dates'), headings: [/^changed dates$/] },
    language: LANGUAGE,
  };
}

/** Single digits under "Seats" are a count if another column has the seats, and otherwise may be either. */
function refined(columns: Column[], valuesOf: (column: Column) => string[]): Column[] {
  const hasPlace = columns.some(({ meaning }) => meaning === 'place');
  const missingEnds = Object.entries(ENDS).filter(([end]) => !columns.some(({ meaning }) => meaning === end));
  return columns.map((column) => {
    const words = wordsOf(column.heading).join(' ');
    const [end] = missingEnds.find(([, heading]) => heading.test(words)) ?? [];
    const isFree = ['', FILTER].includes(column.meaning);
    if (end && isFree && /^\d{1,3}$/.test(whole(column.sample))) return { ...column, meaning: '', asks: end };
    const isSeats = column.meaning === 'seat' && SEATS.test(words);
    if (!isSeats || !valuesOf(column).every((text) => /^\d?$/.test(whole(text)))) return column;
    return hasPlace ? { ...column, meaning: 'seat_count' } : { ...column, meaning: '', asks: 'seat' };
  });
}

const textOf = ({ section, row, seat, place }: Place) => [section, row, seat || place].filter(Boolean).join(' ');

function takenIn(answer: Answers[number] | undefined, zone?: string, isReplaced = false): string {
  const dates = (answer?.taken ?? []).filter(({ replaced }) => replaced === isReplaced);
  return list(dates.map(({ starts_at, buyer }) => startOf({ starts_at, zone }) + (buyer && ` (${buyer})`)));
}

export function remarksOn({ changedDays = [] }: Row, answer?: Answers[number], zone?: string): string[] {
  if (!answer || answer.outcome === 'refused') return [];
  const comeBack = answer.outcome === 'unchanged' ? [] : changedDays.map(calendarDay);
  const [taken, replaced] = [takenIn(answer, zone), takenIn(answer, zone, true)];
  return [
    taken && t('renew.import.taken', { dates: taken }),
    answer.taken?.some(({ buyer, replaced }) => !buyer && !replaced) ? t('renew.import.taken.unnamed') : '',
    replaced && t('renew.import.replaced', { dates: replaced }),
    answer.kept_type ? t('renew.import.kept_type', { name: answer.kept_type }) : '',
    comeBack.length ? t('renew.import.come_back', { dates: list(comeBack) }) : '',
  ].filter(Boolean);
}

/** `paid` is for a file that has no column for it. */
export type Settings = { paid?: boolean; unnamed?: boolean };

export function subscribers(targets: Target[], today: string, settings: Settings): Kind<Row, Run> {
  const readers = new Map(targets.map(({ id, plan }) => [id, placesReader(plan)]));
  const zoneOf = ({ target }: Row) => targets.find(({ id }) => id === target)?.zone;
  return {
    fields: fieldsOf(targets, today),
    template: TEMPLATES.subscribers,
    refined,
    rowsOf({ person: { line, details, refused, target = '' }, cell, first }) {
      const range = seatRange(whole(cell('seat')), whole(cell('last_seat')));
      const seat = [range, cell('further_seat')].filter(Boolean).join(', ');
      const cells = { place: cell('place'), section: cell('section'), row: cell('row'), seat };
      const own = { line, details, target, text: textOf(cells) };
      if (refused) return [{ ...own, refused }];
      if (isDate(cells)) return [{ ...own, refused: 'seat_is_date' }];
      let places = readers.get(target)?.(cells) ?? [];
      if (!places.length) return [{ ...own, refused: 'no_seat' }];
      const count = Number(whole(cell('seat_count')) || places.length);
      // An area has no numbers, so the count says how many places it is.
      const isArea = places.length === 1 && !/\d/.test(own.text) && Number.isInteger(count) && count <= PARTY_MAX;
      if (isArea && count > 1) places = Array.from({ length: count }, () => places[0] ?? {});
      if (count !== places.length) return [{ ...own, refused: 'seat_count' }];
      const [since] = cell('since') ? sinceOf(cell('since'), today, first) : [''];
      if (since === undefined) return [{ ...own, refused: 'since' }];
      const paid = cell('paid') ? cell('paid') === 'yes' : settings.paid;
      const said = { ticket_type: cell('ticket_type'), since, paid, language: languageOf(cell('language')) };
      return places.map((place) => ({
        ...own,
        text: textOf(place),
        changedDays: cell('changed_dates')
          .split(/\s+/)
          .flatMap((day) => daysIn(day, first)),
        seat: Object.fromEntries(Object.entries({ ...place, ...said }).filter(([, value]) => value)),
      }));
    },
    start: (rows, mode) => Object.assign(new Run(rows, mode), { replacesUnnamed: !!settings.unnamed }),
    words: () => ({
      menu: t('renew.import.menu'),
      nothing: t('renew.import.nothing'),
      outcomes: {
        created: t('renew.import.created'),
        completed: t('renew.import.completed'),
        unchanged: t('renew.import.unchanged'),
      },
      changed: t('renew.import.changed'),
      added: t('renew.import.added'),
      hasOneLineEach: false,
    }),
    describe: ({ text, seat }) => [
      text,
      seat?.ticket_type ?? '',
      seat?.since ? `${t('renew.since')} ${seat.since.includes('-') ? calendarDay(seat.since) : seat.since}` : '',
      seat?.paid ? t('renew.import.paid.yes') : '',
    ],
    remarksOn: (row, run) => remarksOn(row, run.answerTo(row), zoneOf(row)),
    whyRefused(row, usual, run) {
      if (row.refused === 'own-ticket') {
        return t('renew.refused.own-ticket', { dates: takenIn(run.answerTo(row), zoneOf(row)) });
      }
      const own = REASONS.find((reason) => reason === row.refused);
      return own ? t(`renew.refused.${own}`) : usual;
    },
    action(n, run) {
      if (n) return t('renew.import.do', { n });
      // A preview does not show whether an earlier import left season tickets unissued.
      return run.counts.unchanged && run.rows.some(({ seat }) => seat?.paid) ? t('renew.import.retry') : undefined;
    },
  };
}
