// Reads the records that say what is played, when and where. A ticket holder's token also opens unpublished ones.
import { readAsTicketHolder } from '$lib/api/as-ticket-holder';
import { client, given, type Schemas } from '$lib/api/client';

export const readShowtime = (showtime: string, token?: string): Promise<Schemas['Showtime']> =>
  readAsTicketHolder(token, (headers) =>
    given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } }, headers })),
  );

export const readEvent = (event: string, token?: string): Promise<Schemas['Event']> =>
  readAsTicketHolder(token, (headers) =>
    given(client.GET('/api/v1/events/{event}', { params: { path: { event } }, headers })),
  );

export const readVenue = (venue: string, token?: string): Promise<Schemas['Venue']> =>
  readAsTicketHolder(token, (headers) =>
    given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } }, headers })),
  );

/** Whether the shop has public pages for this performance, to which a link may lead. */
export const isPublished = (showtime: Schemas['Showtime'], event: Schemas['Event'] | undefined): boolean =>
  showtime.state !== 'draft' && event?.state === 'published';
