//! What the desk asks the server about a hold: its places, its prices, and the order that it became.
import { client, given, type Schemas } from '$lib/api/client';
import { Refused } from '$lib/api/problem';
import { requestFor, ticketsOf } from '$domain/basket/tickets';
import type { House } from '$domain/seat-map/house';
import { freeSpaces } from '$domain/seat-map/wheelchair-need';
import { asked, type Chosen, countsOf, type Offer, seatsOf, sumOf, type Typed } from '$admin/shared/desk/basket';
import { isSpaceAt, spacesFor } from './companions';
import { bestOf, withNeighbours } from './finding';

type Hold = Schemas['Hold'];
type Basket = {
  house: House;
  offers: Offer[];
  typed: Typed;
  chosen: Chosen[];
  /** The chosen seats, and the held ones that make up the numbers typed. */
  wanted: Chosen[];
  /** Missing if there is no hold yet. */
  held: Chosen[] | undefined;
  mine: ReadonlySet<number>;
  isReserved: boolean;
};

/** How many more wheelchair spaces the companions of an offer need besides these seats, as far as there are any. */
function spacesMissing({ house, typed, chosen, held = [] }: Basket, offer: Offer, seats: Chosen[]): number {
  const spacesIn = (some: Chosen[]) =>
    seatsOf(offer, some)
      .map(({ seat }) => seat)
      .filter((seat) => isSpaceAt(house, seat));
  const free = freeSpaces(house, [house.tiers.findIndex(({ id }) => id === offer.tier)]);
  const wanted = Math.min(spacesFor(offer, countsOf(offer, typed, chosen)), new Set([...free, ...spacesIn(held)]).size);
  return Math.max(0, wanted - spacesIn(seats).length);
}

/** The places to ask for. Without `withSpaces`, companions get ordinary seats. */
export function placesFor(basket: Basket, withSpaces: boolean): Schemas['HoldBody'] {
  const { house, offers, typed, chosen, mine } = basket;
  const mayMove = !basket.isReserved && !chosen.length;
  const missing = (offer: Offer, seats: Chosen[]) => (withSpaces ? spacesMissing(basket, offer, seats) : 0);
  const seats = offers.flatMap((offer) => {
    const wanted = seatsOf(offer, basket.wanted);
    if (missing(offer, wanted)) return mayMove ? [] : wanted;
    return basket.held ? withNeighbours(house, offer, wanted, sumOf(countsOf(offer, typed, chosen)), mayMove) : wanted;
  });
  const spacesFirst = (a: number, b: number) => Number(isSpaceAt(house, b)) - Number(isSpaceAt(house, a));
  const pick = (offer: Offer, quantity: number, spaces: number) =>
    bestOf(house, offer, quantity, mine, spaces)
      .sort(spacesFirst)
      .map((seat) => house.ids[seat] ?? '');
  const places = asked(offers, typed, seats, pick, (offer) => missing(offer, seats));
  if (!places) throw new Refused({ code: 'not-enough-places', status: 409 });
  return places;
}

/** Asks for the places that a hold has already, to have them priced again. */
export const samePlaces = (hold: Hold) => requestFor(ticketsOf(hold));

/** The order that a hold became, in case the answer was lost. */
export async function orderOf({ id, token }: Hold): Promise<Schemas['Order'] | undefined> {
  // Only the page that made a hold has its token. A reservation may have been sold at another desk.
  if (!token) return undefined;
  try {
    const { order } = await given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: id } } }));
    return order ? await given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } })) : undefined;
  } catch {
    return undefined;
  }
}
