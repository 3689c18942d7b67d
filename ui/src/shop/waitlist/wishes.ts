//! What somebody on a waitlist wants, as the form has it and as the cluster takes it. Pure.
import type { Schemas } from '$lib/api/client';
import type { Wishes } from '$lib/api/waitlist';
import { listed } from '$domain/seat-map/tiers';

const HOUR_MS = 3_600_000;
/** How long before the start offers may end, in hours; 0: never before. */
export const ENDS = [0, 3, 24, 48, 168];

/** `price` is the highest of a ticket, 0 for any; `ends` is in hours before the start. */
export type Form = { quantity: number; price: number; sections: string[]; together: boolean; accessible: number; ends: number };
export const empty = (): Form => ({ quantity: 2, price: 0, sections: [], together: true, accessible: 0, ends: 0 });

/** Prices that exclude some of the tickets, the lowest first: whoever pays the highest takes any. */
export function limits(showtime: Schemas['Showtime']): Schemas['Money'][] {
  const usual = listed(showtime).flatMap((tier) => tier.types[0]?.total ?? []);
  const amounts = [...new Set(usual.map((price) => price.amount))].sort((a, b) => a - b);
  return amounts.slice(0, -1).map((amount) => ({ amount, currency: usual[0]?.currency ?? '' }));
}

/** The form as wishes for a showtime. What is not wished for is said too: it may have been wished for before. */
export function wishesOf(form: Form, startsAt: string): Wishes & { sections: string[]; highest_price: number | null; until: string | null } {
  return {
    quantity: form.quantity,
    sections: form.sections,
    together: form.together && form.quantity > 1,
    accessible: Math.min(form.accessible, form.quantity),
    highest_price: form.price || null,
    until: form.ends ? new Date(Date.parse(startsAt) - form.ends * HOUR_MS).toISOString() : null,
  };
}

export const formOf = (wishes: Wishes, startsAt: string): Form => ({
  quantity: wishes.quantity,
  price: wishes.highest_price ?? 0,
  sections: wishes.sections ?? [],
  together: wishes.together ?? false,
  accessible: wishes.accessible ?? 0,
  ends: wishes.until ? Math.max(0, Math.round((Date.parse(startsAt) - Date.parse(wishes.until)) / HOUR_MS)) : 0,
});
