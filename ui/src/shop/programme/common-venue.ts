// What all performances of a programme have in common, and so need not be said on each card.
import type { Schemas } from '$lib/api/client';

export type Common = { venue: boolean; city: boolean };

export function commonPlace(events: Pick<Schemas['FoundEvent'], 'showtimes'>[]): Common {
  const all = events.flatMap(({ showtimes }) => showtimes);
  const isSame = (part: 'venue' | 'city') => all.every((one) => one[part] === all[0]?.[part]);
  return { venue: isSame('venue'), city: isSame('city') };
}
