import { expect, test } from 'vitest';
import { listOf } from '../../customers/import/read-for-tests';
import { batchesOf, columnsIn, rowsOf, sinceOf } from './rows';
import { placesReader } from './seats';

const TODAY = '2027-01-02';
const upTo = (last: number) => Array.from({ length: last }, (_, n) => String(n + 1));
const plan = [
  { section: 'Stalls', row: 'A', seats: upTo(20) },
  { section: 'Stalls', row: 'B', seats: upTo(20) },
  { section: 'Circle', row: 'A', seats: ['9', '7', '5', '3', '1', '2', '4', '6', '8'] },
  { section: '1. Rang', row: '3', seats: upTo(12) },
];

function read(...text: string[]) {
  const { lines, header } = listOf(...text);
  return rowsOf(lines, { header, columns: columnsIn(lines, header), plan, today: TODAY, first: 'day' });
}
const seats = (cells: object) =>
  placesReader(plan)({ place: '', section: '', row: '', seat: '', ...cells })
    .map(({ section, row, seat, place }) => place ?? `${section}/${row}/${seat}`)
    .join(' ');

test.each([
  '7, 8',
  '7,8',
  '7-8',
  '7 – 8',
  '8-7',
  '7+8',
  '7 & 8',
  '7/8',
  '7 8',
  '7 and 8',
  '7 und 8',
  '7 bis 8',
  '7.8',
  '07;08',
])('the cell “%s” has two seats', (seat) =>
  expect(seats({ section: 'stalls', row: 'a', seat })).toBe('Stalls/A/7 Stalls/A/8'),
);

test.each([
  ['Stalls A 7', 'Stalls/A/7'],
  ['Stalls A-7', 'Stalls/A/7'],
  ['Stalls A7-9', 'Stalls/A/7 Stalls/A/8 Stalls/A/9'],
  ['Stalls, Row A, Seats 7, 8', 'Stalls/A/7 Stalls/A/8'],
  ['Stalls A7, B7', 'Stalls/A/7 Stalls/B/7'],
  ['Stalls A7-A8', 'Stalls/A/7 Stalls/A/8'],
  ['Stalls A 7; Circle A 2', 'Stalls/A/7 Circle/A/2'],
  ['B 4', 'Stalls/B/4'],
  ['1. Rang 3-7', '1. Rang/3/7'],
  ['1. Rang 3-7, 1. Rang 3-8', '1. Rang/3/7 1. Rang/3/8'],
  ['1. Rang Reihe 3 Platz 7+8', '1. Rang/3/7 1. Rang/3/8'],
  ['Circle A 3-7', 'Circle/A/3 Circle/A/5 Circle/A/7'],
  ['A 7', 'A 7'],
  ['Standing', 'Standing'],
])('the place “%s” is read as %s', (place, expected) => expect(seats({ place })).toBe(expected));

test.each([
  ['2009', ['2009']],
  ['2009.0', ['2009']],
  ['2009/10', ['2009']],
  ['Spielzeit 2009/2010', ['2009']],
  ['09/2009', ['2009-09-01']],
  ['Sept. 2009', ['2009-09-01']],
  ['1.9.2009', ['2009-09-01']],
  ['01.09.98', ['1998-09-01']],
  ['2009-09-01 00:00:00', ['2009-09-01']],
  ['40057', ['2009-09-01']],
  ['1 September 2009', ['2009-09-01']],
  ['05/06/2009', ['2009-06-05', '2009-05-06']],
  ['2031', []],
  ['always', []],
])('a subscriber since “%s”', (text, expected) => expect(sinceOf(text, TODAY)).toEqual(expected));

test('a German list with a title gives a row for each seat', () => {
  const rows = read(
    'Abo Donnerstag',
    'Vorname;Nachname;E-Mail;Bereich;Reihe;Plätze;Kartenart;Abonnent seit;Sprache;Newsletter',
    'Erika;Muster;erika@example.org;Stalls;A;7-8;Ermäßigt;1.9.2009;Deutsch;ja',
  );
  const details = { name: 'Erika Muster', emails: ['erika@example.org'] };
  const both = { details, section: 'Stalls', row: 'A', ticket_type: 'Ermäßigt', since: '2009-09-01', language: 'de' };
  expect(rows).toMatchObject(['7', '8'].map((seat) => ({ line: 3, subscriber: { ...both, seat } })));
});

test('each bad line is named, and no other is lost', () => {
  const rows = read(
    'Subscriber,Email,Row,Seat,Since',
    'Ada,ada@example.org,B,1,2001',
    'Ben,ben at example,B,2,',
    'Cy,cy@example.org,,,',
    ',,B,4,',
    'Di,di@example.org,B,07. Aug,',
    'Ed,ed@example.org,B,6,soon',
    'Subscriber,Email,Row,Seat,Since',
    'Flo,flo@example.org,B,9,',
    'Total,,,7,',
  );
  expect(rows.map(({ line, refused, text }) => `${line} ${refused ?? text}`)).toEqual([
    '2 Stalls B 1',
    '3 email',
    '4 no_seat',
    '5 name',
    '6 seat_is_date',
    '7 since',
    '9 Stalls B 9',
  ]);
});

test('a customer’s seats are sent in one batch', () => {
  const rows = read(
    'Name,Email,Row,Seat',
    'Ada,ada@example.org,B,1',
    'Ben,ben@example.org,B,3-4',
    'Ada,ADA@example.org,B,2',
    'Cy,cy@example.org,B,5',
  );
  expect(batchesOf(rows, 3).map((batch) => batch.map(({ line }) => line))).toEqual([
    [2, 4],
    [3, 3, 5],
  ]);
});
