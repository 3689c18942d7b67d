import { client, given, type Schemas } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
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
export async function readMember(organization: string | undefined, customer?: string): Promise<Member | undefined> {
  if (!mayBeMember()) return undefined;
  const params = { query: { organization, customer } };
  return asMember((headers) =>
    given(client.GET('/api/v1/member', { params, headers })).catch((error: unknown) => {
      const { status } = problemOf(error);
      // Without a token, 401 means that the session has ended.
      if (status === 404 || (status === 401 && !Object.keys(headers).length)) return undefined;
      throw error;
    }),
  );
}

/** Everybody who shares the proved address at an organization. */
export async function readHousehold(organization: string | undefined): Promise<Member[]> {
  const first = await readMember(organization);
  if (!first) return [];
  const others = await Promise.all(first.household.map(({ id }) => readMember(first.organization, id)));
  return [first, ...others.flatMap((other) => other ?? [])];
}

export const readBenefits = (
  showtime: string,
  query: { joining?: string | undefined; customer?: string | undefined } = {},
): Promise<Schemas['MemberBenefits']> =>
  asMember((headers) =>
    given(client.GET('/api/v1/showtimes/{showtime}/benefits', { params: { path: { showtime }, query }, headers })),
  );

/** Without a member, this only reads the gift. */
export const openGift = (token: string, member: Schemas['Buyer'] | null = null): Promise<Schemas['GiftMembership']> =>
  given(client.POST('/api/v1/gift-membership-activations', { body: { token, member } }));

/** When the presale of a code opens, if it has one. Throws if the code is refused. */
export async function presaleOfCode(showtime: string, code: string): Promise<string | undefined> {
  const request = { params: { path: { showtime } }, body: { code } };
  return (await given(client.POST('/api/v1/showtimes/{showtime}/voucher', request))).presale_from ?? undefined;
}
