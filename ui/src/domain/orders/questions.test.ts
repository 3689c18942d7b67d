//! Fields of questions, and what of them is sent.
import { expect, test } from 'vitest';
import { changed, fieldsOf, missing, type Question } from './questions';

const question = (id: string, per: 'order' | 'ticket', required = false): Question => ({ id, text: `${id}?`, kind: 'text', required, per });
const fields = fieldsOf('evt_1', [question('guest', 'ticket', true), question('car', 'order'), question('meal', 'ticket')], [{ number: 0, label: 'A 1' }, { number: 1, label: 'A 2' }]);

test('what is asked once comes first, the rest ticket by ticket', () => {
  expect(fields.map((of) => [of.question.id, of.ticket, of.label])).toEqual([['car', undefined, undefined], ['guest', 0, 'A 1'], ['meal', 0, 'A 1'], ['guest', 1, 'A 2'], ['meal', 1, 'A 2']]);
  expect(new Set(fields.map((of) => of.key)).size).toBe(5);
});

test('blanks are no answer, and only what is new is sent', () => {
  const [car, ada, , ben] = fields.map((of) => of.key) as [string, string, string, string];
  const answers = { [car]: 'yes', [ada]: ' Ada ', [ben]: '  ' };
  expect(missing(fields, answers).map((of) => of.key)).toEqual([ben]);
  expect(changed(fields, answers)).toEqual([{ event: 'evt_1', question: 'car', answer: 'yes' }, { event: 'evt_1', question: 'guest', answer: 'Ada', ticket: 0 }]);
  expect(changed(fields, answers, { [car]: 'yes', [ada]: 'Ada', [ben]: 'Ben' })).toEqual([{ event: 'evt_1', question: 'guest', answer: '', ticket: 1 }]);
});
