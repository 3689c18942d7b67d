//! What a page about a showtime says of it: what is played, when and where.
import { wear } from '$lib/components/brand.svelte';
import { client, given, type Schemas } from '$lib/api/client';

export type Show = { showtime: Schemas['Showtime']; event: Schemas['Event']; venue: Schemas['Venue'] | undefined };

/** Reads it, and has the page look like its organization's. */
export async function readShow(id: string): Promise<Show> {
  const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
  const [event, venue] = await Promise.all([
    given(client.GET('/api/v1/events/{event}', { params: { path: { event: showtime.event } } })),
    // Without it the page says where by the name of the event alone.
    showtime.venue ? given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: showtime.venue } } })).catch(() => undefined) : undefined,
  ]);
  void wear(event.organization);
  return { showtime, event, venue };
}
