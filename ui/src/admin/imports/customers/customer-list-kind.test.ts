import { expect, test } from 'vitest';
import { lacksNames } from '$admin/imports/lists/columns';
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

test.each(['Label', 'Type'])('Google’s “%s” columns need no question', (word) => {
  const file = open(
    `First Name,E-mail 1 - ${word},E-mail 1 - Value,Phone 1 - ${word},Phone 1 - Value,Address 1 - ${word},Address 1 - City`,
    'Jo,* Home,jo@example.org,Mobile,07700 900001,Home,Ely',
    'Al,,,Mobile,07700 900002,,',
    'Bo,* Work,bo@example.org,,,Work,York',
  );
  expect(file.questions()).toEqual([]);
  expect(file.rows().map(({ refused }) => refused)).toEqual([undefined, undefined, undefined]);
});

test('block headings and repeated headings are left out, and raise no question', () => {
  const file = open(
    'Name,E-mail,Kind',
    'Jo Ash,jo@example.org,Patron',
    'Posted tickets',
    'Name,E-mail,Kind',
    'None,,',
    ',al@example.org,Patron',
  );
  expect(file.questions()).toEqual([]);
  expect(file.rows().map(({ refused }) => refused)).toEqual([undefined, 'heading', 'heading', 'heading', undefined]);
});

test('a line with one cell is a customer if it is an e-mail address, or if the list has one column', () => {
  expect(open('Name,E-mail', 'Jo,jo@example.org', ',al@example.org').rows()[1]?.refused).toBeUndefined();
  expect(open('Name', 'Jo Ash').rows()).toMatchObject([{ refused: undefined }]);
});

test('staff are asked for the names if no heading gives them, and several columns are joined', () => {
  const file = open('Guest given,Guest family,E-mail', 'Nora,Field,nora@example.org');
  expect(lacksNames(file.columns())).toBe(true);
  file.choose('Guest given', 'name');
  file.choose('Guest family', 'name');
  expect([lacksNames(file.columns()), file.rows()[0]?.details.name]).toEqual([false, 'Nora Field']);
  expect(lacksNames(open('E-mail,Visits', 'nora@example.org,3').columns())).toBe(false);
});
