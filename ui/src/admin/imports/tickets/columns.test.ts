//! Lists of tickets are read as other ticket systems and spreadsheets write them.
import { expect, test } from 'vitest';
import { ticketOf } from '$admin/shared/spreadsheets/columns';
import { tableOfPretix } from './pretix';
import { CREATE, NONE, suggested } from './shows';
import { meaningOf } from '$admin/shared/spreadsheets/statuses';
import { read } from './testing';
import { whenOf } from './when';

test('a list is read below its title, with its columns by their names', () => {
  const { columns, rows } = read('Verkaufsliste Dezember;;;;\n\nBestellnummer;Barcode;Datum;Uhrzeit;Bereich;Reihe;Platz;Preis;Vorname;Nachname;E-Mail\n12;0073;31.12.2026;19:30;Parkett;5;12;"1.045,50 €";Ada;Lovelace;ada@x.org\n');
  expect(columns).toEqual(['order', 'code', 'date', 'time', 'section', 'row', 'seat', 'price', 'first_name', 'name', 'email']);
  expect(ticketOf(rows[0]!, 'sht_1')).toEqual({ line: 4, showtime: 'sht_1', order: '12', code: '0073', section: 'Parkett', row: '5', seat: '12', price: '1.045,50 €', currency: 'EUR', name: 'Ada Lovelace', email: 'ada@x.org' });
  const pretix = read('Event slug,Order code,Position ID,Status,Email,Phone number,Order date,Order time,Start date,Product,Price,Attendee name,Seat ID,Seat zone,Seat row,Seat number\n').columns;
  expect(pretix).toEqual(['event', 'order', '', 'status', 'email', 'phone', '', '', 'date', 'ticket_type', 'price', 'name', 'place', 'section', 'row', 'seat']);
  expect(read('Sipariş no;Barkod;Tarih;Bölüm;Sıra;Koltuk;Fiyat;E-posta\n').columns).toEqual(['order', 'code', 'date', 'section', 'row', 'seat', 'price', 'email']);
});

test.each([
  ['2026-12-31 19:30:00', '', ['2026-12-31T19:30']], ['31.12.2026', '19.30 Uhr', ['2026-12-31T19:30']], ['31.12.26', '', ['2026-12-31']], ['12/31/2026 7:30 PM', '', ['2026-12-31T19:30']],
  ['Do, 31. 12. 2026, 19 Uhr', '', ['2026-12-31T19:00']], ['05/06/2026', '', ['2026-06-05', '2026-05-06']], ['46387.8125', '', ['2026-12-31T19:30']], ['46387', '0.8125', ['2026-12-31T19:30']], ['2026-12-31T18:30:00Z', '', ['2026-12-31T18:30Z']], ['Silvester', '', []],
  ['31 Dec 2026', '7pm', ['2026-12-31T19:00']], ['Thursday, December 31, 2026 7:30 PM', '', ['2026-12-31T19:30']], ['5. März 2027', '', ['2027-03-05']], ['5 Aralık 2027', '20:00', ['2027-12-05T20:00']],
  ['31-Dec-26', '', ['2026-12-31']], ['20261231', '', ['2026-12-31']], ['2026-12-31 00:00:00', '19:30', ['2026-12-31T19:30']], ['31.02.2027', '', []], ['31.12.2026 11:00 Premiere', '', ['2026-12-31T11:00']],
  ['2026-12-31 19:30:00+01', '', ['2026-12-31T18:30Z']], ['2026-12-31 19:30-22:00', '', ['2026-12-31T19:30']],
])('%s %s is a date', (date, time, when) => expect(whenOf(date, time)).toEqual(when));

test('numbers of spreadsheets are codes and prices again', () => {
  const { rows } = read('Code,Row,Seat,Price\n1.234567890123E12,5.0,12,45.100000000000001\n1.23457E+12,A,1,5\n');
  expect(ticketOf(rows[0]!, undefined)).toEqual({ line: 2, code: '1234567890123', row: '5', seat: '12', price: '45.1' });
  expect(ticketOf(rows[1]!, undefined).code).toBe('1.23457E+12');
});

test('the other dates in a file show which number is the month', () => {
  const first = (other: string) => read(`Event,Date\nA,05/06/2027\nA,${other}`).shows[0]?.when;
  expect(['13/06/2027', '06/13/2027', '07/06/2027'].map(first)).toEqual([['2027-06-05'], ['2027-05-06'], ['2027-06-05', '2027-05-06']]);
});

test('totals and repeated column names are not tickets', () => {
  const { rows } = read('Order,Code,Price (EUR)\nA,="007",5\nOrder,Code,Price (EUR)\nB,\'００８,6.0E+00\n-,-,EUR\nTotal,,11\n,,11');
  expect(rows.map(({ code, price }) => [code, price])).toEqual([['007', '5'], ['008', '6']]);
});

test('unpaid and cancelled orders are not paid', () => {
  expect(['paid', 'bezahlt', 'Valid', '', 'unpaid', 'Nicht bezahlt', 'Storniert', 'pending', 'iptal edildi'].filter((status) => !['unpaid', 'unsold'].includes(meaningOf(status)))).toEqual(['paid', 'bezahlt', 'Valid', '']);
});

