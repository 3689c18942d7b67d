import { expect, test } from 'vitest';
import { repeatedPeople } from '$admin/imports/lists/line-notes';
import { opened } from '$admin/imports/lists/open-for-tests';
import { linesOfTemplate, TEMPLATES } from '$admin/imports/lists/template';
import { FILLED, KEEP, LEAVE_OUT } from '$admin/imports/lists/values';
import { members, type Row } from './member-list-kind';

const kind = (usualDay = '') => members([{ id: 'friends', name: 'Friends' }], '2027-01-04', { usualDay });
const open = (...text: string[]) => opened(kind(), ...text);
const told = (rows: Row[]) =>
  rows.map(({ details, member, refused }) => refused ?? `${details.name} ${member.number} ${member.valid_until}`);
const read = (table: string[], usualDay = '') => told(opened(kind(usualDay), ...table).rows());

test.each(['31.12.2027', '31/12/2027', '12/31/2027', '2027-12-31', '31.12.27', '31 Dec 2027', '46752', '2027'])(
  '%s is a last day',
  (day) => {
    expect(read(['Mitglied;E-Mail;Mitgliedsnr.;Gültig bis', `Ada Byron;ada@example.org;007;${day}`])).toEqual([
      'Ada Byron 007 2027-12-31',
    ]);
  },
);

test('a line without a last day gets the usual one, and one with a wrong day does not', () => {
  const table = [
    'Name;Email;Membership number;Expiry date',
    'Ada Byron;ada@example.org;1;',
    'Bo Li;bo@example.org;2;31.02.2027',
  ];
  expect(read(table)).toEqual(['no_day', 'valid_until']);
  expect(read(table, '2027-06-30')).toEqual(['Ada Byron 1 2027-06-30', 'valid_until']);
});

test.each(['2031-12-31T00:00:00+01:00', '2031-12-31T23:59:59-05:00', '2031-12-31 00:00:00Z'])(
  '%s is the day as written',
  (day) => expect(read(['Name,Email,Valid until', `Fern,fern@example.org,${day}`])).toEqual(['Fern  2031-12-31']),
);

test.each(['Never', 'Life member', 'unbefristet', 'Ömür boyu', '31/12/9999', '2958465', '2200'])(
  '%s is for life',
  (day) => expect(read(['Name,Email,Expires', `Dot,dot@example.org,${day}`])).toEqual(['Dot  2099-12-31']),
);

test.each([
  'Renewal due',
  'membership_enddate',
  'subscription_end_date',
  'PaidThrough',
  'LASTDAY',
  'Ablaufdatum',
  'Bitiş tarihi',
])('the last day is found under %s', (heading) => {
  const list = open(
    `First name,Last name,user_email,Member since,${heading}`,
    'Abe,Lund,abe@example.org,2019-03-14,2031-03-14',
  );
  expect(list.questions()).toEqual([]);
  expect(list.rows()).toMatchObject([
    { details: { emails: ['abe@example.org'] }, member: { valid_until: '2031-03-14' } },
  ]);
});

test('the more exact heading wins, and “Nr.” after a street is the house number', () => {
  const list = open(
    'Nachname;Vorname;Straße;Nr.;PLZ;Ort;E-Mail;Mitgliedsnummer;Renewal date;Gültig bis',
    'Falk;Uta;Feldweg;12;99084;Erfurt;uta@example.org;4711;1.1.2030;31.12.2031',
    'Holm;Lea;Ringweg;12;99084;Erfurt;lea@example.org;4713;1.1.2030;31.12.2031',
  );
  expect(list.questions()).toEqual([]);
  expect(told(list.rows())).toEqual(['Uta Falk 4711 2031-12-31', 'Lea Holm 4713 2031-12-31']);
  expect(list.rows()[0]?.details.postal_address).toBe('Feldweg 12\n99084 Erfurt');
});

test('the page asks about “No.” and about two equal headings, and a meaning stays with one column', () => {
  const list = open('No.,Name,Email,End date,Expires', '7,Ann,ann@example.org,2030-01-01,2031-01-01');
  expect(list.questions()).toEqual(['No.', 'End date', 'Expires']);
  list.choose('No.', 'member_number');
  list.choose('End date', 'valid_until');
  expect(list.questions()).toEqual([]);
  list.choose('Expires', 'valid_until');
  expect(told(list.rows())).toEqual(['Ann 7 2031-01-01']);
});

test('those who have left are left out, and an unclear status is a question', () => {
  const statuses = ['Current', 'Cancelled', 'Deceased', 'Pending'];
  const list = open(
    'Name,Email,End date,Membership status',
    ...statuses.map((one) => `${one},${one}@example.org,2031,${one}`),
  );
  expect(list.questions()).toEqual(['Pending']);
  expect(told(list.rows())).toEqual(['Current  2031-12-31', 'left_out', 'left_out', 'left_out']);
  list.answer({ Pending: KEEP });
  expect(told(list.rows())[3]).toBe('Pending  2031-12-31');
});

test('a few repeated values, or dates on only some lines, may be a status', () => {
  const under = (heading: string, ...values: string[]) =>
    open(`Name,Email,Expires,${heading}`, ...values.map((value, n) => `P${n},p${n}@example.org,2031,${value}`));
  expect(under('Code', 'A', 'K', 'A', 'K').questions()).toEqual(['A', 'K']);
  expect(under('Cancelled', 'TRUE', 'FALSE').questions()).toEqual(['TRUE', 'FALSE']);
  expect(under('Code', 'A', 'A', 'A', 'A').questions()).toEqual([]);
  expect(under('Birthday', '1.2.1960', '').questions()).toEqual([]);
  const list = under('Out', '1.2.2026', '', '3.4.2026');
  list.answer({ [FILLED]: LEAVE_OUT, '': KEEP });
  expect(told(list.rows())).toEqual(['left_out', 'P1  2031-12-31', 'left_out']);
});

