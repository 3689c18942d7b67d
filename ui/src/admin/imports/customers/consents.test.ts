import { expect, test } from 'vitest';
import type { Meaning } from './columns';
import { listOf, read, wishes } from './read-for-tests';
import { refusalOnly } from './refusals';
import { needsWording, rowsOf } from './rows';

const ALL = '-email -post -phone -sms';
const under = (heading: string, ...values: string[]) => [
  `Name;E-mail;${heading}`,
  ...values.map((value, at) => `Jo;jo${at}@example.org;${value}`),
];
function chosen(meaning: Meaning, text: string[]) {
  const { lines, header, columns } = listOf(...text);
  return rowsOf(
    lines,
    header,
    columns.map((column) => (column.at === 2 ? { ...column, meaning } : column)),
  );
}
const each = (cases: Record<string, string>) =>
  Object.entries(cases).flatMap(([expected, headings]) => headings.split(/\s*[|\n]\s*/).map((one) => [one, expected]));

test.each(
  each({
    '-email': `Do not e-mail | Don’t email | DoNotEmail | do_not_email | DONOTEMAIL | Newsletter (opt-out) | E-mail (opt out)
      No Bulk Emails (User Opt Out) | Unsubscribed | UNSUB_TIME | CLEAN_TIME | No newsletter | Email opted out
      Tick here if you do not want our newsletter | E-mail consent withdrawn | Opted out of newsletter subscription
      Keine E-Mails | Kein Newsletter | Newsletter (abgemeldet) | Newsletter-Abmeldung | E-Mail-Sperre
      Keine Werbung per Mail | Newsletter nicht erwünscht | E-posta istemiyor | E-posta gönderilmesin | Bülten (ret)
      Abonelikten çıktı | E-POSTA İZNİ YOK`,
    '-post': `Don't mail | Do Not Mail | No post | Keine Post | Keine Briefwerbung | Posta istemiyor`,
    '-phone': 'Do Not Phone | Do not call | Nicht anrufen | Keine Telefonwerbung | Aranmasın',
    '-sms': 'Do Not Sms | Opt-out (SMS) | No text messages | Keine SMS | SMS ret',
    [ALL]: `Do not contact | Opt-out | Is Opt Out | No marketing | Is Deceased | No e-mail or post | Werbesperre
      Keine Werbung | Werbewiderspruch | Verstorben | Pazarlama istemiyor | Vefat`,
  }),
)('a yes under "%s" is %s, and a no is no answer', (heading, expected) => {
  expect(read(...under(heading, 'yes', 'no', '')).map(wishes)).toEqual([expected, '', '']);
});

test.each(
  each({
    email: `Newsletter | Newsletter (yes/no) | Newsletter (ja/nein) | Bülten (evet/hayır) | Opt-in | emailoptin
      Accepts Email Marketing | OK to e-mail | Einwilligung Newsletter | E-posta izni | Newsletter status`,
    post: 'Newsletter (post) | Postwerbung | Posta izni',
    phone: 'Phone consent | Werbung (Telefon) | Arama izni',
    sms: 'Opt-in (SMS) | Accepts SMS Marketing | SMS-Einwilligung | SMS izni',
  }),
)('"%s" allows or refuses %s', (heading, channel) => {
  expect(read(...under(heading, 'yes', 'no', '')).map(wishes)).toEqual([`+${channel}`, `-${channel}`, '']);
});

test.each(
  `Marketing | Consent | Photo consent | Newsletter (partners) | Opt-in/opt-out | Not unsubscribed | Mail opt-in | Post
  Newsletter (unsubscribe at any time) | Would you like our newsletter? We do not share your data | Subscriber no
  OPTIN_TIME | E-mail not verified | Subscriber | Abo | Phone | Einwilligung | Newsletter (Dritte) | İzin`.split(
    /\s*[|\n]\s*/,
  ),
)('"%s" gives no answer, and is pointed out', (heading) => {
  expect(listOf(...under(heading, 'yes', 'no')).columns[2]).toMatchObject({ meaning: '', isUnsure: true });
});

test.each([
  'Do Not Trade',
  'Unsubscribe link',
  'No. of e-mails',
  'Order no',
  'Emergency contact no.',
  'Email Greeting',
  'Attendee Status',
])('"%s" is not about marketing', (heading) =>
  expect(listOf(...under(heading, '1')).columns[2]).toMatchObject({ meaning: '', isUnsure: false }),
);

test('a column that forbids wins over one that allows, for its own channel', () => {
  const rows = read(...under("Newsletter;Don't mail;Don't email", 'yes;;1', 'yes;1;', ';;1', 'maybe;;1'));
  expect(rows.map(wishes)).toEqual(['-email', '+email -post', '-email', '-email']);
  expect(rows.map(({ overruled, refused }) => refused ?? overruled)).toEqual([['email'], [], [], []]);
});

