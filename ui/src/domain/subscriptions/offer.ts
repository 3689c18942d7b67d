// A subscription as it is offered: its remaining dates, its prices and what they save.
import { type Booking, readAsTicketHolder } from '$lib/api/as-ticket-holder';
import { client, given, type Schemas } from '$lib/api/client';
import type { Money, Tier } from '$domain/seat-map/tiers';

export type Offer = Schemas['Package'];
type Price = Offer['prices'][number];
export type Band = { id: string; name: string; prices: Price[] };

/** With a booking of the subscription, it is also read while it is unpublished. */
export const readOffer = (id: string, booking?: Booking): Promise<Offer> =>
  readAsTicketHolder(booking, (headers) =>
    given(client.GET('/api/v1/packages/{package}', { params: { path: { package: id } }, headers })),
  );

/** Staff who are signed in are also given drafts, which the shop does not show. */
export async function readOffers(query: { organization?: string; event?: string }): Promise<Offer[]> {
  const { items } = await given(client.GET('/api/v1/packages', { params: { query } }));
  return items.filter(({ sale }) => sale === 'open' || sale === 'not_yet');
}

export const offerLink = ({ id, pass, dates }: Pick<Offer, 'id'> & Partial<Offer>): string =>
  pass && dates?.[0] ? `/e/${dates[0].event}` : `/subscriptions/${id}`;

export const includedDates = ({ dates }: Pick<Offer, 'dates'>): Offer['dates'] =>
  dates.filter(({ status }) => status === 'included');

/** The poster of each event once, those that are still to come first. */
export function postersOf(offer: Pick<Offer, 'dates'>): Schemas['EventImage'][] {
  const byEvent = new Map([...includedDates(offer), ...offer.dates].map(({ event, images }) => [event, images?.[0]]));
  return [...byEvent.values()].flatMap((image) => (image?.files?.length ? { ...image, alt: '' } : []));
}

export const savingOf = ({ current_price, single_price }: Price): Money => ({
  ...current_price,
  amount: Math.max(0, single_price.amount - current_price.amount),
});

/** The price bands, the cheapest first. Each begins with the price that is paid unless the buyer says otherwise. */
export function bandsOf({ prices }: Pick<Offer, 'prices'>): Band[] {
  const rank = ({ ticket_type, companion }: Price) => (companion ? 2 : ticket_type ? 1 : 0);
  const usual = (band: Band) => band.prices[0]?.current_price.amount ?? 0;
  return [...new Map(prices.map(({ tier, tier_name }) => [tier, tier_name]))]
    .map(([id, name]) => ({
      id,
      name,
      prices: prices.filter(({ tier }) => tier === id).sort((a, b) => rank(a) - rank(b)),
    }))
    .sort((a, b) => usual(a) - usual(b));
}

/** The range of the usual prices, and the least and the most that they save in whole per cent, rounded down. */
export function headline(offer: Pick<Offer, 'prices'>) {
  const usual = bandsOf(offer).flatMap(({ prices }) => prices[0] ?? []);
  const percents = usual.map((price) => Math.floor((100 * savingOf(price).amount) / (price.single_price.amount || 1)));
  const [from, to] = [usual[0]?.current_price, usual.at(-1)?.current_price];
  return from && to ? { from, to, least: Math.min(...percents), most: Math.max(...percents) } : undefined;
}

/** The bands as the seat map takes them: the dearest first, under their ids on the plan where seats are chosen. */
export const tiersOfOffer = (offer: Pick<Offer, 'prices'>): Tier[] =>
  bandsOf(offer)
    .reverse()
    .map(({ id, name, prices }) => ({
      id: prices[0]?.home_tier ?? id,
      name,
      from: prices[0]?.current_price,
      types: prices.map(({ ticket_type, ticket_type_name, current_price: total, companion }) => ({
        id: ticket_type ?? undefined,
        name: ticket_type_name || name,
        description: '',
        total,
        further: total,
        ...(companion ? { companion } : {}),
      })),
    }));

/** A subscriber has to keep more than half of their dates. */
export const mostReturns = (offer: Pick<Offer, 'dates' | 'resale'>): number =>
  offer.resale ? Math.max(0, Math.ceil(includedDates(offer).length / 2) - 1) : 0;
