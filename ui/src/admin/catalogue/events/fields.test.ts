//! What two people make of one event comes together, nothing that was only begun is sent, and what the server writes otherwise is no change.
import { expect, test } from 'vitest';
import { changed, clean, EMPTY, type Fields, fieldsOf, lacks, marked, merge, moved, once, type Question } from './fields';

const event = (change: Partial<Fields> = {}): Fields => ({ ...structuredClone(EMPTY), title: 'The Glass Orchard', ...change });
const question = (change: Partial<Question>): Question => ({ id: 'a', text: 'Which coat?', kind: 'text', choices: [], required: false, per: 'order', ...change });

test('changes of different fields both count', () => {
  const { fields, both, taken } = merge(event(), event({ summary: 'Mine' }), event({ category: 'theatre' }));
  expect([fields.summary, fields.category, both, taken]).toEqual(['Mine', 'theatre', [], ['category']]);
});
test('changes of the same field are named, and stay as they are here', () => {
  const { fields, both } = merge(event(), event({ title: 'Mine' }), event({ title: 'Theirs', age_limit: 12 }));
  expect([fields.title, fields.age_limit, both]).toEqual(['Mine', 12, ['title']]);
});
test('the same change by both is none to decide about', () => {
  expect(merge(event(), event({ tags: ['new'] }), event({ tags: ['new'] })).both).toEqual([]);
});
test('what was cleared by somebody else is cleared', () => {
  const was = event({ refunds: { until_minutes_before_start: 60 }, age_limit: 6 });
  expect(merge(was, { ...was, title: 'Mine' }, event()).fields).toMatchObject({ title: 'Mine', refunds: null, age_limit: null });
});

test('what the server writes otherwise is no change', () => {
  expect(changed(event({ category: 'musical theatre', tags: ['Jazz'] }), event({ category: ' Musical  Theatre ', tags: ['Jazz ', 'jazz', ''] }))).toEqual([]);
  expect(changed(fieldsOf({ title: 'A', images: [{ image: 'i', alt: '' }] }), fieldsOf({ title: 'A', images: [{ image: 'i', focus: { x: 50, y: 50 }, color: '#fff' }] }))).toEqual([]);
  expect(changed(fieldsOf({ title: 'A', refunds: { until_minutes_before_start: 5 } }), fieldsOf({ title: 'A', refunds: { keep_fees: false, until_minutes_before_start: 5 } }))).toEqual([]);
});
test('the point that stays in view is a change, and so is the order', () => {
  const [a, b] = [{ image: 'a' }, { image: 'b' }];
  expect(changed(event({ images: [a] }), event({ images: [{ ...a, focus: { x: 1, y: 50 } }] }))).toEqual(['images']);
  expect(changed(event({ images: [a, b] }), event({ images: [b, a] }))).toEqual(['images']);
});

test('questions are sent as they are meant', () => {
  const all = [question({ kind: 'choice', choices: [' red', 'blue ', '', 'red'] }), question({ id: 'b', choices: ['left over'] }), question({ id: 'c', text: ' ' })];
  expect(clean('questions', all).map(({ id, choices }) => [id, choices])).toEqual([['a', ['red', 'blue']], ['b', []]]);
});
test('what is incomplete is named', () => {
  expect(lacks(event({ title: ' ' }))).toEqual([{ field: 'title', why: 'title' }]);
  const all = [question({}), question({ kind: 'choice', choices: ['one', ''] }), question({ text: '', kind: 'choice', choices: ['one'] }), question({ text: '' })];
  expect(lacks(event({ questions: all })).map(({ why, at }) => [why, at])).toEqual([['choices', 1], ['question', 2]]);
  const wrongCount = (max: number, free: number) => lacks(event({ exchanges: { until_minutes_before_start: 0, max, free } }))[0]?.why;
  expect([wrongCount(50, 0), wrongCount(0, 0), wrongCount(1.5, 0), wrongCount(3, 5), wrongCount(20, 20)]).toEqual(['max', 'max', 'max', 'free', undefined]);
});

test('words are there once', () => expect(once([' new  writing', 'New Writing', '', 'solo'])).toEqual(['new writing', 'solo']));
test('one of a list moves a step, and not beyond its ends', () => {
  expect([moved([1, 2, 3], 1, -1), moved([1, 2, 3], 1, 1), moved([1, 2, 3], 0, -1), moved([1, 2, 3], 2, 1)]).toEqual([[2, 1, 3], [1, 3, 2], [1, 2, 3], [1, 2, 3]]);
});
test.each([
  ['a word', 2, 6, '**', 'a **word**', 'word'],
  ['a word ', 2, 7, '*', 'a *word* ', 'word'],
  ['a **word**', 4, 8, '**', 'a word', 'word'],
  ['a **word**', 4, 8, '*', 'a ***word***', 'word'],
  ['', 0, 0, '**', '****', ''],
] as const)('%j from %i to %i with %s is %j', (text, from, to, mark, all, chosen) => {
  const next = marked(text, from, to, mark);
  expect([next.text, next.text.slice(next.from, next.to)]).toEqual([all, chosen]);
});
