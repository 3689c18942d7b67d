// Reads a performance, event, venue or subscription for somebody who has tickets for it, even if it is unpublished.
import { bearer } from './kept';
import { problemOf } from './problem';

/**
 * Reads without the token first, because only such answers are cached and preloaded. A 404 may mean that the record is
 * unpublished, so the read is then repeated with the token of the order, ticket or reservation.
 * A signed-in customer needs no token, because the browser sends the session's cookie with the first read.
 */
export async function readAsTicketHolder<T>(
  token: string | undefined,
  read: (headers: Record<string, string>) => Promise<T>,
): Promise<T> {
  try {
    return await read({});
  } catch (refusal) {
    if (!token || problemOf(refusal).status !== 404) throw refusal;
    return read(bearer(token)).catch((error: unknown) => {
      // A token that no longer works is as good as none.
      throw problemOf(error).status === 401 ? refusal : error;
    });
  }
}
