// Which extras an event is offered with, and which a new one gets.
import { client, given, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { events, listed } from '$admin/catalogue/showtimes/reading';
import { usualAmong } from './extra';
import { readExtras } from './read-extras';

/** Reads the extra first, so that a colleague's change to its events is not overwritten. */
export async function offerWith(id: string, event: string, isOffered: boolean): Promise<void> {
  const params = { path: { extra: id } };
  const asked = client.GET('/api/v1/extras/{extra}', { params });
  const others = (await given(asked)).events.filter((one) => one !== event);
  const headers = { 'if-match': (await asked).response.headers.get('etag') ?? '' };
  const body = { events: isOffered ? [...others, event] : others } as Schemas['NewExtra'];
  await given(client.PATCH('/api/v1/extras/{extra}', { params, headers, body }));
}

/** Between seasons, when no performance is to come, all other events count. */
async function currentEvents(except: string): Promise<string[]> {
  const coming = await listed({ from: new Date(now()).toISOString() });
  const ids = coming.length ? coming.map(({ event }) => event) : (await events()).map(({ id }) => id);
  return [...new Set(ids)].filter((id) => id !== except);
}

/** A copy gets the extras of its `original`. Returns whether there were any. */
export async function addUsualExtras(event: string, original?: string): Promise<boolean> {
  // A festival's camping is no usual extra of the next event.
  const extras = (await readExtras()).filter(({ whole_event }) => original || !whole_event);
  if (!extras.length) return false;
  const usual = usualAmong(extras, original ? [original] : await currentEvents(event));
  await Promise.all(usual.map(({ id }) => offerWith(id, event, true)));
  return usual.length > 0;
}
