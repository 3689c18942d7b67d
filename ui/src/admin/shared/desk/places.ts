//! The places of holds in a few words, for lists.
import { rowsOf } from '$domain/showtimes/rows';

type Held = { places: { label: string }[]; areas?: { label: string; quantity: number }[] };

export const ticketsIn = ({ places, areas = [] }: Held): number => areas.reduce((sum, area) => sum + area.quantity, places.length);

/** `3, 4`, or `3–6` for three or more in a run. */
function numbers(seats: string[]): string {
  const sorted = seats.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const isRun = sorted.length > 2 && sorted.every((seat, n) => Number(seat) === Number(sorted[0]) + n);
  return isRun ? `${sorted[0]}–${sorted.at(-1)}` : sorted.join(', ');
}

export const seatsIn = (labels: string[]): string[] => rowsOf(labels).map(({ section, row, seats }) => (row ? `${section} ${row} ${numbers(seats)}` : section));

/** `Stalls G 10–12 · 2 × Standing`, with at most so many rows and areas. */
export function placesIn(holds: Held[], most = 3): string {
  const standing = new Map<string, number>();
  for (const { label, quantity } of holds.flatMap((hold) => hold.areas ?? [])) standing.set(label, (standing.get(label) ?? 0) + quantity);
  const all = [...seatsIn(holds.flatMap((hold) => hold.places.map((place) => place.label))), ...[...standing].map(([label, quantity]) => `${quantity} × ${label}`)];
  return all.slice(0, most).join(' · ') + (all.length > most ? ' …' : '');
}
