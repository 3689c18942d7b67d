import { expect, test } from 'vitest';
import { ticketOf } from '$admin/shared/spreadsheets/columns';
import { answered, answerForAll, type DoubtAnswers, doubtsIn, withAnswer } from './doubts';
import { read } from './testing';

const finding = (line: number, says: string, why = 'maybe_known') => ({ line, says, why, fits: false });
const FINDINGS = [finding(2, 'Ann, A 1'), finding(2, 'Ann, A 2'), finding(3, 'A 9', 'place'), finding(4, 'Bo, B 1')];
const TICKETS = read('Order,Name\n1,Anne\n2,Cy\n3,Bob\n4,Di').rows.map((entry) => ticketOf(entry, undefined));
const NONE: DoubtAnswers = { lines: [] };
const BO = { line: 4, earlier: ['Bo, B 1'] };
const sent = (answers: DoubtAnswers) => answered(TICKETS, answers).map(({ is_new }) => is_new);

test('each line is asked about once, and stays in the list when it is answered', () => {
  const ann = { line: 2, earlier: ['Ann, A 1', 'Ann, A 2'] };
  expect(doubtsIn(FINDINGS, NONE)).toEqual([ann, BO]);
  expect(doubtsIn(FINDINGS.slice(2), withAnswer(NONE, ann, false))).toEqual([{ ...ann, isNew: false }, BO]);
});

test('an answer is for its own line only', () => {
  expect(sent(withAnswer(NONE, BO, true))).toEqual([undefined, undefined, true, undefined]);
});

test('an answer for all includes lines that are not listed, and one line can still differ', () => {
  expect(sent(withAnswer(answerForAll(doubtsIn(FINDINGS, NONE), false), BO, true))).toEqual([
    false,
    false,
    true,
    false,
  ]);
});

test('the answer that it is the same ticket names the ticket that was shown', () => {
  expect(answered(TICKETS, withAnswer(NONE, BO, false))[2]?.same_as).toEqual(['Bo, B 1']);
});
