// Tickets that somebody passed on to this browser's user, who has no order to find them by.
import { store, stored } from '../../api/storage';

/** `ticket` and `token` are those of the link, also after the ticket has been exchanged for another. */
export type Received = {
  ticket: string;
  token: string;
  showtime: string;
  title: string;
  startsAt: string;
  zone: string;
};

const KEY = 'usher.received';
const RECEIVED_MAX = 40;

export const allReceived = (): Received[] => stored<Received[]>(KEY, []);
export const keepReceived = (one: Received): void =>
  store(KEY, [one, ...allReceived().filter(({ ticket }) => ticket !== one.ticket)].slice(0, RECEIVED_MAX));
export const forgetReceived = (ticket: string, token: string): void =>
  store(
    KEY,
    allReceived().filter((one) => one.ticket !== ticket || one.token !== token),
  );
