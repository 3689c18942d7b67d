// Tickets and held places in one form, a row for each person.
import type { Schemas } from '$lib/api/client';
import { inWords } from '$domain/showtimes/rows';

export type Place = Pick<Schemas['Ticket'], 'label' | 'tier' | 'ticket_type' | 'place' | 'area'> & {
  attributes?: string[];
};

export const placesIn = ({ places, areas = [] }: Pick<Schemas['Hold'], 'places' | 'areas'>): Place[] => [
  ...places.map((seat) => ({ ...seat, place: seat.id })),
  ...areas.flatMap((area) => Array<Place>(area.quantity).fill(area)),
];

export function holdBody(all: Place[]): Schemas['HoldBody'] {
  const areas: Schemas['AreaTicketsBody'][] = [];
  for (const { area, ticket_type } of all) {
    const same = areas.find((one) => one.area === area && one.ticket_type === ticket_type);
    if (same) same.quantity += 1;
    else if (area) areas.push({ area, ticket_type, quantity: 1 });
  }
  return { places: all.flatMap(({ place, ticket_type }) => (place ? { id: place, ticket_type } : [])), areas };
}

/** Such as "Stalls, Row F, Seats 7 and 8; 2 × Standing". */
export function describe(places: Place[]): string {
  const seats = places.filter(({ area }) => !area).map(({ label }) => label);
  const areas = places.filter(({ area }) => area).map(({ label }) => label);
  const counted = [...new Set(areas)].map((name) => `${areas.filter((one) => one === name).length} × ${name}`);
  return [...inWords(seats), ...counted].join('; ');
}

export const unsigned = (sum: Schemas['Money']): Schemas['Money'] => ({ ...sum, amount: Math.abs(sum.amount) });
