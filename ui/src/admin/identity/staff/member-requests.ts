// The requests that remove a member or change their role, and those about the access that the member gave to others.
import { client, given, type Schemas } from '$lib/api/client';
import { type GivenAccess, ignoreNotFound, type MemberChangeRequests } from './member-change';

type MemberPath = { organization: string; user: string };

/** `newRole` returns undefined if the member is to be removed. */
export function memberChangeRequests(
  path: MemberPath,
  newRole: () => Schemas['Role'] | undefined,
): MemberChangeRequests {
  const { organization } = path;
  return {
    takeOver: (ids) =>
      given(
        client.POST('/api/v1/organizations/{organization}/access-takeovers', {
          params: { path: { organization } },
          body: { ids },
        }),
      ),
    changeMember: () => changeMember(path, newRole()),
    end: (access) => endAccess(organization, access),
  };
}

function changeMember(path: MemberPath, role: Schemas['Role'] | undefined): Promise<unknown> {
  const route = '/api/v1/organizations/{organization}/members/{user}';
  if (role) return given(client.PATCH(route, { params: { path }, body: { role } }));
  return ignoreNotFound(given(client.DELETE(route, { params: { path } })));
}

function endAccess(organization: string, { kind, id }: GivenAccess): Promise<unknown> {
  switch (kind) {
    case 'api_key':
      return given(client.DELETE('/api/v1/keys/{key}', { params: { path: { key: id } } }));
    case 'app':
      return given(client.DELETE('/api/v1/clients/{client}', { params: { path: { client: id } } }));
    case 'webhook':
      return given(client.DELETE('/api/v1/webhooks/{webhook}', { params: { path: { webhook: id } } }));
    case 'report_link':
      return given(client.DELETE('/api/v1/events/{event}/promoter-link', { params: { path: { event: id } } }));
    case 'invitation':
      return given(
        client.DELETE('/api/v1/organizations/{organization}/invitations/{link}', {
          params: { path: { organization, link: id } },
        }),
      );
  }
}

/** The organization's API keys by their id. */
export async function readApiKeys(): Promise<Map<string, Schemas['ApiKey']>> {
  const keys = new Map<string, Schemas['ApiKey']>();
  let cursor: string | undefined;
  do {
    const page = await given(client.GET('/api/v1/keys', { params: { query: { limit: 100, cursor } } }));
    for (const key of page.items) keys.set(key.id, key);
    cursor = page.next_cursor ?? undefined;
  } while (cursor);
  return keys;
}
