//! What staff write of an event, field by field: what was changed, what cannot be saved yet, and how changes of two people come together. Pure.
import type { Schemas } from '$lib/api/client';
import { LANGUAGES } from '$lib/i18n/words.svelte';
import { BUYER_EXCHANGES_MAX } from '$admin/kit/limits';

type Deadline = 'until_minutes_before_start';
export type Question = Required<Omit<Schemas['Question'], Deadline>> & Pick<Schemas['Question'], Deadline>;
export type Picture = Schemas['EventImage'];
export type Fields = Required<Omit<Schemas['EventBody'], 'state' | 'questions' | 'images'>> & { questions: Question[]; images: Picture[] };
export type Field = keyof Fields;

export const EMPTY: Fields = { title: '', summary: '', summaries: {}, description: '', descriptions: {}, timed_entry: false, category: '', tags: [], languages: [], age_limit: null, intervals: null, accessibility: '', visibility: 'public', refunds: null, exchanges: null, resale: false, resale_same_price: true, questions: [], images: [] };
export const FIELDS = Object.keys(EMPTY) as Field[];
/** What pages keep in view of a picture if nobody says. */
export const MIDDLE: Schemas['Focus'] = { x: 50, y: 50 };

/** Only the question for a name has one. */
const deadlineOf = ({ kind, until_minutes_before_start: minutes }: Schemas['Question']) => kind === 'name' && { until_minutes_before_start: minutes ?? 0 };
const asked = (question: Schemas['Question']): Question => ({ id: question.id, text: question.text, kind: question.kind ?? 'text', choices: question.choices ?? [], required: question.required ?? false, per: question.per ?? 'order', ...deadlineOf(question) });

/** The fields of an event as the server has it. */
export function fieldsOf(event: Schemas['EventBody']): Fields {
  const known = Object.fromEntries(FIELDS.flatMap((field) => (event[field] === undefined ? [] : [[field, event[field]]])));
  return { ...structuredClone(EMPTY), ...known, questions: (event.questions ?? []).map(asked) };
}

const words = (text: string) => text.trim().replace(/\s+/g, ' ');
/** Each once, however it is written; none that is empty. */
export const once = (all: readonly string[]): string[] => all.map(words).filter((one, at, list) => one && list.findIndex((other) => other.toLowerCase() === one.toLowerCase()) === at);

/** A patch keeps the languages that it does not name, so an empty text is sent for each that has none. */
const inEachLanguage = (all: Record<string, string>) => Object.fromEntries(Object.entries({ ...Object.fromEntries(Object.keys(LANGUAGES).map((tag) => [tag, ''])), ...all }).map(([tag, text]) => [tag, text.trim() && text]));

/** Fields as they are sent and compared: without what was only begun, and as the server would write them. */
const CLEAN: { [F in Field]?: (value: Fields[F]) => unknown } = {
  category: (category) => words(category).toLowerCase(),
  tags: once,
  descriptions: inEachLanguage,
  summaries: inEachLanguage,
  age_limit: (age) => age || null,
  refunds: (rule) => rule && { until_minutes_before_start: rule.until_minutes_before_start, keep_fees: !!rule.keep_fees },
  exchanges: (rule) => rule && { until_minutes_before_start: rule.until_minutes_before_start, any_event: !!rule.any_event, max: rule.max, free: rule.free ?? 0, fee: rule.fee ?? 0, lower_price: rule.lower_price },
  // A question without a word is one that was only begun. Choices differ by their letters' case as well.
  questions: (all) => all.filter((one) => one.text.trim() || one.choices.some((choice) => choice.trim())).map((one) => asked({ ...one, text: one.text.trim(), choices: one.kind === 'choice' ? [...new Set(one.choices.map((choice) => choice.trim()).filter(Boolean))] : [] })),
  images: (all) => all.map(({ image, alt, focus }) => ({ image, alt: (alt ?? '').trim(), focus: { x: focus?.x ?? MIDDLE.x, y: focus?.y ?? MIDDLE.y } })),
};
export const clean = <F extends Field>(field: F, value: Fields[F]): Fields[F] => (CLEAN[field] ? CLEAN[field](value) : value) as Fields[F];
const same = (field: Field, a: Fields, b: Fields): boolean => JSON.stringify(clean(field, a[field])) === JSON.stringify(clean(field, b[field]));

