// A customer's details as they are typed.
import type { Details } from './customer';

export type Form = Omit<Details, 'emails' | 'tags' | 'household'> & { emails: string; tags: string };

export const split = (text: string): string[] =>
  text
    .split(/[,;\n]/)
    .map((part) => part.trim())
    .filter(Boolean);

export const formOf = (details?: Details): Form => ({
  number: details?.number ?? '',
  salutation: details?.salutation ?? '',
  title: details?.title ?? '',
  name: details?.name ?? '',
  institution: details?.institution ?? false,
  emails: details?.emails.join(', ') ?? '',
  phone: details?.phone ?? '',
  postal_address: details?.postal_address ?? '',
  access_needs: details?.access_needs ?? '',
  tags: details?.tags.join(', ') ?? '',
  notes: details?.notes ?? '',
});

export const changedFields = (before: Form, now: Form): (keyof Form)[] =>
  (Object.keys(now) as (keyof Form)[]).filter((field) => now[field] !== before[field]);

/** Has only what was changed, so that a colleague's changes to other fields stay. */
export function patchOf(before: Form, now: Form): Partial<Details> {
  const details = { ...now, emails: split(now.emails), tags: split(now.tags) };
  return Object.fromEntries(changedFields(before, now).map((field) => [field, details[field]]));
}
