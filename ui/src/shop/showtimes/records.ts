// Reads the records that say what is played, when and where. A booking for them also opens unpublished ones.
import { type Booking, readAsTicketHolder } from '$lib/api/as-ticket-holder';
import { client, given, type Schemas } from '$lib/api/client';

export const readShowtime = (showtime: string, booking?: Booking): Promise<Schemas['Showtime']> =>
  readAsTicketHolder(booking, (headers) =>
    given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } }, headers })),
  );

export const readEvent = (event: string, booking?: Booking): Promise<Schemas['Event']> =>
  readAsTicketHolder(booking, (headers) =>
    given(client.GET('/api/v1/events/{event}', { params: { path: { event } }, headers })),
  );

export const readVenue = (venue: string, booking?: Booking): Promise<Schemas['Venue']> =>
  readAsTicketHolder(booking, (headers) =>
    given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } }, headers })),
  );

/** Whether the shop has public pages for this performance, to which a link may lead. */
export const isPublished = (showtime: Schemas['Showtime'], event: Schemas['Event'] | undefined): boolean =>
  showtime.state !== 'draft' && event?.state === 'published';
