import { expect, test } from 'vitest';
import { listOf, read, wishes } from './read-for-tests';
import { rowsOf } from './rows';
import { withheldIn } from './withheld-consents';

const ALL = '-email -post -phone -sms';
const beside = (heading: string, ...values: string[]) => [
  `Name;E-mail;Newsletter;${heading}`,
  ...values.map((value, at) => `Jo;jo${at}@example.org;yes;${value}`),
];
const answers = (...text: string[]) => read(...text).map(wishes);

test.each(['Do not send', 'Cancelled', 'Removed', 'Left the list', 'gekündigt', 'Ayrıldı', 'Withdrawn'])(
  'the status "%s" refuses beside a yes',
  (status) => expect(answers(...beside('Status', status, 'Active', ''))).toEqual(['-email', '+email', '+email']),
);

test.each(['Status', 'Customer status', 'Durum', 'E-mail status'])(
  'other values under "%s" withhold the consent, and are counted',
  (heading) => {
    const rows = read(...beside(heading, 'Pending', 'Not subscribed', 'Pending', 'Gold', 'aktiv'));
    expect(rows.map(wishes)).toEqual(['', '', '', '', '+email']);
    expect(withheldIn(rows)).toMatchObject([
      { kind: 'status', text: 'Pending', lines: [2, 4] },
      { text: 'Not subscribed', lines: [3] },
      { text: 'Gold', lines: [5] },
    ]);
  },
);

test('a cancelled order is no refusal', () => {
  expect(answers('Name,E-mail,Status', 'Jo,jo@example.org,Cancelled')).toEqual(['']);
  expect(answers(...beside('Order status', 'Cancelled', 'Paid'))).toEqual(['+email', '+email']);
});

test('a pending subscription withholds only its own channel', () => {
  expect(answers(...beside('Newsletter status;SMS opt-in', 'pending;yes'))).toEqual(['+sms']);
});

test.each([
  ...['Widerruf', 'Widerspruch', 'Objection', 'Sperrvermerk', 'Ret Tarihi', 'Kara Liste', 'Widerrufen am'].map(
    (heading) => [heading, ALL],
  ),
  ['Remove from mailing list', ALL],
  ...['Newsletter cancelled', 'Newsletter gekündigt', 'Left newsletter', 'Bültenden ayrıldı'].map((heading) => [
    heading,
    '-email',
  ]),
])('a value under "%s" is %s', (heading, expected) => {
  expect(answers(...beside(heading, '03.03.2024', 'x', 'no', ''))).toEqual([expected, expected, '+email', '+email']);
});

test('the Turkish register of consents refuses, and gives no consent by itself', () => {
  expect(answers(...beside('İYS Durumu', 'RET', 'ONAY'))).toEqual([ALL, '+email']);
  expect(answers(...beside('İYS Durumu', 'ONAY'))).toEqual(['+email']);
  expect(answers('Ad;E-posta;İYS Durumu', 'Can;can@example.org;ONAY')).toEqual(['']);
});

test.each(['Newsletter ✗', 'Newsletter paused', 'Abo gekündigt', 'Widerspruch eingegangen'])(
  '"%s" withholds consent until staff decide',
  (heading) => {
    const { lines, header, columns } = listOf(...beside(heading, 'x', 'no', ''));
    expect(columns[3]).toMatchObject({ meaning: '', isUnsure: true });
    const rows = rowsOf(lines, header, columns);
    expect(rows.map(wishes)).toEqual(['', '+email', '+email']);
    expect(withheldIn(rows)).toMatchObject([{ kind: 'column', lines: [2] }]);
    const decided = columns.map((column) => ({ ...column, isUnsure: false }));
    expect(rowsOf(lines, header, decided).map(wishes)).toEqual(['+email', '+email', '+email']);
  },
);

test('a no under "Consent" withholds too', () => {
  expect(answers(...beside('Consent', 'no', ''))).toEqual(['', '+email']);
});

test.each([
  'Unsubscribed by phone 3/2025 - do not email',
  'deceased',
  'Passed away in May',
  'Doesn’t want any more e-mails',
  'Asked to be removed from the list',
  'Möchte keine Werbung',
  '2024 verstorben',
  'Bülten istemiyor',
  'Vefat etti',
])('the note "%s" withholds consent', (note) => {
  for (const heading of ['Notes', 'Remarks by staff']) {
    const rows = read(...beside(heading, note));
    expect(rows.map(wishes)).toEqual(['']);
    expect(withheldIn(rows)).toHaveLength(1);
  }
});

test('ordinary notes withhold nothing', () => {
  const notes = ['Aisle seat, no stairs', 'Studied in Leeds', 'Keine Treppen', 'https://example.org/unsubscribe'];
  expect(answers(...beside('Notes', ...notes))).toEqual(notes.map(() => '+email'));
});

test('a doubt counts for the same person on another line', () => {
  expect(answers(...beside('Notes', ''), 'Jo;JO0@example.org;;deceased')).toEqual(['', '']);
});

test.each(['Unsubscribed:', '--- Abgemeldet ---', 'People who asked us not to contact them:'])(
  'lines below "%s" give no consent',
  (divider) => {
    const [a, b, c] = ['A,a@example.org,yes', 'B,b@example.org,yes', 'C,c@example.org,yes'];
    const rows = read('Name,E-mail,Newsletter', a, `${divider},,`, b, 'Subscribed:,,', c);
    expect(rows.map((row) => row.refused ?? wishes(row))).toEqual(['+email', 'heading', '', 'heading', '+email']);
    expect(withheldIn(rows)).toMatchObject([{ kind: 'divider', lines: [4] }]);
  },
);
