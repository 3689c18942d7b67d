import { expect, test } from 'vitest';
import { linesOfTemplate, TEMPLATES } from '$admin/imports/lists/template';
import { ticketColumns, TICKETS } from './ticket-file-format';
import { read } from './testing';

const meanings = (text: string, remembered = {}) =>
  ticketColumns(TICKETS.linesOf(text), 1, remembered).map(({ meaning, asks }) => (asks ? `${asks}?` : meaning));

test('two columns with an equal claim to a meaning are asked about', () => {
  expect(meanings('Order,Buyer name,Attendee name\n1,Ann,Bo')).toEqual(['order', 'name?', 'name?']);
});

test('they are not if one is empty, has the very name, was chosen before or is what was paid', () => {
  expect(meanings('Order,Buyer name,Attendee name\n1,,Bo')).toEqual(['order', '', 'name']);
  expect(meanings('Order,Attendee name,Name\n1,Ann,Bo')).toEqual(['order', '', 'name']);
  expect(meanings('Order,Buyer name,Attendee name\n1,Ann,Bo', { attendeename: 'name' })).toEqual(['order', '', 'name']);
  expect(meanings('Order,Face value,Total paid\n1,20,15')).toEqual(['order', '', 'price']);
});

test.each(['en', 'de', 'tr'])('the template in %s is read in full, without a question', (language) => {
  const { rows, review } = read(linesOfTemplate(TEMPLATES.tickets, language).join('\n'));
  expect([rows, review.isWhole]).toEqual([read(linesOfTemplate(TEMPLATES.tickets, 'en').join('\n')).rows, true]);
});
