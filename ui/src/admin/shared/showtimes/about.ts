//! What the head of a staff page says about a showtime.
import { client, given } from '$lib/api/client';
import { day, time } from '$lib/i18n/format';

export type About = { title: string; date: string; zone: string };

export async function readAbout(id: string): Promise<About> {
  const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
  const event = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: showtime.event } } }));
  const zone = showtime.zone ?? 'UTC';
  return { title: event.title, date: `${day(showtime.starts_at, zone)}, ${time(showtime.starts_at, zone)}`, zone };
}
