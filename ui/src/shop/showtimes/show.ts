//! What a page about a showtime says of it: what is played, when and where.
import { wear } from '$lib/components/brand.svelte';
import type { Booking } from '$lib/api/as-ticket-holder';
import type { Schemas } from '$lib/api/client';
import { readEvent, readShowtime, readVenue } from './records';

export type Show = { showtime: Schemas['Showtime']; event: Schemas['Event']; venue: Schemas['Venue'] | undefined };

/** Reads it, and has the page look like its organization's. */
export async function readShow(id: string, booking?: Booking): Promise<Show> {
  const showtime = await readShowtime(id, booking);
  const [event, venue] = await Promise.all([
    readEvent(showtime.event, booking),
    // Without it the page says where by the name of the event alone.
    showtime.venue ? readVenue(showtime.venue, booking).catch(() => undefined) : undefined,
  ]);
  void wear(event.organization);
  return { showtime, event, venue };
}
