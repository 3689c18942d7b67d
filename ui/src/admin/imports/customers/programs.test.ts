// Lists with the headings that other programs write, and invented customers.
import { expect, test } from 'vitest';
import { listOf, read, wishes } from './read-for-tests';

function imported(cells: Record<string, string>) {
  const text = [Object.keys(cells), Object.values(cells)].map((line) =>
    line.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(),
  );
  const unused = listOf(...text).columns.flatMap(({ heading, meaning }) => (meaning ? [] : heading));
  return read(...text).map((row) => ({ ...row.details, wishes: wishes(row), refused: row.refused, unused }))[0];
}
const line = (headings: string, values: string) => {
  const cells = values.split('|');
  return imported(Object.fromEntries(headings.split('|').map((heading, at) => [heading, cells[at] ?? ''])));
};

test('Google Contacts', () => {
  expect(
    imported({
      'First Name': 'Ada',
      'Last Name': 'Reed',
      Nickname: '',
      Labels: 'Choir ::: * myContacts',
      'E-mail 1 - Label': '* Home',
      'E-mail 1 - Value': 'ada@example.org ::: reed@example.com',
      'Phone 1 - Value': '01632 960001 ::: 07700 900002',
      'Address 1 - Country': 'GB',
      'Address 1 - Street': '8 Mill Lane ::: 1 Quay',
      'Address 1 - City': 'York ::: Hull',
      'Address 1 - Postal Code': 'YO1 7HH ::: ',
      'Address 2 - Street': '2 High St',
      'Address 2 - City': 'Ely',
    }),
  ).toMatchObject({
    name: 'Ada Reed',
    emails: ['ada@example.org', 'reed@example.com'],
    phone: '01632 960001',
    postal_address: '8 Mill Lane\nYork\nYO1 7HH\nGB',
    tags: ['Choir'],
    notes: '07700 900002\n1 Quay, Hull\n2 High St, Ely',
    unused: ['E-mail 1 - Label'],
  });
});

test('the older format of Google Contacts', () => {
  expect(
    line(
      'Name|Given Name|Additional Name|Family Name|Group Membership|Address 1 - Formatted|Address 1 - Street|Address 1 - City|Organization 1 - Name',
      'Ada May Reed|Ada|May|Reed|* My Contacts ::: Press|8 Mill Lane\nYork|8 Mill Lane|York|The Post',
    ),
  ).toMatchObject({
    name: 'Ada May Reed',
    postal_address: '8 Mill Lane\nYork',
    tags: ['Press'],
    notes: 'The Post',
    unused: [],
  });
});

test('Outlook prefers the home address', () => {
  expect(
    line(
      "First Name|Last Name|Business Street|Business City|Home Street|Home City|Home State|Home Postal Code|Assistant's Phone|Business Phone|Birthday|Categories|E-mail Address|E-mail Display Name|E-mail 2 Address|E-mail 3 Address",
      'Ada|Reed|1 Quay|Boston|2 Ferry Road|Salem|MA|01970|555-0100|555-0141|0/0/00|Press;Friends|a@example.org|Ada (a@example.org)|b@example.org|/o=Firm/cn=ada',
    ),
  ).toMatchObject({
    name: 'Ada Reed',
    emails: ['a@example.org', 'b@example.org'],
    phone: '555-0141',
    postal_address: '2 Ferry Road\nSalem\nMA\n01970',
    tags: ['Press', 'Friends'],
    notes: '1 Quay, Boston\n/o=Firm/cn=ada',
    unused: ["Assistant's Phone", 'E-mail Display Name'],
  });
});

test('German Outlook', () => {
  expect(
    line(
      'Vorname|Weitere Vornamen|Nachname|Straße privat|Ort privat|Postleitzahl privat|Land/Region privat|Weitere Straße|Weiterer Ort|Weiteres/r Bundesland/Kanton|Telefon (privat)|Mobiltelefon|E-Mail-Adresse|E-Mail-Typ|E-Mail 2: Adresse|Kategorien',
      'Eva|Maria|Obst|Saalweg 9|Jena|07743|Deutschland|Am See 1|Zug|ZG|03641 5550|0171 3920001|a@example.org|SMTP|b@example.org|Chor',
    ),
  ).toMatchObject({
    name: 'Eva Maria Obst',
    emails: ['a@example.org', 'b@example.org'],
    phone: '03641 5550',
    postal_address: 'Saalweg 9\n07743 Jena\nDeutschland',
    notes: '0171 3920001\nAm See 1, Zug, ZG',
    unused: ['E-Mail-Typ'],
  });
});

test('Turkish headings with a place', () => {
  expect(
    line(
      'Ad|Soyadı|Ev Adresi|Ev Şehri|Ev Posta Kodu|İş Telefonu|E-posta 2 Adresi',
      'Işıl|Öz|Gül Sk. 3|Ankara|06100|0312 555|a@example.org',
    ),
  ).toMatchObject({ name: 'Işıl Öz', postal_address: 'Gül Sk. 3\n06100 Ankara', phone: '0312 555', unused: [] });
});

test.each([
  ['LAST_CHANGED', ''],
  ['UNSUB_TIME', '-email'],
  ['CLEAN_TIME', '-email'],
])('Mailchimp with %s', (heading, expected) => {
  expect(
    line(
      `Email Address|First Name|MEMBER_RATING|OPTIN_TIME|REGION|${heading}|TAGS`,
      'a@example.org|Ada|2|2024-02-03 09:12:40|eng|2026-06-11 18:30:21|"Friends","Press, local"',
    ),
  ).toMatchObject({ name: 'Ada', postal_address: '', notes: '', tags: ['Friends', 'Press, local'], wishes: expected });
});

