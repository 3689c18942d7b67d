import { expect, test } from 'vitest';
import { opened } from '$admin/imports/lists/open-for-tests';
import { linesOfTemplate, TEMPLATES } from '$admin/imports/lists/template';
import { KEEP, LEAVE_OUT } from '$admin/imports/lists/values';
import { customers } from './customer-list-kind';
import { refusalOnly } from './refusals';

const open = (...text: string[]) => opened(customers({ wording: '' }), ...text);

test.each(['en', 'de', 'tr'])('the template in %s is read in full, without a question', (language) => {
  const list = open(...linesOfTemplate(TEMPLATES.customers, language));
  expect([list.questions(), list.columns().filter(({ meaning }) => !meaning)]).toEqual([[], []]);
  expect(list.rows()).toEqual(open(...linesOfTemplate(TEMPLATES.customers, 'en')).rows());
});

test('our own export has no status to ask about', () => {
  const lines = ['cus_1,Jo,2026-01-02', 'cus_2,Al,'];
  expect(open('Customer ID,Name,Last order', ...lines).questions()).toEqual([]);
});

test('the page asks which column has the customer number', () => {
  expect(open('No.,Name,Email', '1,Jo,jo@example.org').questions()).toEqual(['No.']);
  expect(open('Customer ID,Patron no,Name', '11,12,Jo').questions()).toEqual(['Customer ID', 'Patron no']);
  expect(open('No.,Customer ID,Name', '11,12,Jo').questions()).toEqual([]);
});

test('the refusal of somebody who is left out by a value still counts', () => {
  const list = open(
    'Name,Email,Newsletter,Kind',
    ...['A', 'B', 'A', 'B'].map((kind, n) => `P,p${n}@example.org,no,${kind}`),
  );
  list.answer({ A: LEAVE_OUT, B: KEEP });
  const [first, second] = list.rows();
  expect([first?.refused, second?.refused]).toEqual(['left_out', undefined]);
  expect(first && refusalOnly(first)?.consents).toMatchObject([{ granted: false }]);
});
