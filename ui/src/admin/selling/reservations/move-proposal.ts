// The places that a reservation is offered at another performance.
import type { Schemas } from '$lib/api/client';
import { bestSeats } from '$domain/seat-map/best';
import { HELD, type House } from '$domain/seat-map/house';
import { readSeats } from '$domain/seat-map/read';
import { chosenAt } from '$admin/selling/desk/finding';
import type { Places, Seat } from '$admin/selling/exchanges/places';
import { houseOf } from '$admin/shared/showtimes/live-house.svelte';
import { groupBy } from '$admin/shared/orders/ticket-groups';

type Old = Schemas['PricedPlace'];

const offeredType = (house: House, tier: number | undefined, type: string | null | undefined) =>
  house.tiers[tier ?? -1]?.types.find(({ id }) => id === type)?.id;

/** For seats of one price band: the same ones, or else the best in that band, or else the best in any. */
function seatsFor(house: House, old: Old[]): number[] {
  const same = old.map(({ label }) => house.labels.indexOf(label));
  if (same.every((seat) => seat >= 0 && house.isFree(seat))) return same;
  const chairs = old.filter(({ attributes }) => attributes?.includes('wheelchair')).length;
  const best = (tiers: number[]) => bestSeats(house, { quantity: old.length, chairs, tiers: new Set(tiers) }, 0);
  const inBand = best(house.tiers.flatMap(({ id }, n) => (id === old[0]?.tier ? n : [])));
  return inBand.length ? inBand : best([]);
}

/** Places for which there is no room are left out. */
export async function proposePlaces(hold: Schemas['Hold'], showtime: Schemas['Showtime']): Promise<Places> {
  const house = await houseOf({ showtime });
  house.states.set((await readSeats(showtime.id, house, 0)).states.subarray(0, house.count));
  house.known = true;
  const seats: Seat[] = [];
  for (const old of groupBy(hold.places, ({ tier }) => tier)) {
    for (const [n, seat] of seatsFor(house, old).entries()) {
      house.states[seat] = HELD;
      const ticket_type = offeredType(house, house.tier[seat], old[n]?.ticket_type);
      seats.push({ ...chosenAt(house, seat), label: house.labels[seat] ?? '', ticket_type });
    }
  }
  const areas = (hold.areas ?? []).flatMap(({ area, label, quantity, ticket_type }) => {
    const same = house.areas.find(({ id, name }) => id === area || name === label);
    return same ? { area: same.id, quantity, ticket_type: offeredType(house, same.tier, ticket_type) } : [];
  });
  return { seats, areas };
}
