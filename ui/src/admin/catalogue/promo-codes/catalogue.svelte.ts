//! Events and their dates, for what a voucher is good for and for an example of it. Dates are read once somebody needs them.
import { client, given, type Schemas } from '$lib/api/client';
import { every, showtimesOf } from '$lib/api/every';
import { organization } from '$admin/shared/session/session.svelte';

type Showtime = Schemas['Showtime'];
/** Events whose dates stand for those of all. */
const SAMPLE = 4;

export class Catalogue {
  events: Schemas['Event'][] = $state.raw([]);
  dates: Record<string, Showtime[]> = $state.raw({});
  readonly titles = $derived(Object.fromEntries(this.events.map((event) => [event.id, event.title])));
  private readonly asked = new Set<string>();

  async load(): Promise<void> {
    const of = organization();
    const events = await every((query) => given(client.GET('/api/v1/events', { params: { query: { ...query, ...(of ? { organization: of } : {}) } } })));
    this.events = events.sort((a, b) => a.title.localeCompare(b.title));
  }

  /** Dates of these events that are to come, or of a few if none is named; what is not here yet comes. */
  async want(events: string[]): Promise<void> {
    const wanted = events.length ? events : this.events.filter((event) => event.state === 'published').slice(0, SAMPLE).map((event) => event.id);
    await Promise.all(wanted.filter((event) => event && !this.asked.has(event)).map(async (event) => {
      this.asked.add(event);
      const items = await showtimesOf(event).catch(() => [] as Showtime[]);
      this.dates = { ...this.dates, [event]: items.sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at)) };
    }));
  }
}
export const toCome = (date: Showtime): boolean => date.state === 'postponed' || (Date.parse(date.starts_at) > Date.now() && date.state !== 'cancelled');
