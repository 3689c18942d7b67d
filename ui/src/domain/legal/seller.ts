//! Loads the public profiles of those who sell here.
import { client, given, type Schemas } from '$lib/api/client';

export const loadProfile = (organization: string): Promise<Schemas['Brand']> =>
  given(client.GET('/api/v1/organizations/{organization}', { params: { path: { organization } } }));

/** The organizations that have events in the programme, by name. */
export async function loadAllProfiles(): Promise<Schemas['Brand'][]> {
  const ids = new Set<string>();
  let cursor: string | undefined;
  do {
    const page = await given(client.GET('/api/v1/search', { params: { query: { limit: 100, cursor } } }));
    for (const event of page.items) ids.add(event.organization);
    cursor = page.next_cursor ?? undefined;
  } while (cursor);
  const profiles = await Promise.all([...ids].map(loadProfile));
  return profiles.sort((a, b) => a.name.localeCompare(b.name));
}
