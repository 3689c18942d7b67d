import type { Schemas } from '../../api/client';
import { has } from '../fold';

export const LISTS = ['access', 'pickups', 'reservations', 'comps', 'groups'] as const;
export type ListName = (typeof LISTS)[number];
export type Party = Schemas['FrontOfHouseParty'];

/** The lists that have somebody who matches the search. */
export const listsOf = (sheet: Record<ListName, Party[]>, search: string): { list: ListName; parties: Party[] }[] =>
  LISTS.map((list) => ({
    list,
    parties: sheet[list].filter(({ name, booking_reference: reference, places }) =>
      has([name, reference, ...places].join(' '), search),
    ),
  })).filter(({ parties }) => parties.length);
