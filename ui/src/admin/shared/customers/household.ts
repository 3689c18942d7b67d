// Which addresses the people of a household share, and how a change to one of them reaches the others.
import type { Details } from './customer';

export type Addresses = Pick<Details, 'emails' | 'postal_address'>;

export const hasEmail = (emails: string[], wanted: string): boolean =>
  emails.some((email) => email.toLowerCase() === wanted.toLowerCase());

export const emailsExcept = (all: string[], others: string[]): string[] =>
  all.filter((email) => !hasEmail(others, email));

/** What changes for `member` if they follow somebody's move. An address that is only removed stays theirs. */
export function followingPatch(member: Addresses, before: Addresses, now: Addresses): Partial<Addresses> {
  const patch: Partial<Addresses> = {};
  const [replacement] = emailsExcept(now.emails, before.emails);
  const removed = emailsExcept(before.emails, now.emails);
  if (replacement && member.emails.some((email) => hasEmail(removed, email))) {
    const emails = member.emails.map((email) => (hasEmail(removed, email) ? replacement : email));
    patch.emails = emails.filter((email, at) => !hasEmail(emails.slice(0, at), email));
  }
  const postal = now.postal_address.trim();
  const isShared = before.postal_address && member.postal_address === before.postal_address;
  if (isShared && postal && postal !== before.postal_address) patch.postal_address = postal;
  return patch;
}