test.each([
  ['Hamlet,2026-12-31 19:30', 'a'], ['HAMLET (Silvester),31.12.2026', ''], ['Faust,31.12.2026', 'c'], [',02.01.2027', 'd'], ['Hamlet,', ''], ['Faust,02.01.2027,Main stage', 'd'],
  ['Macbeth,02.01.2027', ''], ['Faust,02.01.2027,Studio', CREATE], ['Faust,03.01.2027', CREATE], ['Macbeth,', CREATE], ['Faust,01.01.2020', NONE], ['Lear,05.01.2027', NONE],
])('the show %s gets the date "%s"', (line, id) => {
  const here = [['a', 'Hamlet', '2026-12-31T19:30'], ['b', 'Hamlet', '2026-12-31T15:00'], ['c', 'Faust', '2026-12-31T19:30'], ['d', 'Faust', '2027-01-02T20:00'], ['e', 'Lear', '2027-01-05T20:00']]
    .map(([id = '', title = '', at = '']) => ({ id, title, at, utc: `${at}Z`, venue: 'Playhouse', cancelled: title === 'Lear' }));
  expect(suggested(read(`Event,Date,Venue\n${line}`).shows, here, ['Playhouse', 'Studio'], '2026-12-01')).toEqual([id]);
});

test('in a spreadsheet from pretix, "Date" is the name of the show', () => {
  const { rows } = read('Event slug,Position ID,Status,Date,Start date,State,Ticket secret,Blocked\nseason,1,paid,Hamlet,2026-12-31 19:30:00,,abc,Yes');
  expect(rows).toMatchObject([{ event: 'Hamlet', date: '2026-12-31 19:30:00', code: 'abc', status: 'paid · Blocked', meaning: 'unsold' }]);
});

test('JSON from pretix has tickets, venues and unsold dates', () => {
  const ticket = { item: 1, variation: 5, subevent: 7, seat: 'A-1', price: '45.00', attendee_name: 'Ada', secret: 'abc' };
  const order = (positions: object[], more = {}) => ({ code: 'A', status: 'p', email: 'ada@x.org', locale: 'de', phone: 'None', positions: positions.map((of) => ({ ...ticket, ...of })), ...more });
  const event = {
    name: 'Hamlet',
    items: [{ id: 1, name: 'Ticket', admission: true, variations: [{ id: 5, name: 'Adult' }] }, { id: 2, name: 'Other', admission: false }],
    subevents: [{ id: 7, name: 'Premiere', date_from: '2026-12-31T18:30:00Z', location: 'Playhouse\r\n1 High Street' }, { id: 8, name: '', date_from: '2027-01-01T18:30:00Z', location: 'None' }],
    orders: [order([{}, { item: 2 }, { item: 2, seat: null }, { addon_to: 1, seat: null }, { blocked: ['admin'] }]), order([{}], { testmode: true }), order([{}], { status: 'c' })],
  };
  const { rows, shows } = read(tableOfPretix(JSON.stringify({ event })) ?? []);
  expect(ticketOf(rows[0]!, undefined)).toEqual({ line: 2, order: 'A', name: 'Ada', email: 'ada@x.org', language: 'de', place: 'A-1', ticket_type: 'Adult', price: '45.00', code: 'abc' });
  expect(rows.map(({ status, meaning }) => meaning === 'sold' || status)).toEqual([true, true, 'merchandise', 'add-on', 'blocked', 'test order', 'cancelled', true]);
  expect(shows).toMatchObject([{ event: 'Premiere', venue: 'Playhouse', when: ['2026-12-31T18:30Z'] }, { event: 'Hamlet', venue: '', tickets: 0 }]);
  for (const other of ['{"a":1}', '{', '{"event":{"orders":[null]}}']) expect(tableOfPretix(other)).toBeUndefined();
});

test("the tickets in Usher's own export are read without choosing a column", () => {
  const { rows, review } = read([
    'Ticket code,Booking reference,Event,Date,Venue,Seating plan,Seat ID,Section,Row,Seat,Price category,Ticket type,Price paid,Currency,Name,E-mail,Phone,Language,Status,Printed number,Transferred to,Transferred to (address),Order still owes',
    "USHER1:V5 0*,NPH8-7WJ9,Hamlet,2027-02-03T18:00:00+01:00,Hall,Studio,'119-2-1,Stalls,2,1,Front,Child,73.50,EUR,Ada Low,ada@example.org,'+44 7700 900004,de,valid,NPH8-7WJ9-8DN,,,20.00",
  ].join('\n'));
  expect(ticketOf(review.sold[0]!, undefined)).toEqual({ line: 2, owes: '20', owes_is_for_order: true, code: 'USHER1:V5 0*', order: 'NPH8-7WJ9', place: '119-2-1', section: 'Stalls', row: '2', seat: '1', ticket_type: 'Child', price: '73.50', currency: 'EUR', name: 'Ada Low', email: 'ada@example.org', phone: '+44 7700 900004', language: 'de' });
  expect([rows[0]!.category, rows[0]!.meaning, whenOf(rows[0]!.date, '')]).toEqual(['Front', 'sold', ['2027-02-03T17:00Z']]);
  expect([rows[0]!.plan, review.open]).toEqual(['Studio', 0]);
});
