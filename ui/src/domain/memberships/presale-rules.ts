// What the pages work out about presales and benefits in order to describe them. The server has the last word.
import type { Schemas } from '$lib/api/client';
import { ticketsOf } from '$domain/basket/tickets';
import { amountOff } from '$domain/showtimes/calculate-price';
import type { Member, Scheme } from './membership-api';

type Presale = Schemas['Presale'];
type Membership = Schemas['CustomerMembership'];
type Prices = Pick<Schemas['Showtime'], 'price_tiers' | 'prices'>;
/** A performance or a subscription. */
export type Sale = { id: string; organization: string; presales?: Presale[]; on_sale_from?: string | null };

export const earliest = (times: (string | null | undefined)[]): string | undefined =>
  times.flatMap((at) => at ?? []).sort((a, b) => Date.parse(a) - Date.parse(b))[0];

export const hasBegun = (at: string | null | undefined, now: number): boolean => Date.parse(at ?? '') <= now;

/** The soonest first. There are none once the general sale has begun. */
export const presalesOf = ({ presales = [], on_sale_from: from }: Sale, now: number): Presale[] =>
  from && !hasBegun(from, now) ? [...presales].sort((a, b) => Date.parse(a.from) - Date.parse(b.from)) : [];

export const currentMemberships = (member: Member | undefined): Membership[] =>
  member?.memberships.filter(({ state }) => state === 'active') ?? [];

/** When the first presale opens for any of these schemes and subscriptions. */
export const presaleForAny = (presales: Presale[], groups: string[]): string | undefined =>
  earliest(presales.filter((one) => groups.includes(one.scheme ?? one.package ?? '-')).map(({ from }) => from));

/** When the first presale opens for a member or a subscriber, or for somebody who is joining. */
export function presaleFor({ presales = [] }: Sale, member: Member | undefined, joining = ''): string | undefined {
  const groups = [joining, ...currentMemberships(member).map(({ scheme }) => scheme), ...(member?.packages ?? [])];
  return presaleForAny(presales, groups);
}

/** One for each scheme: the period that lasts longest, since each renewal is a membership of its own. Visit cards run
 * beside each other, so each with visits left is there too. */
export function cardsOf(memberships: Membership[]): Membership[] {
  const rank = ({ state, visits_left, valid_until }: Membership) =>
    `${Number(isValid(state))} ${Number(visits_left !== 0)} ${valid_until}`;
  const sorted = [...memberships].sort((a, b) => rank(b).localeCompare(rank(a)));
  return sorted.filter(
    (one) => (one.visits_left && isValid(one.state)) || one === sorted.find(({ scheme }) => scheme === one.scheme),
  );
}

export const isValid = (state: Membership['state']): boolean => state === 'active' || state === 'upcoming';

/** The least that a scheme's discount takes off a hold. Fees that shrink or are waived would add to it. */
export function savingOn(scheme: Scheme, hold: Schemas['Hold'], event: string): number {
  const { discount, excluded_events: excluded, tickets_per_performance: allowance = 2 } = scheme;
  if (!discount || hold.package || hold.voucher || excluded?.includes(event)) return 0;
  return ticketsOf(hold)
    .map(({ price }) => amountOff(price.amount, discount))
    .sort((a, b) => b - a)
    .slice(0, Math.min(allowance, scheme.tickets_in_all ?? Infinity))
    .reduce((sum, amount) => sum + amount, 0);
}

/** A promo code and a membership may each unlock ticket types. */
export function withTypesOf(one: Prices, other: Prices): Prices {
  const union = <T>(own: T[], more: T[] = [], idOf: (type: T) => unknown) => [
    ...own,
    ...more.filter((type) => !own.some((known) => idOf(known) === idOf(type))),
  ];
  return {
    price_tiers: one.price_tiers.map((tier) => {
      const more = other.price_tiers.find(({ id }) => id === tier.id)?.ticket_types ?? [];
      return { ...tier, ticket_types: union(tier.ticket_types ?? [], more, ({ id }) => id) };
    }),
    prices: one.prices.map((prices) => {
      const more = other.prices.find(({ tier }) => tier === prices.tier)?.ticket_types;
      return { ...prices, ticket_types: union(prices.ticket_types, more, ({ ticket_type }) => ticket_type) };
    }),
  };
}
