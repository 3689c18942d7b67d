// Tickets that somebody passed on to this browser's user, who has no order to find them by.
import { client, given } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';

/** `ticket` and `token` are those of the link, also after the ticket has been exchanged for another. */
export type Received = {
  ticket: string;
  token: string;
  showtime: string;
  title: string;
  startsAt: string;
  zone: string;
  /** It came with the proved address instead of its own link, so it goes when the device signs out. */
  isByAddress?: boolean;
};

const KEY = 'usher.received';
const RECEIVED_MAX = 40;

export const allReceived = (): Received[] => stored<Received[]>(KEY, []);
export function keepReceived(one: Received): void {
  const all = allReceived();
  const before = all.find(({ ticket, token }) => ticket === one.ticket && token === one.token);
  store(KEY, [{ ...before, ...one }, ...all.filter(({ ticket }) => ticket !== one.ticket)].slice(0, RECEIVED_MAX));
}
export const forgetReceived = (ticket: string, token: string): void =>
  store(
    KEY,
    allReceived().filter((one) => one.ticket !== ticket || one.token !== token),
  );

/** Such a token stays out of the page's address, because the browser's history outlasts signing out. */
export const tokenByAddress = (id: string | undefined): string | undefined =>
  allReceived().find(({ ticket, isByAddress }) => ticket === id && isByAddress)?.token;

/** Adds the tickets that were passed on to the proved address. */
export async function loadReceived(): Promise<void> {
  const { items } = await given(client.GET('/api/v1/account/received-tickets'));
  for (const { starts_at: startsAt, ...item } of items) {
    const isKept = allReceived().some(({ ticket, token }) => ticket === item.ticket && token === item.token);
    if (!isKept) keepReceived({ ...item, startsAt, isByAddress: true });
  }
}
