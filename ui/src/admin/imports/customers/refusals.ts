// Makes a refusal count for the whole file, even if its own line is left out or is sent in a later batch.
import { fold } from '$admin/kit/fold';
import type { Details } from '$admin/shared/customers/customer';
import { formOf } from '$admin/shared/customers/customer-form';
import { isEmail } from '$admin/shared/spreadsheets/cells';
import type { Channel } from './marketing';
import type { Row } from './rows';

/** The end of a phone number is the same with and without a country code. */
const PHONE_DIGITS = 8;
const ROUNDED = /^\d[.,]\d+E\+?\d+$/i;

export const isRounded = (phone: string): boolean => ROUNDED.test(phone);
export const refusalsOf = ({ consents }: Row): Row['consents'] => consents.filter(({ granted }) => !granted);
const letters = (text: string) => fold(text).replace(/[^\p{L}\p{N}]/gu, '');

function keysOf({ number, name, emails, phone, postal_address }: Details) {
  const digits = phone.replace(/\D/g, '').slice(-PHONE_DIGITS);
  return {
    emails: emails.filter(isEmail).map((email) => email.toLowerCase()),
    numbers: number ? [`#${number.toLowerCase().replace(/^0+/, '')}`] : [],
    contacts: [digits, letters(postal_address)].filter(Boolean).map((contact) => `${letters(name)} ${contact}`),
    // A list of numbers that must not be called may have no names.
    nameless: digits ? [` ${digits}`] : [],
  };
}

export function personKey({ details }: Pick<Row, 'details'>): string {
  const { emails, numbers, contacts } = keysOf(details);
  return emails[0] ?? contacts[0] ?? numbers[0] ?? '';
}

/** Groups the lines that may be about one person or household, in the order of their first lines. */
export function byPerson<R extends Pick<Row, 'details'>>(rows: R[]): R[][] {
  const groups: R[][] = [];
  const byKey = new Map<string, R[]>();
  for (const row of rows) {
    const { emails, numbers, contacts } = keysOf(row.details);
    const keys = [...numbers, ...emails, ...contacts];
    // The seats of a subscriber with only a name make a party too.
    if (!keys.length) keys.push(letters(row.details.name));
    const group = keys.map((key) => byKey.get(key)).find(Boolean) ?? [];
    if (!group.length) groups.push(group);
    group.push(row);
    for (const key of keys) byKey.set(key, group);
  }
  return groups;
}

/**
 * Lines are about one person if they share a customer number or an e-mail address or, when either has no such address,
 * a name and another contact.
 */
export function withSharedRefusals(rows: Row[]): Row[] {
  const refused = new Map<string, Set<Channel>>();
  for (const row of rows) {
    const refusals = refusalsOf(row);
    if (!refusals.length) continue;
    const { emails, numbers, contacts } = keysOf(row.details);
    for (const key of [
      ...emails,
      ...numbers,
      ...contacts.map((contact) => (emails.length ? `+${contact}` : contact)),
    ]) {
      refused.set(key, new Set([...(refused.get(key) ?? []), ...refusals.map(({ channel }) => channel)]));
    }
  }
  if (!refused.size) return rows;
  return rows.map((row) => {
    if (row.refused) return row;
    const { emails, numbers, contacts, nameless } = keysOf(row.details);
    const withEmail = emails.length ? [] : contacts.map((key) => `+${key}`);
    const keys = [...emails, ...numbers, ...contacts, ...nameless, ...withEmail];
    const channels = new Set(keys.flatMap((key) => [...(refused.get(key) ?? [])]));
    for (const { channel } of refusalsOf(row)) channels.delete(channel);
    if (!channels.size) return row;
    const lost = row.consents.filter(({ channel }) => channels.has(channel));
    return {
      ...row,
      consents: [
        ...row.consents.filter((consent) => !lost.includes(consent)),
        ...[...channels].map((channel) => ({ channel, granted: false, wording: '' })),
      ],
      overruled: [...row.overruled, ...lost.map(({ channel }) => channel)],
    };
  });
}

/** The refusals of a line that is left out, with no more details than it takes to recognise the person. */
export function refusalOnly(row: Row): Row | undefined {
  const consents = refusalsOf(row).map((refusal) => ({ ...refusal, wording: '' }));
  const { name, postal_address } = row.details;
  const emails = row.details.emails.filter(isEmail);
  const phone = isRounded(row.details.phone) ? '' : row.details.phone;
  const number = phone || postal_address ? '' : row.details.number;
  if (!consents.length || !(emails.length || (name && (phone || postal_address || number)))) return undefined;
  const blank = { ...formOf(), tags: [], household: null };
  const details = emails.length ? { ...blank, emails } : { ...blank, emails, number, name, phone, postal_address };
  return { ...row, details, consents, overruled: [] };
}