test('in a refusing column, dates and unreadable values are refusals', () => {
  const refusals = ['2026-06-11 18:30:21', '11.6.26', '46184.77', 'asked by phone', '-1', '?'];
  expect(read(...under('Unsubscribed', ...refusals)).map(wishes)).toEqual(refusals.map(() => '-email'));
  expect(
    read(...under('Unsubscribed', '0000-00-00 00:00:00', 'FALSE', '0', 'subscribed'))
      .flatMap(wishes)
      .join(''),
  ).toBe('');
});

test('choosing "allows" for a heading that forbids makes no consent', () => {
  expect(chosen('consent_email', under('Do not e-mail', 'yes', 'no')).map(wishes)).toEqual(['-email', '']);
});

test('staff can give any column a meaning, and a date is a yes only under a heading that asks when', () => {
  expect(chosen('refusal_all', under('Flag 7', 'x', '0')).map(wishes)).toEqual([ALL, '']);
  expect(chosen('consent_email', under('CONFIRM_TIME', '2024-02-03 09:15:02')).map(wishes)).toEqual(['+email']);
  expect(read(...under('Newsletter', '2024-02-03'))).toMatchObject([{ consents: [], refused: 'consent' }]);
});

test('a status column counts only if it is about subscriptions', () => {
  const statuses = ['subscribed', 'Unsubscribed', 'cleaned', 'pending', 'active'];
  expect(read(...under('Status', ...statuses)).map(wishes)).toEqual(['+email', '-email', '-email', '', '']);
  expect(read(...under('Durum', 'Abone', 'Abonelikten çıktı')).map(wishes)).toEqual(['+email', '-email']);
  expect(read(...under('Status', 'active', 'granted', 'declined')).map(wishes)).toEqual(['', '', '']);
});

test('values that refuse count under any heading, and "Do not contact" refuses every channel', () => {
  expect(read(...under('Opt-in/opt-out', 'Opted in', 'Opted out')).map(wishes)).toEqual(['', '-email']);
  expect(read(...under('Status', 'Member', 'Do not contact')).map(wishes)).toEqual(['', ALL]);
});

test('a tag can refuse, but never allow', () => {
  const rows = read(...under('Tags', 'Choir, Do not e-mail', 'Newsletter', 'Non-subscriber', 'Block booking'));
  expect(rows.map(wishes)).toEqual(['-email', '', '', '']);
});

test('a list of unsubscribed addresses needs no other column', () => {
  expect(read('Unsubscribed e-mails', 'jo@example.org')).toMatchObject([
    { details: { emails: ['jo@example.org'] }, consents: [{ channel: 'email', granted: false }] },
  ]);
});

test.each([
  ['the same address', 'J. Ash,JO@example.org,,no'],
  ['an invalid second address', 'Jo Ash,jo@example.org; jo@,,no'],
  ['a rounded phone number', 'Jo Ash,jo@example.org,4.47701E+11,no'],
  ['the same name and phone number', 'JO ASH,,+44 7700 900001,no'],
  ['only the phone number', ',,07700900001,no'],
])('a line with %s refuses for another line, in either order', (_, refusing) => {
  const lines = ['Jo Ash,jo@example.org,07700 900001,yes', refusing];
  for (const order of [lines, [...lines].reverse()]) {
    const rows = read('Name,E-mail,Phone,Newsletter', ...order);
    expect(rows.map(wishes)).toEqual(['-email', '-email']);
    expect(rows.flatMap(({ overruled }) => overruled)).toEqual(['email']);
  }
});

test('namesakes with their own e-mail addresses keep their own answers', () => {
  const rows = read('Name,E-mail,Phone,Newsletter', 'Jo,a@example.org,0123,yes', 'Jo,b@example.org,0123,no');
  expect(rows.map(wishes)).toEqual(['+email', '-email']);
});

test('of a hidden line, only the refusal and what recognises the person are kept', () => {
  const { lines, header, columns } = listOf(
    'Name,E-mail,Phone,Notes,Newsletter,Do not phone',
    'Jo,jo@example.org,0123,Moved,yes,1',
    'Al,,0456,Moved,,1',
    'Bo,bo@example.org,,,yes,',
    'Cy,,,,,1',
  );
  const rows = rowsOf(
    lines.map((line) => ({ ...line, hidden: true })),
    header,
    columns,
  );
  const consents = [{ channel: 'phone', granted: false }];
  expect(rows.map(refusalOnly)).toMatchObject([
    { details: { name: '', emails: ['jo@example.org'], phone: '', notes: '' }, consents },
    { details: { name: 'Al', phone: '0456', notes: '' }, consents },
    undefined,
    undefined,
  ]);
});

test('the form asks for a wording only for consents without their own', () => {
  const rows = read(...under('Marketing by post;Marketing by post: wording', 'yes;Write to me', 'yes;', 'no;'));
  expect(rows.map(needsWording)).toEqual([false, true, false]);
});
