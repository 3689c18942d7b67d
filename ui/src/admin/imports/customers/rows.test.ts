import { expect, test } from 'vitest';
import { read } from './read-for-tests';
import { sharedAddresses } from './rows';

test.each([
  ['Name;Vorname;Straße;Haus-Nr.;PLZ;Ort', 'Groß;Jo;Weg;3;01067;Dresden', 'Jo Groß', 'Weg 3\n01067 Dresden'],
  ['Name,Surname,House no,Address 1,Town,Postcode', 'Jo,Ash,3,Mill Rd,Ely,CB7', 'Jo Ash', '3 Mill Rd\nEly\nCB7'],
  ['ADI\tSOYADI\tAdres\tİl', 'Işıl\tÖz\t"Gül Sk.\nKonak"\tİzmir', 'Işıl Öz', 'Gül Sk.\nKonak\nİzmir'],
  ['Name,Town,Street', 'Jo,Ely,Mill Rd', 'Jo', 'Mill Rd\nEly'],
  ['Full name,First name,Last name', 'Jo Ash,Jo,Ash', 'Jo Ash', ''],
])('joins the columns of %s, below a title', (headings, line, name, postal_address) => {
  expect(read('Our audience', '', headings, line, headings, 'Total')).toMatchObject([
    { line: 4, details: { name, postal_address } },
    { refused: 'heading' },
    { refused: 'heading' },
  ]);
});

test('a list without headings loses nobody, and a single heading is no customer', () => {
  expect(read('Jo,jo@example.org', 'Al,al@example.org')).toHaveLength(2);
  expect(read('E-mail', 'Jo <jo@example.org>')).toMatchObject([{ details: { emails: ['jo@example.org'] } }]);
});

test('a second person at one e-mail address is reported, but a repeated line is not', () => {
  const rows = read('Name,E-mail', 'Jo,ash@example.org', 'JO,ash@example.org', 'Al,Ash@example.org', 'Bo,', 'Cy,');
  expect(sharedAddresses(rows)).toMatchObject([{ row: { line: 4 }, first: { line: 2 } }]);
});

test.each([
  'Customer number,Salutation,Title,Name',
  'Customer ID,Salutation,Name prefix,Name',
  'Kd.-Nr.,Anrede,Akad. Titel,Name',
  'Müşteri No,Hitap,Ünvan,Ad Soyad',
])('reads the number, salutation and title under %s', (headings) => {
  expect(read(headings, '0417,Frau,Dr.,Jo Ash')).toMatchObject([
    { details: { number: '0417', salutation: 'Frau', title: 'Dr.', name: 'Jo Ash' }, refused: undefined },
  ]);
});

test.each([
  ['Sehr geehrte Frau Dr. Ash,', 'Frau'],
  ['Dear Mrs Ash', 'Mrs'],
  ['Dear Jo', ''],
  ['Sayın', 'Sayın'],
])('a salutation of “%s” leaves the greeting and the name to the letter', (text, salutation) => {
  expect(read('Salutation;Title;Name', `${text};Dr.;Jo Ash`)).toMatchObject([{ details: { salutation } }]);
});

test('our own IDs, line numbers and job titles are not taken for a number or a title', () => {
  expect(read('Customer ID,No.,Job title,Name,Customer number', 'cus_1,1,Director,Jo,417')).toMatchObject([
    { details: { number: '417', title: '' } },
  ]);
});

test('a refusal counts for every line with that customer number', () => {
  const rows = read('Customer number,Name,Newsletter', '0417,Jo Ash,yes', '417,J. Ash,no', '418,Al Ash,yes');
  expect(rows.map(({ consents }) => consents[0]?.granted)).toEqual([false, false, true]);
});

test('consent is never guessed', () => {
  const rows = read('Name,Newsletter,Phone', 'A,Ja', 'B,HAYIR', 'C,,0123', 'D,maybe');
  expect(rows.map(({ refused, consents }) => refused ?? consents[0]?.granted)).toEqual([
    true,
    false,
    undefined,
    'consent',
  ]);
});

test('a second phone number is kept, and one that a spreadsheet has rounded is refused', () => {
  expect(read('Company,Phone,Mobile', "Elm School,'+44 1632,07700", 'B,4.47701E+11,')).toMatchObject([
    { details: { name: 'Elm School', institution: true, phone: '+44 1632', notes: '07700' } },
    { refused: 'phone' },
  ]);
});

test('a phone field that is too long keeps its first number, and the others go into the notes', () => {
  const numbers = ['01632 960001 (mornings)', '01632 960002 (afternoons)', '07700 900003 (weekends)'];
  expect(read('Name,Phone', `Jo,"${numbers.join(', ')}"`)).toMatchObject([
    { details: { phone: numbers[0], notes: numbers.slice(1).join('\n') } },
  ]);
});

test('a country alone is no address', () => {
  expect(read('Name,Country', 'Jo,Wales')).toMatchObject([{ details: { postal_address: '', notes: 'Wales' } }]);
});

test.each([
  '"Ash, Jo <a@example.org>; b@example.org"',
  'a@example.org b@example.org',
  '"mailto:a@example.org,B <b@example.org>"',
])('finds both addresses in %s', (cell) =>
  expect(read('Name,E-mail', `Jo,${cell}`)[0]?.details.emails).toEqual(['a@example.org', 'b@example.org']),
);

test.each([
  ['Name,Phone', 'Jo Ash,0171 234567', 'Total,1'],
  ['Name,E-mail', 'Jo Ash,jo@example.org', 'Summe,1'],
  ['Name,Town', 'Jo Ash,Ely', 'Total members,1'],
  ['Customer number,Name', '7,Jo Ash', 'Gesamt:,1 Kunde'],
  ['Ad,Telefon', 'Jo Ash,0171 234567', 'Toplam üye,1'],
])('under %s and %s, “%s” is no customer', (...lines) => {
  expect(read(...lines).map(({ details }) => details.name)).toEqual(['Jo Ash']);
});

test.each([
  ['Surname,First name', 'Sum,Wai'],
  ['Name,Phone', 'Total,0171 234567'],
  ['Name,E-mail', 'Total,events@example.org'],
])('under %s, “%s” is no total', (...lines) => expect(read(...lines)).toMatchObject([{ refused: undefined }]));
