// The extras and schemes that are on sale although nobody has chosen their VAT rate.
import type { Schemas } from '$lib/api/client';

export const isUnratedExtra = ({ offered, events, vat_rate }: Schemas['Extra']): boolean =>
  offered && events.length > 0 && typeof vat_rate !== 'number';

/** The desk can sell a scheme that is not offered online. */
export const isUnratedScheme = (scheme: Pick<Schemas['MembershipScheme'], 'price' | 'vat_rate_chosen'>): boolean =>
  !!scheme.price && !scheme.vat_rate_chosen;
