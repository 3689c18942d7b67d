// How this browser proves whose it is: with the token from a member's e-mail, or else with the session's cookie.
import { isKnown } from '$lib/api/kept';
import { problemOf } from '$lib/api/problem';
import { device } from '$lib/api/storage';

const MEMBER = 'usher.member';

export const memberToken = (): string | undefined => device.get(MEMBER);
export const keepMemberToken = (token?: string): void => void device.set(MEMBER, token);
export const memberTokenIn = (hash: string): string | undefined => /^#(umt_[\w.-]*)/.exec(hash)?.[1];
export const mayBeMember = (): boolean => !!memberToken() || isKnown();

/** Sends the token with a request. One that no longer works is forgotten, because it must not stop a sale. */
export async function asMember<T>(ask: (headers: Record<string, string>) => Promise<T>): Promise<T> {
  const token = memberToken();
  try {
    return await ask(token ? { 'X-Member-Token': token } : {});
  } catch (error) {
    if (!token || problemOf(error).code !== 'token-invalid') throw error;
    // The refusal may have been about another token, in which case this fails too.
    const answer = await ask({});
    keepMemberToken();
    return answer;
  }
}
