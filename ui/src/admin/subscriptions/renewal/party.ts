// A subscriber's seats while staff drop some of them or change their ticket types.
import type { Schemas } from '$lib/api/client';
import type { Right } from './renewal';

export type Price = Schemas['PackagePrice'];
/** `place` is the id of a seat or an area. `type` is empty in a band without named ticket types. */
export type Member = { place: string; label: string; prices: Price[]; type: string; stays: boolean };

export const typeOf = (price: Price): string => price.ticket_type_id ?? '';

export const membersOf = (seats: Right['seats'], prices: Price[]): Member[] =>
  seats.map(({ place, area, label, tier, ticket_type }) => ({
    place: place ?? area ?? '',
    label,
    prices: prices.filter((price) => price.tier === tier),
    type: ticket_type ?? '',
    stays: true,
  }));

export function faultOf(members: Member[]): 'empty' | 'mixed' | undefined {
  const staying = members.filter(({ stays }) => stays);
  if (!staying.length) return 'empty';
  // The request has one ticket type for each id, and the places of an area share theirs.
  const isMixed = staying.some((one) => staying.some(({ place, type }) => place === one.place && type !== one.type));
  return isMixed ? 'mixed' : undefined;
}

/** It also names unchanged types: the server hands the others out in order, so a dropped seat would shift them. */
export function offerOf(members: Member[]): Schemas['RightOffer'] {
  const staying = members.filter(({ stays }) => stays);
  return {
    places: staying.map(({ place }) => place),
    ticket_types: Object.fromEntries(staying.filter(({ type }) => type).map(({ place, type }) => [place, type])),
  };
}
