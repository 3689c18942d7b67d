//! Small facts about a showtime.
import type { Schemas } from '$lib/api/client';
import type { Money } from '$lib/i18n/format';

type Showtime = Schemas['Showtime'];

export const zone = (s: Showtime): string => s.zone ?? 'UTC';
/** The lowest price that everybody can still get. */
export const lowest = (s: Showtime): Money | undefined => s.tickets.price_from ?? undefined;
export const costsMoney = (s: Showtime): boolean => s.prices.some((tier) => tier.ticket_types.some(({ total }) => total.amount > 0));
