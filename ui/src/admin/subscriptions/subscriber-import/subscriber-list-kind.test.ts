import { expect, test } from 'vitest';
import { opened } from '$admin/imports/lists/open-for-tests';
import { linesOfTemplate, TEMPLATES } from '$admin/imports/lists/template';
import { LEAVE_OUT } from '$admin/imports/lists/values';
import { remarksOn, type Row, sinceOf, subscribers } from './subscriber-list-kind';
import { withWholeParties } from './parties';
import { placesReader } from './seats';

const TODAY = '2027-01-02';
const upTo = (last: number) => Array.from({ length: last }, (_, n) => String(n + 1));
const plan = [
  { section: 'Stalls', row: 'A', seats: upTo(20) },
  { section: 'Stalls', row: 'B', seats: upTo(20) },
  { section: 'Circle', row: 'A', seats: ['9', '7', '5', '3', '1', '2', '4', '6', '8'] },
  { section: '1. Rang', row: '3', seats: upTo(12) },
];

const types = ['Adult', 'Ermäßigt'].map((name) => ({ id: name, name }));
const targets = ['Thursdays', 'Fridays'].map((name) => ({ id: `pkg_${name}`, name, plan, types }));
const open = (...text: string[]) => opened(subscribers(targets.slice(0, 1), TODAY, { paid: false }), ...text);
const read = (...text: string[]) => open(...text).rows();
const told = (rows: Row[]) => rows.map(({ details, refused, text }) => `${details.name}: ${refused ?? text}`);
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
  ['2009-09-01T00:00:00+02:00', ['2009-09-01']],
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
  const both = { section: 'Stalls', row: 'A', ticket_type: 'Ermäßigt', since: '2009-09-01', language: 'de' };
  expect(rows).toMatchObject(['7', '8'].map((seat) => ({ line: 3, details, seat: { ...both, seat } })));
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
    '8 heading',
    '9 Stalls B 9',
  ]);
});

test('a column that says how many seats there are is no seat, and is checked', () => {
  const list = open(
    'Name,Email,Seats,Section,Row,Seat numbers',
    'Ann,ann@example.org,2,Stalls,A,"7, 8"',
    'Bo,bo@example.org,1,Stalls,A,10',
    'Cy,cy@example.org,2,Stalls,A,"1, 2"',
    'Di,di@example.org,3,Stalls,B,"1, 2"',
  );
  expect(list.questions()).toEqual([]);
  expect(told(list.rows())).toEqual([
    ...['Ann: Stalls A 7', 'Ann: Stalls A 8', 'Bo: Stalls A 10', 'Cy: Stalls A 1', 'Cy: Stalls A 2'],
    'Di: seat_count',
  ]);
});

test('single digits under “Seats” are a count beside a place, and otherwise a question', () => {
  const rows = read('Name,Email,Seats,Place', 'Ann,ann@example.org,2,Stalls A 7-8', 'Bo,bo@example.org,2,Standing');
  expect(told(rows)).toEqual(['Ann: Stalls A 7', 'Ann: Stalls A 8', 'Bo: Standing', 'Bo: Standing']);
  expect(open('Name,Email,Row,Seats', 'Ann,ann@example.org,B,2').questions()).toEqual(['Seats']);
});

test.each(['Seat from,Seat to', 'First seat,Last seat', 'Platz von,Platz bis'])('%s are a range', (headings) => {
  const lines = ['Di,di@example.org,Stalls,A,3,6', 'Ed,ed@example.org,Stalls,B,10,10'];
  expect(told(read(`Name,Email,Section,Row,${headings}`, ...lines))).toEqual([
    ...[3, 4, 5, 6].map((seat) => `Di: Stalls A ${seat}`),
    'Ed: Stalls B 10',
  ]);
});

test('numbers under “Start” and “End” are asked about as a first and a last seat', () => {
  const list = open('Name,# of Seats,Section,Row,Start,End', 'Di,2,Stalls,B,4,5', 'Ed,1,Stalls,A,2,2');
  expect(list.questions()).toEqual(['Start', 'End']);
  list.choose('Start', 'seat');
  list.choose('End', 'last_seat');
  expect(told(list.rows())).toEqual(['Di: Stalls B 4', 'Di: Stalls B 5', 'Ed: Stalls A 2']);
  expect(open('Name,Place,Start,End', 'Di,Stalls A 1,2026-09-01,2027-06-30').questions()).toEqual([]);
});

