//! Messages that were written, the newest first: what they are found by, and to whom each goes.
import type { Schemas } from '$lib/api/client';

export type Mail = Schemas['Mail'];
export const STATES = ['waiting', 'sent', 'failed'] as const;
/** What is looked for, as the address has it. `of` is `cluster` for those of all houses, and of none. */
export const NOTHING = { to: '', state: '', of: '' };
export type Wanted = typeof NOTHING;

const PAGE = 50;

export const wantedOf = (query: string): Wanted => {
  const given = new URLSearchParams(query);
  return { to: given.get('to') ?? '', state: given.get('state') ?? '', of: given.get('of') ?? '' };
};
/** A search as an address has it. */
export const addressOf = (wanted: Wanted): string => {
  const query = new URLSearchParams(Object.entries({ ...wanted, to: wanted.to.trim() }).filter(([, value]) => value));
  return `/admin/outbox${query.size ? `?${query}` : ''}`;
};
/** The same as the interface has it; `house` is whom one works for, if for anybody. */
export const queryOf = ({ to, state, of }: Wanted, house: string | undefined, cursor: string | undefined): Record<string, string | number> => ({
  sort: 'newest', limit: PAGE, ...(to ? { to } : {}), ...(state ? { state } : {}), ...(house && !of ? { organization: house } : {}), ...(cursor ? { cursor } : {}),
});

/** To whom, as people say it: a phone number without what programs put before it. */
export const reached = ({ to, way }: Mail): string => (way === 'sms' ? to.replace(/^tel:/, '') : to);
