import type { Schemas } from '$lib/api/client';
import { has } from '$admin/kit/fold';

export const LISTS = ['access', 'pickups', 'reservations', 'comps', 'groups'] as const;
export type ListName = (typeof LISTS)[number];
export type Party = Schemas['FrontOfHouseParty'];

export const extrasOf = ({ items }: Schemas['OrderedExtras'], search: string): Schemas['PartyWithExtras'][] =>
  items.filter(({ buyer, booking_reference: reference, places, lines }) =>
    has([buyer, reference, ...places, ...lines.map(({ name }) => name)].join(' '), search),
  );

/** The lists that have somebody who matches the search. */
export const listsOf = (sheet: Record<ListName, Party[]>, search: string): { list: ListName; parties: Party[] }[] =>
  LISTS.map((list) => ({
    list,
    parties: sheet[list].filter(({ name, booking_reference: reference, places }) =>
      has([name, reference, ...places].join(' '), search),
    ),
  })).filter(({ parties }) => parties.length);
