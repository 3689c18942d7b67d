// Which day's evening a time slot belongs to, by the server's rule (`api/src/selling/door/slots.rs`).

type Slot = { starts_at: string; local_starts_at: string };

const NIGHT_ENDS = '06:00';
const GAP_MAX_MS = 2 * 3_600_000;

export const daysLater = (day: string, n: number): string =>
  new Date(Date.parse(day) + n * 86_400_000).toISOString().slice(0, 10);

export const isAtNight = ({ local_starts_at }: Slot): boolean => local_starts_at.slice(11, 16) < NIGHT_ENDS;

/**
 * A slot after midnight belongs to the evening before if slots lead up to it from before midnight without a long gap.
 * `slots` are those of its event and venue.
 */
export function eveningOf(slot: Slot, slots: Slot[]): string {
  const day = slot.local_starts_at.slice(0, 10);
  if (!isAtNight(slot)) return day;
  let reached = Date.parse(slot.starts_at);
  const earlier = slots.filter(({ starts_at }) => Date.parse(starts_at) < reached);
  for (const one of earlier.sort((a, b) => Date.parse(b.starts_at) - Date.parse(a.starts_at))) {
    if (reached - Date.parse(one.starts_at) > GAP_MAX_MS) break;
    if (one.local_starts_at.slice(0, 10) < day) return daysLater(day, -1);
    reached = Date.parse(one.starts_at);
  }
  return day;
}
