// How the sender of a withdrawal or cancellation proves that the contract is theirs.
import { holdToken } from '$lib/api/kept';
import { asMember } from '$domain/memberships/proof';

export const isMemberToken = (token: string): boolean => token.startsWith('umt_');

/** `token` is an order's or a member's from the link, or empty. A member's takes the place of the one that is kept. */
export function asSender<T>(token: string, ask: (headers: Record<string, string>) => Promise<T>): Promise<T> {
  if (isMemberToken(token)) return ask({ 'X-Member-Token': token });
  return asMember((headers) => ask({ ...headers, ...(token && holdToken(token)) }));
}
