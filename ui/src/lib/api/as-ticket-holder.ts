// Reads a performance, event, venue or subscription for somebody who has tickets for it, even if it is unpublished.
import { bearer } from './kept';
import { problemOf } from './problem';

/** An order, a ticket or a hold, with the token that opens it. A signed-in customer needs no token. */
export type Booking = { id: string; token?: string };

/**
 * Reads without the booking first, because only such answers are cached and preloaded. A 404 may mean that the record is
 * unpublished, so the read is then repeated with the booking.
 */
export async function readAsTicketHolder<T>(
  booking: Booking | undefined,
  read: (headers: Record<string, string>) => Promise<T>,
): Promise<T> {
  try {
    return await read({});
  } catch (refusal) {
    if (!booking || problemOf(refusal).status !== 404) throw refusal;
    const headers = { 'x-booking': booking.id, ...(booking.token ? bearer(booking.token) : {}) };
    return read(headers).catch((error: unknown) => {
      // A token that no longer works is as good as none.
      throw problemOf(error).status === 401 ? refusal : error;
    });
  }
}
