// Reports of other ticket systems have blocks, ranges of seats and headings of their own.
import { expect, test } from 'vitest';
import { MEANT } from '$admin/shared/spreadsheets/columns';
import { tableOf } from '$admin/shared/spreadsheets/table';
import { rangesOf } from './review';
import { read } from './testing';
import { nameCandidates, ticketColumns, TICKETS } from './ticket-file-format';

test('the titles and headings of blocks are named as skipped', () => {
  const blocks = [
    'At the door,,\nTicket ID,Name,Price\n71,Ann Birch,10',
    'At home,,\nTicket ID,Name,Price\nNone,,',
    'By post\nTICKET ID,NAME,PRICE,Postcode\n72,Bo Carr,25',
  ];
  const { sold, skipped } = read(blocks.join('\n')).review;
  expect(sold.map(({ code }) => code)).toEqual(['71', '72']);
  expect(rangesOf(skipped.map(({ line }) => line))).toBe('1, 4–8');
});

test.each(['Code,Name\n71,Ann\n72,', 'Code,Name,Price\n71,,\n72,,'])(
  'a plain list of codes is still read: %j',
  (file) => expect(read(file).review.sold).toHaveLength(2),
);

test.each([
  ['# of Seats,First seat,Last seat', '3,4,6', '1,2,2', ['4', '5', '6', '2']],
  ['Seat from,Seat to', '4.0,6.0', '2,', ['4', '5', '6', '2']],
  ['Platz von,Platz bis', 'B6,B4', ',C2', ['B4', 'B5', 'B6', 'C2']],
  ['Quantity,First seat,Last seat', '2,4,6', '1,2,2', ['4-6', '2']],
])('seats are read from "%s"', (headings, first, second, seats) => {
  const { sold } = read(`Order,${headings}\n1,${first}\n2,${second}`).review;
  expect(sold.map(({ seat }) => seat)).toEqual(seats);
});

test.each([
  ['Code,Guest L,Guest F,Door\n1,Birch,Ann,2', ['Guest L', 'Guest F']],
  ['Code,Name,Guest\n1,,Ann Birch', ['Guest']],
  ['Code,Name,Notes\n1,Ann Birch,Aisle', []],
  ['Code,Buyer name,Attendee name,Notes\n1,Ann,Bo,Aisle', []],
  ['Code,Price\n1,10', []],
])('the names in %j may be in %j', (file, headings) => {
  const columns = ticketColumns(TICKETS.linesOf(file), 1, {});
  expect(nameCandidates(columns).map(({ heading }) => heading)).toEqual(headings);
});

test.each([
  ['Order,Row,Start,End', '1,B,4,5', ''],
  ['Order,Datum,Start,Uhrzeit', '1,5.1.2099,4,19:30', ''],
  ['Order,Event date,Start', '1,2099-01-05,19:30', 'time'],
  ['Order,Date,Start', '1,2099-01-05,7.30pm', 'time'],
  ['Order,Event,Start', '1,Lear,2099-01-05 19:30', 'date'],
])('“Start” in %s is read by what it holds: %s', (headings, line, meaning) => {
  const columns = ticketColumns(tableOf(`${headings}\n${line}`, MEANT), 1, {});
  const start = columns.find(({ heading }) => heading === 'Start');
  expect([start?.meaning, start?.asks]).toEqual([meaning, undefined]);
});
