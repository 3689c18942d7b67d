//! All of a list that comes in pages.
import { client, given, type Schemas } from './client';

type Page<T> = { items: T[]; next_cursor?: string | null };
type Query = { limit: number; cursor?: string };

/** The most that the API gives, and what the server puts into an event's page (`api/src/ui/shell.rs`). */
const PAGE = 100;

export async function every<T>(ask: (query: Query) => Promise<Page<T>>): Promise<T[]> {
  const all: T[] = [];
  let cursor: string | null | undefined;
  do {
    const page: Page<T> = await ask({ limit: PAGE, ...(cursor ? { cursor } : {}) });
    all.push(...page.items);
    cursor = page.next_cursor;
  } while (cursor);
  return all;
}

/** All dates of an event, past ones too, in the order in which they were created. */
export const showtimesOf = (event: string): Promise<Schemas['Showtime'][]> =>
  every((query) => given(client.GET('/api/v1/events/{event}/showtimes', { params: { path: { event }, query } })));