export const changed = (was: Fields, mine: Fields): Field[] => FIELDS.filter((field) => !same(field, was, mine));
/** Some of the fields as they are, and as they are sent. */
export const part = (of: Fields, fields: readonly Field[]): Partial<Fields> => Object.fromEntries(fields.map((field) => [field, of[field]]));
export const sent = (of: Fields, fields: readonly Field[]): Partial<Fields> => Object.fromEntries(fields.map((field) => [field, clean(field, of[field])]));

export const USUAL_EXCHANGES: NonNullable<Fields['exchanges']> = { until_minutes_before_start: 1440, any_event: false, max: 3, free: 0, fee: 0, lower_price: 'refund' };
const isCount = (count: number, min: number, max: number): boolean => Number.isInteger(count) && count >= min && count <= max;

export function exchangeLacks(rule: Fields['exchanges']): Lack[] {
  const { max = 1, free = 0 } = rule ?? {};
  if (!isCount(max, 1, BUYER_EXCHANGES_MAX)) return [{ field: 'exchanges', why: 'max' }];
  return isCount(free, 0, max) ? [] : [{ field: 'exchanges', why: 'free' }];
}

/** What keeps a field from being saved, for the page to say beside it; a question by its number. */
export type Lack = { field: Field; why: 'title' | 'question' | 'choices' | 'max' | 'free'; at?: number };
export function lacks(fields: Fields): Lack[] {
  const untold = fields.questions.flatMap((question, at): Lack[] => {
    const { text = '', choices = [] } = clean('questions', [question])[0] ?? { text: 'only begun' };
    if (!text) return [{ field: 'questions', why: 'question', at }];
    return question.kind === 'choice' && choices.length < 2 && question.text.trim() ? [{ field: 'questions', why: 'choices', at }] : [];
  });
  return [...(fields.title.trim() ? [] : [{ field: 'title', why: 'title' } as const]), ...exchangeLacks(fields.exchanges), ...untold];
}

/** Puts together what two people made of the same: where only one changed a field that counts; where both did, it stays as it is here,
    and is named. `taken` came from the other one. */
export function merge(was: Fields, mine: Fields, theirs: Fields): { fields: Fields; both: Field[]; taken: Field[] } {
  const both = FIELDS.filter((field) => !same(field, mine, theirs) && !same(field, was, mine) && !same(field, was, theirs));
  const taken = FIELDS.filter((field) => same(field, was, mine) && !same(field, mine, theirs));
  return { fields: { ...mine, ...Object.fromEntries(taken.map((field) => [field, theirs[field]])) }, both, taken };
}

/** A list with one of it moved a step. */
export function moved<T>(list: readonly T[], at: number, by: -1 | 1): T[] {
  const next = [...list];
  const [one] = next.splice(at, 1);
  return one === undefined || at + by < 0 || at + by > next.length ? [...list] : next.toSpliced(at + by, 0, one);
}

/** Puts Markdown's marks around what is chosen in a text, or takes them away; says what is chosen then. */
export function marked(text: string, from: number, to: number, mark: '**' | '*'): { text: string; from: number; to: number } {
  const [before, chosen, after] = [text.slice(0, from), text.slice(from, to), text.slice(to)];
  // Blanks stay outside: a mark counts only beside a word.
  const [, lead = '', inner = '', tail = ''] = /^(\s*)([\s\S]*?)(\s*)$/.exec(chosen) ?? [];
  const n = mark.length;
  const ends = (part: string, at: 'startsWith' | 'endsWith') => part[at](mark) && (n === 2 || !part[at]('**'));
  if (ends(before, 'endsWith') && ends(after, 'startsWith')) return { text: before.slice(0, -n) + chosen + after.slice(n), from: from - n, to: to - n };
  const start = from + lead.length + n;
  return { text: before + lead + mark + inner + mark + tail + after, from: start, to: start + inner.length };
}