test('numbered columns are single seats', () => {
  const rows = read('Name,Email,Row,Seat 1,Seat 2,Seat 3', 'Di,di@example.org,B,3,6,9');
  expect(told(rows)).toEqual([3, 6, 9].map((seat) => `Di: Stalls B ${seat}`));
});

test('somebody who has cancelled keeps no seat', () => {
  const rows = read(
    'Name,Email,Renewal status,Section,Row,Seat',
    'Gil,gil@example.org,Cancelled,Stalls,A,3',
    'Hal,hal@example.org,Renewed,Stalls,A,5',
  );
  expect(told(rows)).toEqual(['Gil: left_out', 'Hal: Stalls A 5']);
});

test('staff say what unknown ticket types and subscriptions are', () => {
  const list = opened(
    subscribers(targets, TODAY, { paid: true }),
    'Abo;Name;E-Mail;Reihe;Platz;Preisart',
    'Do;Ann;ann@example.org;B;1;Vollpreis',
    'fridays;Bo;bo@example.org;B;1;',
    'Konzert;Cy;cy@example.org;B;1;adult',
  );
  expect(list.questions()).toEqual(['Do', 'Konzert', 'Vollpreis']);
  list.answer({ Do: 'pkg_Thursdays', Konzert: LEAVE_OUT, Vollpreis: 'Adult' });
  expect(list.rows()).toMatchObject([
    { target: 'pkg_Thursdays', seat: { ticket_type: 'Adult', paid: true } },
    { target: 'pkg_Fridays' },
    { refused: 'left_out' },
  ]);
});

test('“Paid” is a question, except in our own export', () => {
  expect(open('Name,Email,Place,Paid', 'Ann,ann@example.org,B 1,yes').questions()).toEqual(['Paid']);
  const list = open(
    ...linesOfTemplate(TEMPLATES.subscribers, 'en'),
    "Thursdays,'=Bo,,'+44 1632,,,Stalls B 1,,2020-05-06,yes,de",
  );
  expect(list.questions()).toEqual([]);
  expect(list.columns().filter(({ meaning }) => !meaning)).toEqual([]);
  expect(list.rows().map(({ seat }) => seat?.paid)).toEqual([undefined, undefined, true]);
  expect(list.rows()[2]).toMatchObject({ details: { name: '=Bo', phone: '+44 1632' }, seat: { since: '2020-05-06' } });
});

test.each(['de', 'tr'])('the template in %s is read like the English one', (language) => {
  const list = open(...linesOfTemplate(TEMPLATES.subscribers, language));
  expect([list.questions(), list.rows()]).toEqual([[], open(...linesOfTemplate(TEMPLATES.subscribers, 'en')).rows()]);
});

test('a substitute seat, a kept ticket type and changed dates are named', () => {
  const [row] = read('Name,Email,Place,changed_dates', "Ann,ann@example.org,B 1,'2027-02-10 2027-03-10") as [Row];
  const taken = [{ starts_at: '2027-04-10T17:30:00Z', buyer: 'Tina', replaced: false }];
  expect(remarksOn(row, { outcome: 'created', taken }, 'Europe/Berlin')).toEqual([
    expect.stringMatching(/Apr.*(19|7):30.*\(Tina\).*substitute/),
    expect.stringMatching(/Feb.* and .*Mar.*first sold/),
  ]);
  expect(remarksOn(row, { outcome: 'unchanged', kept_type: 'Adult' })).toEqual([expect.stringContaining('“Adult”')]);
  expect(remarksOn(row, { outcome: 'refused', taken })).toEqual([]);
});

test('all seats of a party count as paid now', () => {
  const rows = read('Name,Email,Place', 'Ann,ann@example.org,B 1-2', 'Bo,bo@example.org,B 3');
  const answers = withWholeParties(rows, [
    { outcome: 'completed' },
    { outcome: 'unchanged' },
    { outcome: 'unchanged' },
  ]);
  expect(answers.map(({ outcome }) => outcome)).toEqual(['completed', 'completed', 'unchanged']);
});
