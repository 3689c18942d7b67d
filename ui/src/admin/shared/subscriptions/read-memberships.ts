// Reads an organisation's schemes and memberships.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';

export type Scheme = Schemas['MembershipScheme'];
export type Membership = Schemas['CustomerMembership'];

export const readSchemes = (): Promise<Scheme[]> =>
  every((query) => given(client.GET('/api/v1/membership-schemes', { params: { query } })));

export const readScheme = (scheme: string): Promise<Scheme> =>
  given(client.GET('/api/v1/membership-schemes/{scheme}', { params: { path: { scheme } } }));

export const readMembershipsOf = (customer: string): Promise<Membership[]> =>
  every((page) => given(client.GET('/api/v1/memberships', { params: { query: { ...page, customer } } })));

export const pathOf = (membership: string) => ({ params: { path: { membership } } });

export const readMembership = (id: string): Promise<Membership> =>
  given(client.GET('/api/v1/memberships/{membership}', pathOf(id)));

export const changeMembership = (id: string, body: Schemas['MembershipChange']): Promise<Membership> =>
  given(client.PATCH('/api/v1/memberships/{membership}', { ...pathOf(id), body }));