test('a couple at one address stay two people with their own days, and a repeated line is found', () => {
  const lines = ['Meg,tarns@example.org,31/03/2031', 'Tom,tarns@example.org,30/09/2031', 'Meg,tarns@example.org,2032'];
  const rows = open('Name,Email,Expires', ...lines).rows();
  expect(told(rows).slice(0, 2)).toEqual(['Meg  2031-03-31', 'Tom  2031-09-30']);
  expect(repeatedPeople(rows)).toMatchObject([{ row: { line: 4 }, first: { line: 2 } }]);
});

test('our own export needs no question, except about a scheme of another name', () => {
  const list = open(...linesOfTemplate(TEMPLATES.members, 'en'), 'Patrons,Bo,bo@example.org,,,,8,2031-05-06,');
  expect(list.questions()).toEqual(['Patrons']);
  expect(list.rows()[0]).toMatchObject({
    target: 'friends',
    details: { number: '417', phone: '01632 960001', postal_address: '3 Mill Road, Ely' },
    member: { number: 'F-0457', valid_until: '2031-12-31', language: 'en' },
  });
});

test.each(['de', 'tr'])('the template in %s is read like the English one', (language) => {
  const list = open(...linesOfTemplate(TEMPLATES.members, language));
  expect([list.questions(), list.rows()]).toEqual([[], open(...linesOfTemplate(TEMPLATES.members, 'en')).rows()]);
});

test.each(['Mitgl.-Nr.', 'Vereinsnummer', 'Friend no.'])(
  'the page asks about the unused number under %s',
  (heading) => {
    const list = open(`${heading};Name;Email;Expires`, '0012;Ann;ann@example.org;2031');
    expect(list.questions()).toEqual([heading]);
    list.choose(heading, 'member_number');
    expect(told(list.rows())).toEqual(['Ann 0012 2031-12-31']);
  },
);

test('a number with an exponent is written out, unless it has lost digits', () => {
  const lines = ['Ann;ann@example.org;2031;4.711E+03', 'Bo;bo@example.org;2031;4.71E+03'];
  expect(read(['Name;Email;Expires;Member no.', ...lines])).toEqual(['Ann 4711 2031-12-31', 'rounded']);
});

const withColumn = (heading: string, values: string[]) =>
  open(`Name;Email;Expires;${heading}`, ...values.map((value, n) => `P${n};p${n}@example.org;2031;${value}`));

test('notes may say who has left, and are still stored', () => {
  const list = withColumn('Bemerkung', ['', 'gekündigt', 'verstorben 11/2026', 'zahlt bar']);
  expect(list.questions()).toEqual(['verstorben 11/2026', 'zahlt bar']);
  list.answer({ 'verstorben 11/2026': LEAVE_OUT, 'zahlt bar': KEEP });
  expect(list.rows().map(({ refused, details }) => refused ?? details.notes)).toEqual([
    '',
    'left_out',
    'left_out',
    'zahlt bar',
  ]);
});

test('among many notes, those about leaving are asked about one by one', () => {
  const notes = Array.from({ length: 40 }, (_, n) => `Likes row ${n}`);
  expect(withColumn('Notes', notes).questions()).toEqual([]);
  expect(withColumn('Notes', [...notes, 'Husband died']).questions()).toEqual([FILLED, 'Husband died']);
});

test('three lines are enough for a status', () => {
  expect(withColumn('Aktiv', ['x', '', 'x']).questions()).toEqual(['x', '']);
});

test.each([
  ['31.12.98', 'Ann  1998-12-31'],
  ['30.06.85', 'Ann  1985-06-30'],
  ['31.12.35', 'Ann  2035-12-31'],
  ['31.12.99', 'century'],
  ['31.12.1999', 'Ann  1999-12-31'],
])('the century of %s is not simply this one', (day, expected) => {
  expect(read(['Name;Email;Expires', `Ann;ann@example.org;${day}`])).toEqual([expected]);
});

test('a second name is not joined to the first without a question', () => {
  const list = open('Name;Name 2;Email;Expires', 'Eva Paar;Udo Paar;paar@example.org;2031');
  expect(list.questions()).toEqual(['Name 2']);
  list.choose('Name 2', 'notes');
  expect(list.rows()).toMatchObject([{ refused: undefined, details: { name: 'Eva Paar', notes: 'Udo Paar' } }]);
});

test('abbreviations for leaving are not hidden among many notes', () => {
  const leaving = ['verst. 2026', 'gek. 12/26', 'Austritt 30.9.26'];
  const notes = Array.from({ length: 40 }, (_, n) => `Likes row ${n}`);
  expect(withColumn('Bemerkung', [...notes, ...leaving]).questions()).toEqual(expect.arrayContaining(leaving));
});

test('a name and a membership number are enough, and namesakes are not taken for one person', () => {
  const rows = opened(kind('2027-12-31'), 'Name,Membership number', 'Jo Ash,1', 'Jo Ash,2').rows();
  expect([told(rows), repeatedPeople(rows)]).toEqual([['Jo Ash 1 2027-12-31', 'Jo Ash 2 2027-12-31'], []]);
});
