//! An event as buyers would see it: staff read drafts of their house, with what they have changed and not published yet on top.
import { client, given, type Schemas } from '$lib/api/client';
import { copyOf } from './unpublished';

/** Reads for a house, for as long as the page stands. */
export const readFor = (organization: string): void =>
  client.use({
    onRequest({ request }) {
      if (organization) request.headers.set('x-organization', organization);
      return request;
    },
  });
/** A description as the event's page would show it. */
export const render = async (text: string): Promise<string> => (text.trim() ? (await given(client.POST('/api/v1/description-previews', { body: { text } }))).html : '');
export async function changed(event: Schemas['Event']): Promise<Schemas['Event']> {
  const mine = copyOf(event.id)?.mine;
  const shown = { ...event, ...(mine as Partial<Schemas['Event']> | undefined) };
  if (mine?.description !== undefined) shown.description_html = await render(mine.description);
  if (mine?.descriptions) shown.descriptions_html = Object.fromEntries(await Promise.all(Object.entries(mine.descriptions).map(async ([tag, text]) => [tag, await render(text ?? '')])));
  return shown;
}
/** Dates that are drafts are staff's alone. */
export const shown = (dates: Schemas['Showtime'][]): Schemas['Showtime'][] => dates.filter((date) => date.state !== 'draft');