test('Eventbrite, whose buyer and attendee may be different people', () => {
  expect(
    line(
      'Order #|First Name|Surname|Email|Attendee Status|Cell Phone|Home Address 1|Home Address 2|Home City|Home Zip|Billing Address 1',
      '17|Ada|Reed|a@example.org|Attending|555-0141|2 Ferry Road|Apt 4|Salem|01970|1 Quay',
    ),
  ).toMatchObject({
    postal_address: '2 Ferry Road\nApt 4\nSalem\n01970',
    notes: '1 Quay',
    unused: ['Order #', 'Attendee Status'],
  });
  const buyer = 'Buyer first name|Buyer last name|Buyer email';
  expect(line(`${buyer}|Purchaser city`, 'Bo|Lee|b@example.org|Ely')).toMatchObject({ name: 'Bo Lee', unused: [] });
  expect(
    line(
      `Attendee first name|Attendee last name|Attendee email|${buyer}`,
      'Ada|Reed|a@example.org|Bo|Lee|b@example.org',
    ),
  ).toMatchObject({ name: 'Ada Reed', emails: ['a@example.org'], unused: buyer.split('|') });
});

test('CiviCRM', () => {
  expect(
    line(
      'Contact Type|Do Not Email|Do Not Phone|Do Not Mail|Do Not Sms|Do Not Trade|No Bulk Emails (User Opt Out)|Display Name|Organization Name|Is Deceased|Street Address|Supplemental Address 1|Address Name|City|Email',
      'Organization|0|1|0||1|1|Elm School|Elm School|0|1 Elm Row|Office|Main site|Ely|a@example.org',
    ),
  ).toMatchObject({
    name: 'Elm School',
    institution: true,
    postal_address: '1 Elm Row\nOffice\nEly',
    notes: '',
    wishes: '-email -phone',
    unused: ['Do Not Trade', 'Address Name'],
  });
});

test('Shopify', () => {
  expect(
    line(
      'First Name|Primary Email|Accepts Email Marketing|Default Address Address1|Default Address Province Code|Default Address Zip|Default Address Phone|Day/primary phone|Accepts SMS Marketing',
      "Ada|a@example.org|yes|2 Ferry Road|MA|'01970|'+1555|'+1555|no",
    ),
  ).toMatchObject({
    postal_address: '2 Ferry Road\nMA\n01970',
    phone: '+1555',
    notes: '',
    wishes: '+email -sms',
    unused: [],
  });
});

test.each([
  [
    'Name|E-mail|Other e-mails|Phone|Postal address|Tags',
    'Marketing by e-mail|Marketing by post|Marketing by phone|Marketing by text message',
    'yes|no||yes',
  ],
  [
    'Name|E-Mail|Weitere E-Mails|Telefon|Anschrift|Schlagwörter',
    'Werbung per E-Mail|Werbung per Post|Werbung per Telefon|Werbung per SMS',
    'ja|nein||ja',
  ],
  [
    'Ad|E-posta|Diğer e-postalar|Telefon|Posta adresi|Etiketler',
    'E-postayla pazarlama|Postayla pazarlama|Telefonla pazarlama|SMS ile pazarlama',
    'evet|hayır||evet',
  ],
  [
    'Nom|E-mail|Autres e-mails|Téléphone|Adresse postale|Étiquettes',
    'Prospection par e-mail|Prospection par courrier|Prospection par téléphone|Prospection par SMS',
    'oui|non||oui',
  ],
])('Usher’s own list with %s', (details, marketing, answers) => {
  const values =
    "Ada Reed|a@example.org|b@example.org, '+c@example.org|'01632-960414|1 Quay\n'- rear -\nHull|'@home, '+1";
  expect(line(`${details}|${marketing}`, `${values}|${answers}`)).toMatchObject({
    name: 'Ada Reed',
    emails: ['a@example.org', 'b@example.org', '+c@example.org'],
    phone: '01632-960414',
    postal_address: '1 Quay\n- rear -\nHull',
    tags: ['@home', '+1'],
    wishes: '+email -post +sms',
    unused: [],
  });
  expect(line(`${details}|${marketing}`, `${values}|||${answers.split('|')[0]}`)?.wishes).toBe('+phone');
});

test('Usher’s full export', () => {
  const marketing = ['e-mail', 'post', 'phone', 'text message'].map(
    (by) => `Marketing by ${by},Marketing by ${by}: wording`,
  );
  expect(
    read(
      `Customer ID,Name,Institution,E-mail,Access needs,Notes,${marketing.join()}`,
      'c1,Elm School,yes,a@example.org,Ramp,"One\n\nTwo",yes,Mail me,no,,yes,Ring me,yes,Text me',
      'c2,Ada Reed,no,b@example.org,,,,,yes,Write to me,,,,',
    ),
  ).toMatchObject([
    {
      details: { name: 'Elm School', institution: true, access_needs: 'Ramp', notes: 'One\n\nTwo' },
      consents: [
        { wording: 'Mail me' },
        { granted: false },
        { wording: 'Ring me' },
        { channel: 'sms', wording: 'Text me' },
      ],
    },
    {
      details: { institution: false, notes: '' },
      consents: [{ channel: 'post', granted: true, wording: 'Write to me' }],
    },
  ]);
  expect(line('Name|Institution', 'Ada|Elm School')).toMatchObject({ institution: false, notes: 'Elm School' });
});
