import { client, given, type Schemas } from '../api/client';
import { problemOf } from '../api/problem';
import { asMember, mayBeMember } from './proof';

export type Scheme = Schemas['MembershipScheme'];
export type PricedScheme = Scheme & { price: Schemas['Money'] };
export type Member = Schemas['OwnMemberships'];

/** Staff who are signed in are also given the schemes that customers cannot buy. */
export const isOnSale = (scheme: Scheme): scheme is PricedScheme => !!scheme.price && scheme.offered !== false;

export async function readSchemes(organization: string): Promise<PricedScheme[]> {
  const query = { organization, limit: 100 };
  return (await given(client.GET('/api/v1/membership-schemes', { params: { query } }))).items.filter(isOnSale);
}

/** Nothing if the visitor has not proved who they are, or the organization does not know them. */
export async function readMember(organization: string | undefined): Promise<Member | undefined> {
  if (!mayBeMember()) return undefined;
  const params = { query: organization ? { organization } : {} };
  return asMember((headers) =>
    given(client.GET('/api/v1/member', { params, headers })).catch((error: unknown) => {
      if (problemOf(error).status === 404) return undefined;
      throw error;
    }),
  );
}

/** When the presale of a code opens, if it has one. Throws if the code is refused. */
export async function presaleOfCode(showtime: string, code: string): Promise<string | undefined> {
  const request = { params: { path: { showtime } }, body: { code } };
  return (await given(client.POST('/api/v1/showtimes/{showtime}/voucher', request))).presale_from ?? undefined;
}
