// The settings for marketing consent, which also hold the saved segments.
import { client, given, type Schemas } from '$lib/api/client';

export type Settings = Schemas['CustomerSettings'];

export const readSettings = (): Promise<Settings> => given(client.GET('/api/v1/customer-settings'));
/** The server takes a merge patch, although the generated type requires every field. */
export const changeSettings = (patch: Partial<Settings>): Promise<Settings> =>
  given(client.PATCH('/api/v1/customer-settings', { body: patch as Settings }));
