//! Who gets which place when tickets are moved: whoever has a chosen seat gets one that is left for it. Pure.

/** A place as the interface names it, and as people do. */
export type Spot = { place?: string; area?: string; label: string };
export type Guest = { ticket: string; name: string; tier: string; at: Spot };
/** A chosen seat, with whoever has it. */
export type Seat = { spot: Spot; guest?: Guest };
export type Step = { guest: Guest; to: Spot };

const same = (a: Spot, b: Spot): boolean => a.place !== undefined && a.place === b.place;

/** As few as can be: who has one of the chosen seats already stays there. */
export function stepsOf(guests: readonly Guest[], seats: readonly Seat[]): Step[] {
  const moving = guests.filter((guest) => !seats.some((seat) => same(seat.spot, guest.at)));
  const wanted = seats.filter((seat) => !guests.some((guest) => same(seat.spot, guest.at)));
  const pairs = moving.flatMap((guest, n) => (wanted[n] ? [{ guest, seat: wanted[n] }] : []));
  const back = pairs.flatMap(({ guest, seat }) => (seat.guest ? [{ guest: seat.guest, to: guest.at }] : []));
  return [...pairs.map(({ guest, seat }) => ({ guest, to: seat.spot })), ...back];
}

/** What the interface is asked. */
export const movesOf = (steps: readonly Step[]) => steps.map(({ guest, to }) => ({ ticket: guest.ticket, ...(to.place === undefined ? { area: to.area ?? '' } : { place: to.place }) }));
