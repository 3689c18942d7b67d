//! The example that a house may have been filled with: what belongs to it, and making it.
import { client, given, type Schemas } from '$lib/api/client';
import { language } from '$lib/i18n/words.svelte';
import { houseZone } from '$admin/kit/time/days';
import { organization } from '$admin/shared/session/session.svelte';

export type Example = NonNullable<Schemas['ExampleFound']['example']>;
const state: { now?: Example | undefined } = $state({});
const path = () => ({ params: { path: { organization: organization() ?? '' } } });

/** What there was of it when it was looked for last. */
export const example = (): Example | undefined => state.now;
/** Whether a venue or an event is part of it. */
export const isExample = (id: string): boolean => !!state.now && (state.now.venue === id || state.now.events.includes(id));

export async function look(): Promise<Example | undefined> {
  // Whoever only scans tickets has nothing to do with it.
  const found = organization() ? await given(client.GET('/api/v1/organizations/{organization}/example', path())).catch(() => undefined) : undefined;
  return (state.now = found?.example ?? undefined);
}

export async function fill(): Promise<void> {
  const { example: made } = await given(client.POST('/api/v1/organizations/{organization}/example', { ...path(), body: { language: language(), zone: houseZone } }));
  state.now = made ?? undefined;
}

export const remove = (): Promise<unknown> => given(client.DELETE('/api/v1/organizations/{organization}/example', path()));
