// A list of members: one on each line, with the last day and the number on their card.
import { t } from 'texts:admin-memberships';
import { client, given, type Schemas } from '$lib/api/client';
import { calendarDay } from '$admin/kit/money/format';
import { wordsOf } from '$admin/imports/customers/marketing';
import { isRounded } from '$admin/imports/customers/refusals';
import { NUMBER } from '$admin/imports/lists/columns';
import type { Choice, Kind, Row as ListRow } from '$admin/imports/lists/list-kind';
import { daysIn, LANGUAGE, languageOf, targetField } from '$admin/imports/lists/read-rows';
import { type Answers, Run } from '$admin/imports/lists/batch-import.svelte';
import { TEMPLATES } from '$admin/imports/lists/template';
import { whole } from '$admin/shared/spreadsheets/columns';
import type { First } from '$admin/imports/tickets/when';

export type Row = ListRow & { member: Omit<Schemas['ImportedMember'], 'details'> };

/** The last day of a life member. It is fixed, so that importing a list again extends nobody. */
const FOR_LIFE = '2099-12-31';
/** The server refuses a membership of more years. */
const YEARS_MAX = 100;
/** A year of two digits that would be further ahead is in the last century. */
const SHORT_YEARS_MAX = 10;
/** Old systems write this for a life member, but it is also a real last day. */
const DOUBTFUL = '1999-12-31';
/** The number is how a spreadsheet stores 31 December 9999. */
const NO_END =
  /^(never|none|no (end|expiry|expiration)( date)?|(for )?life( ?(time|long))?( member(ship)?)?|permanent|perpetual|unlimited|indefinite(ly)?|nie(mals)?|unbefristet|unbegrenzt|lebenslang(lich)?|(auf )?lebenszeit|dauerhaft|suresiz|sinirsiz|omur boyu|daimi|a vie|2958465)$/;
const REASONS = [
  'no_day',
  'valid_until',
  'century',
  'rounded',
  'customer-without-contact',
  'member-number-taken',
  'other-member-number',
] as const;

const hasCentury = (text: string) => /\d{4}/.test(text);

/** Returns two days if `first` is needed to decide, and none if the text is no date. */
function daysOf(text: string, today: string, first?: First): string[] {
  if (text === '∞' || NO_END.test(wordsOf(text).join(' '))) return [FOR_LIFE];
  // A year alone would be read as a spreadsheet's number for a day.
  const days = /^\d{4}$/.test(whole(text)) ? [`${whole(text)}-12-31`] : daysIn(text, first);
  const inYears = (years: number) => `${Number(today.slice(0, 4)) + years}${today.slice(4)}`;
  if (!hasCentury(text)) return days.map((day) => (day < inYears(SHORT_YEARS_MAX) ? day : `19${day.slice(2)}`));
  return [...new Set(days.map((day) => (day < inYears(YEARS_MAX) ? day : FOR_LIFE)))];
}

function faultOf(until: string, { valid_until, number = '' }: Row['member']): (typeof REASONS)[number] | undefined {
  if (!valid_until) return until ? 'valid_until' : 'no_day';
  if (until && valid_until === DOUBTFUL && !hasCentury(until)) return 'century';
  return isRounded(number) ? 'rounded' : undefined;
}

class MemberRun extends Run<Row> {
  /** How many new members have no number in the file. */
  unnumbered = 0;

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const params = { path: { scheme: batch[0]?.target ?? '' } };
    const body = { members: batch.map(({ details, member }) => ({ details, ...member })), ...this.mode };
    const { rows } = await given(client.POST('/api/v1/membership-schemes/{scheme}/imports', { params, headers, body }));
    this.unnumbered += batch.filter(({ member }, at) => !member.number && rows[at]?.outcome === 'created').length;
    return rows;
  }
}

/** `usualDay` is the last day for lines that have none. */
export const members = (schemes: Choice[], today: string, settings: { usualDay: string }): Kind<Row, MemberRun> => ({
  fields: {
    target: targetField(
      () => t('mem.import.scheme'),
      [/^(membership )?(scheme|level)$|^member(ship)? (type|category)$|^mitglieds(chafts)?art$|^uyelik (turu|tipi)$/],
      schemes,
    ),
    valid_until: {
      label: () => t('mem.import.valid_until'),
      headings: [
        /expir|ablauf|bitis|gecerlilik|(until|through|thru)$|\b((membership )?ends?|end date|last day|valid to|(gue?ltig|bezahlt|mitglied)?bis|ende|enddatum|son gun)\b/,
        /^(next )?renewal( due)?( date| on)?$|^renews( on)?$|^yenileme tarihi$/,
      ],
      days: (text) => daysOf(text, today),
    },
    member_number: {
      label: () => t('mem.import.member_number'),
      headings: [
        /^(member(ship)?|mitglied(s|er)?|uye(lik)?) ?(card )?(number|no|nr|id|nummer|numarasi)$/,
        /^(card|karten|ausweis|kart) ?(number|no|nr|nummer|numarasi)$/,
      ],
      vague: NUMBER,
    },
    language: LANGUAGE,
  },
  template: TEMPLATES.members,
  rowsOf({ person: { line, details, refused, target }, cell, first }) {
    const until = cell('valid_until');
    const day = until ? daysOf(until, today, first)[0] : settings.usualDay;
    const member = {
      valid_until: day ?? '',
      number: whole(cell('member_number')),
      language: languageOf(cell('language')),
    };
    return [{ line, details, target, member, refused: refused ?? faultOf(until, member) }];
  },
  start: (rows, mode) => new MemberRun(rows, mode),
  words: () => ({
    menu: t('mem.import.menu'),
    nothing: t('mem.import.nothing'),
    outcomes: {
      created: t('mem.outcome.created'),
      completed: t('mem.outcome.completed'),
      unchanged: t('mem.outcome.unchanged'),
    },
    changed: t('mem.import.changed'),
    hasOneLineEach: true,
  }),
  describe: ({ member: { number = '', valid_until } }) => [
    number && `${t('mem.import.member_number')} ${number}`,
    valid_until && t('mem.card.until', { day: calendarDay(valid_until) }),
  ],
  remarksOn: ({ member }) => (member.valid_until < '2000' ? [t('mem.import.last_century')] : []),
  whyRefused({ refused }, usual) {
    const own = refused === 'membership-end' ? 'valid_until' : REASONS.find((reason) => reason === refused);
    return own ? t(`mem.refused.${own}`) : usual;
  },
  action: (n) => (n ? t('mem.import.do', { n }) : undefined),
});
