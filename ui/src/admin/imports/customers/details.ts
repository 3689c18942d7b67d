// A customer's details from the cells of a line. What has no field of its own goes into the notes.
import { tidy, whole } from '$admin/shared/spreadsheets/columns';
import type { Details } from '$admin/shared/customers/customer';
import { split } from '$admin/shared/customers/customer-form';
import { answerOf } from './consent-answers';
import { valuesIn } from '$admin/shared/spreadsheets/cells';
import type { Meaning } from './columns';

/** The texts of the line's cells that have this meaning. */
export type Cells = (meaning: Meaning) => string[];

const PHONE_CHARS_MAX = 64;
/** Outlook exports colleagues with their name in the Exchange directory instead of an e-mail address. */
const DIRECTORY_NAME = /^\/o=/i;
/** Google Contacts adds these labels itself. */
const SYSTEM_LABEL = /^\* (my ?contacts|starred)$/i;

const distinct = (texts: string[]) => (texts.length > 1 ? [...new Set(texts)] : texts).filter(Boolean);

function personOf(cells: Cells): string {
  const [first = '', last, name = ''] = (['first_name', 'last_name', 'name'] as const).map((meaning) =>
    tidy(distinct(cells(meaning)).join(' ')),
  );
  // Beside a first name, "Name" may be either the surname or the whole name.
  const isWhole = last ? name.includes(last) && name.includes(first) : `${name} `.startsWith(`${first} `);
  return isWhole ? name : (last ? `${first || name} ${last}` : `${first} ${name}`).trim();
}

const GREETING = /^(dear|sehr geehrter?|lieber?|guten tag|hallo) /i;

/** Letters add their own greeting, title and name, so "Dear Mrs Ash," becomes "Mrs". */
function salutationOf(text: string, titledName: string): string {
  if (!GREETING.test(text)) return text;
  const words = text.replace(GREETING, '').replace(/[,!]$/, '').split(' ');
  return words.filter((word) => !titledName.split(' ').includes(word)).join(' ');
}

function emailsIn(text: string): string[] {
  // A name before the address may contain a comma, as in "Ash, Jo <jo@example.org>".
  const bare = text.includes('<') ? text.replace(/(^|[,;\n])[^<>@;\n]{0,200}<([^<>]+)>/g, '$1$2') : text;
  return split(bare)
    .flatMap((one) => (one.split(' ').every((word) => word.includes('@')) ? one.split(' ') : one))
    .map((email) => email.replace(/^.*<([^<>]+)>$|^mailto:/i, '$1'));
}

/** Mailchimp puts each tag in quotation marks, within which a comma separates nothing. */
const tagsIn = (text: string): string[] =>
  /^"[^"]*"(\s*,\s*"[^"]*")*$/.test(text) ? text.split('"').filter((_, at) => at % 2) : split(text);

export const phonesOf = (cells: Cells): string[] =>
  distinct(
    cells('phone')
      .flatMap(valuesIn)
      .flatMap((text) => (text.length > PHONE_CHARS_MAX ? split(text) : text.split('\n')))
      .map(whole),
  );

export function detailsOf(cells: Cells, addresses: { main: string; others: string[] }): Details {
  const person = personOf(cells);
  const [company = '', ...otherCompanies] = distinct(cells('company').flatMap(valuesIn).map(tidy));
  const name = person || company;
  const title = tidy(distinct(cells('title')).join(' '));
  const [stated] = cells('institution');
  const phones = phonesOf(cells);
  const phone = phones.find(({ length }) => length <= PHONE_CHARS_MAX) ?? '';
  const emails = cells('emails').flatMap(valuesIn);
  const notes = [
    ...cells('notes'),
    company === name ? '' : company,
    ...otherCompanies,
    ...phones.filter((other) => other !== phone),
    ...addresses.others,
    ...emails.filter((text) => DIRECTORY_NAME.test(text)),
  ];
  return {
    number: whole(cells('number')[0] ?? ''),
    salutation: salutationOf(tidy(cells('salutation')[0] ?? ''), `${title} ${name}`),
    title,
    name,
    institution: stated ? answerOf(stated) === 'yes' || /^organi/i.test(stated) : !!company && company === name,
    emails: distinct(emails.filter((text) => !DIRECTORY_NAME.test(text)).flatMap(emailsIn)),
    phone,
    postal_address: addresses.main,
    household: null,
    access_needs: cells('access_needs').join('\n'),
    tags: distinct(cells('tags').flatMap(valuesIn).flatMap(tagsIn)).filter((tag) => !SYSTEM_LABEL.test(tag)),
    notes: distinct(notes).join('\n'),
  };
}
