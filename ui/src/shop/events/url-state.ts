// What a visitor chooses on an event's page is in its address, so that Back, a reload and a shared link show the same.
import type { Schemas } from '$lib/api/client';
import { visit } from '$lib/api/storage';
import { here, rename, routeOf } from '$lib/navigation/router.svelte';

type Choices = { date?: string; view?: 'month' | ''; month?: string };

export const inAddress = (name: keyof Choices): string => new URLSearchParams(here.query).get(name) ?? '';

/** An empty value takes the choice out of the address. */
export function keepInAddress(event: string, choices: Choices): void {
  const query = new URLSearchParams(here.query);
  for (const [name, value] of Object.entries(choices)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  const search = String(query) && `?${query}`;
  // Whatever else a link has added to the address, such as an advert's tags, must not be stored.
  const own = String(new URLSearchParams([...query].filter(([name]) => /^(date|view|month|preview)$/.test(name))));
  visit.set(`usher.event.${event}`, own && `?${own}`);
  if (search !== here.query && routeOf(here.path).id === event) rename(here.path + search + here.hash);
}

/** Leads from one of its dates back to the event, as its page was left. */
export const eventLink = ({ event, timed_entry, local_starts_at }: Schemas['Showtime']): string =>
  `/e/${event}${timed_entry ? `?date=${local_starts_at.slice(0, 10)}` : (visit.get(`usher.event.${event}`) ?? '')}`;
