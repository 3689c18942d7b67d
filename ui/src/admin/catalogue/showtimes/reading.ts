//! An event with all its dates, and what else a page about them asks for.
import { client, given, type Schemas } from '$lib/api/client';
import { every, showtimesOf } from '$lib/api/every';
import { organization } from '$admin/shared/session/session.svelte';

export const eventOf = (event: string) => given(client.GET('/api/v1/events/{event}', { params: { path: { event } } }));
/** The dates of an event, the soonest first. */
export const datesOf = async (event: string): Promise<Schemas['Showtime'][]> =>
  (await showtimesOf(event)).sort((a, b) => a.starts_at.localeCompare(b.starts_at));
const ours = () => ({ ...(organization() ? { organization: organization() as string } : {}) });
export const events = () => every((query) => given(client.GET('/api/v1/events', { params: { query: { ...query, ...ours() } } })));
export const venues = () => every((query) => given(client.GET('/api/v1/venues', { params: { query: { ...query, ...ours() } } })));
export const plansOf = (venue: string) => every((query) => given(client.GET('/api/v1/venues/{venue}/plans', { params: { path: { venue }, query } })));
/** Dates with what they have sold, the soonest first: of an event, or all from a moment on. */
export type Listed = Schemas['ListedShowtime'];
export const listed = (search: { event: string } | { from: string }) => every<Listed>((query) => given(client.GET('/api/v1/showtimes', { params: { query: { ...query, ...search, ...ours() } } })));
