// What the values of a column mean: a ticket type, a subscription or a scheme, or that their lines are left out.
import { answerOf, isActive } from '$admin/imports/customers/consent-answers';
import { cleaned } from '$admin/shared/spreadsheets/cells';
import { wordsOf } from '$admin/imports/customers/marketing';
import { recordsIn } from '$admin/imports/customers/records';
import { meaningOf } from '$admin/shared/spreadsheets/statuses';
import { type Line, squeezed } from '$admin/shared/spreadsheets/table';
import type { Column } from './columns';
import type { Choice, Kind } from './list-kind';

/** The meaning of a column that only decides who is imported. */
export const FILTER = 'filter';
export const [KEEP, LEAVE_OUT] = ['#keep', '#leave-out'];
/** Stands for all values of a column that has dates, or too many to ask about. */
export const FILLED = '#filled';

/** `key` names it among the answers. Without an `answer`, the page asks. `texts` are those that `FILLED` stands for. */
export type Value = { key: string; text: string; lines: number; answer: string | undefined; texts?: string[] };
export type Mapping = { column: Column; choices: Choice[]; values: Map<string, Value> };

const FEW = 8;
const VALUES_MAX = { filter: 30, field: 200 };
const STATUS = /status|\bstate\b|durum|zustand|cancel|resign|\bleft\b|decease|death|kundig|austritt|verstorben|iptal/;
/** Google Contacts says beside each e-mail address or phone number whether it is for home or work. */
const LABEL = /^(e ?mail|phone|address|website|organization) \d+ (label|type)$/;
const BIRTHDAY = /birth|\bdob\b|geburt|dogum/;
const GONE = /^(lapsed|former|resigned|suspended|terminated|dead|died|ehemalig|ausgeschieden|beendet|ruhend|eski)$/;
const LEAVING = /†|gestorben|passed away|\b(verst|gest|gek|gekünd|ausg|ausgetr|dec|canc)\./i;
const STAYING = /^(renewed|verlängert|yenilendi)$/;

const isDate = (text: string) => /\d[./-]\d+[./-]\d|^\d{5}$|\p{L}{3}.* \d{4}$/u.test(text);
const hasLeft = (text: string) => ['ended', 'never'].includes(answerOf(text)) || GONE.test(squeezed(text));
/** A remark such as "husband died" may be about somebody else, so it only leads to a question. */
const hintsAtLeaving = (text: string) =>
  hasLeft(text) || LEAVING.test(text) || wordsOf(text).some((word) => hasLeft(word) || STATUS.test(word));
// A plain yes may stand under "Cancelled".
const stays = (text: string) =>
  (text.length > 4 && isActive(text) && !/^(checked|dogru|doğru)$/i.test(text)) ||
  meaningOf(text) === 'sold' ||
  STAYING.test(squeezed(text));

/** The number of lines with each value, including the empty one. */
export function valuesOf({ at, heading }: Column, lines: Line[], header: number): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { cells } of recordsIn(lines, header)) {
    const text = cleaned(cells[at] ?? '');
    if (!text || text !== heading) counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return counts;
}

/** Whether a column may say who has left. `words` are those of its heading. */
export function mayBeStatus(words: string, values: Map<string, number>): boolean {
  const filled = [...values.keys()].filter(Boolean);
  if (STATUS.test(words) || filled.some(hintsAtLeaving)) return true;
  if (LABEL.test(words)) return false;
  if (filled.every(isDate)) return values.has('') && !BIRTHDAY.test(words);
  const lines = [...values.values()].reduce((sum, n) => sum + n, 0);
  return values.size > 1 && values.size <= FEW && (lines > values.size || values.has(''));
}

type Source = { lines: Line[]; header: number; columns: Column[]; answers: Record<string, string> };

export function mappingsOf(kind: Pick<Kind, 'fields' | 'hasConsents'>, source: Source): Mapping[] {
  return source.columns.flatMap((column) => {
    const field = kind.fields[column.meaning];
    const choices = column.meaning === FILTER || column.filters ? [] : field?.choices;
    if (!choices) return [];
    function guess(text: string): string | undefined {
      if (column.filters && !text) return KEEP;
      if (!field) return stays(text) ? KEEP : hasLeft(text) && !kind.hasConsents ? LEAVE_OUT : undefined;
      const named = choices?.filter(({ name, also }) => squeezed(name) === squeezed(text) || also === text) ?? [];
      const exact = named.length > 1 ? named.filter(({ name }) => name === text) : named;
      return text && exact.length === 1 ? exact[0]?.id : field.guess?.(text);
    }
    const counts = valuesOf(column, source.lines, source.header);
    const isGrouped = field
      ? counts.size > VALUES_MAX.field
      : counts.size > VALUES_MAX.filter || [...counts.keys()].filter(Boolean).every(isDate);
    const values = new Map<string, Value>();
    for (const [own, lines] of counts) {
      const text = own && isGrouped && (field || !hintsAtLeaving(own)) ? FILLED : own;
      const key = `${column.at} ${column.meaning} ${text}`;
      const answer = source.answers[key] ?? (text === FILLED ? undefined : guess(text));
      const { lines: before = 0, texts = text === FILLED ? [] : undefined } = values.get(text) ?? {};
      texts?.push(own);
      values.set(text, { key, text, answer, lines: before + lines, texts });
    }
    return { column, choices, values };
  });
}

export const answerFor = ({ values }: Mapping, text: string): string | undefined =>
  (values.get(text) ?? values.get(FILLED))?.answer;
export const openValues = (mappings: Mapping[]): Value[] =>
  mappings.flatMap(({ values }) => [...values.values()].filter(({ answer }) => answer === undefined));
