// Makes a refusal count for the whole file, even if its own line is left out or is sent in a later batch.
import { fold } from '../../fold';
import type { Details } from '../customer';
import { isEmail } from './cells';
import type { Channel } from './marketing';
import type { Row } from './rows';

/** The end of a phone number is the same with and without a country code. */
const PHONE_DIGITS = 8;
const ROUNDED = /^\d[.,]\d+E\+?\d+$/i;

export const isRounded = (phone: string): boolean => ROUNDED.test(phone);
export const refusalsOf = ({ consents }: Row): Row['consents'] => consents.filter(({ granted }) => !granted);
const letters = (text: string) => fold(text).replace(/[^\p{L}\p{N}]/gu, '');

function keysOf({ name, emails, phone, postal_address }: Details) {
  const digits = phone.replace(/\D/g, '').slice(-PHONE_DIGITS);
  return {
    emails: emails.filter(isEmail).map((email) => email.toLowerCase()),
    contacts: [digits, letters(postal_address)].filter(Boolean).map((contact) => `${letters(name)} ${contact}`),
    // A list of numbers that must not be called may have no names.
    nameless: digits ? [` ${digits}`] : [],
  };
}

export function personKey({ details }: Pick<Row, 'details'>): string {
  const { emails, contacts } = keysOf(details);
  return emails[0] ?? contacts[0] ?? '';
}

/** Lines are about one person if they share an e-mail address or, when either has none, a name and another contact. */
export function withSharedRefusals(rows: Row[]): Row[] {
  const refused = new Map<string, Set<Channel>>();
  for (const row of rows) {
    const refusals = refusalsOf(row);
    if (!refusals.length) continue;
    const { emails, contacts } = keysOf(row.details);
    for (const key of [...emails, ...contacts.map((contact) => (emails.length ? `+${contact}` : contact))]) {
      refused.set(key, new Set([...(refused.get(key) ?? []), ...refusals.map(({ channel }) => channel)]));
    }
  }
  if (!refused.size) return rows;
  return rows.map((row) => {
    if (row.refused) return row;
    const { emails, contacts, nameless } = keysOf(row.details);
    const keys = [...emails, ...contacts, ...nameless, ...(emails.length ? [] : contacts.map((key) => `+${key}`))];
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
  if (!consents.length || !(emails.length || (name && (phone || postal_address)))) return undefined;
  const blank = { name: '', institution: false, phone: '', postal_address: '', access_needs: '', tags: [], notes: '' };
  const details = emails.length ? { ...blank, emails } : { ...blank, emails, name, phone, postal_address };
  return { ...row, details, consents, overruled: [] };
}
