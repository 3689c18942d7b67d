// The access that a member of staff has given to others, such as API keys and invitations.
import { client, given, type Schemas } from '$lib/api/client';

/** Lists what a new `role` would affect. Without a role, it lists what the member's removal would affect. */
export async function readGivenAccess(
  path: { organization: string; user: string },
  role?: Schemas['Role'],
): Promise<Schemas['GivenAccess'][]> {
  const route = '/api/v1/organizations/{organization}/members/{user}/given-access';
  const { items } = await given(client.GET(route, { params: { path, query: { role } } }));
  return items;
}
