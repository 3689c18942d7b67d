//! What this browser keeps of the visitor's holds and orders: their tokens, without which nobody may see them.
//! Only in this browser; the link of an order carries its token behind the `#`, which browsers send to nobody.
import type { Money } from '$lib/i18n/format';
import { device, store, stored } from './storage';

/** For a subscription, `showtime` is its id. An order for a gift voucher has no showtime: its title is the house's name, and its time is when it was placed.
    `expiresAt` (of the hold) and `paysUntil` (of an unpaid order) are cluster times in ms. */
export type Kept = { hold: string; token: string; showtime: string; title: string; startsAt: string; zone: string; order?: string; gift?: { value: Money; reference?: string }; organization?: string; currency?: string; tickets?: number; people?: string[]; expiresAt?: number; paysUntil?: number; hasCredit?: boolean; extensionsLeft?: number; holdTimeMs?: number; hasSeats?: boolean; renewal?: KeptRenewal; joining?: string | undefined; customer?: string | undefined };
/** The seats that are kept for a subscriber, and the code that opens them. */
export type KeptRenewal = { right: string; code: string };
export type Buyer = { name: string; email: string; phone: string };

const KEPT_MAX = 40;
const HOLDS = 'usher.holds';
const BUYER = 'usher.buyer';
const WAITING = 'usher.waiting';
const NODES = 'usher.nodes';
const SIGNED_IN = 'usher.signed-in';

/** All of them, the newest first. */
export const allKept = (): Kept[] => stored<Kept[]>(HOLDS, []);

/** Keeps one, or what changed of it. */
export function keep(one: Kept): void {
  store(HOLDS, [one, ...allKept().filter((other) => other.hold !== one.hold)].slice(0, KEPT_MAX));
}
export function forget(hold: string): void {
  store(HOLDS, allKept().filter((one) => one.hold !== hold));
}
/** Notes whether an order has credit left, so that the basket knows which orders to ask. */
export function noteCredit(order: string, hasCredit: boolean): void {
  for (const one of allKept()) if (one.order === order && !!one.hasCredit !== hasCredit) keep({ ...one, hasCredit });
}
export const ofHold = (hold: string): Kept | undefined => allKept().find((one) => one.hold === hold);
export const ofOrder = (order: string): Kept | undefined => allKept().find((one) => one.order === order);

/** The token that a link carries behind its `#`; nothing if there is none. */
export const tokenIn = (hash: string): string | undefined => /#(uht_[\w.-]+)/.exec(hash)?.[1];

/** The token that the link of a ticket carries which somebody passed on. */
export const ticketTokenIn = (hash: string): string | undefined => /#(utt_[\w.-]+)/.exec(hash)?.[1];
export const bearer = (token: string) => ({ authorization: `Bearer ${token}` });
export const renewalCode = (code: string) => bearer(`urt_${code}`);

/** What the visitor is on the waitlist for, and what opens that. */
export type Waiting = { entry: string; token: string; showtime: string; event: string; offeredHold?: string | undefined };
export const allWaiting = (): Waiting[] => stored<Waiting[]>(WAITING, []);
/** Whether a hold is an offer from a waitlist. Tickets that are removed from one cannot be put back. */
export const isOffer = (hold: string): boolean => allWaiting().some((one) => one.offeredHold === hold);
export const keepWaiting = (one: Waiting): void => store(WAITING, [one, ...allWaiting().filter((other) => other.entry !== one.entry)].slice(0, KEPT_MAX));
export const forgetWaiting = (entry: string): void => store(WAITING, allWaiting().filter((one) => one.entry !== entry));
/** The token that a link to a place on a waitlist carries. */
export const waitingTokenIn = (hash: string): string | undefined => /#(uwt_[\w.-]+)/.exec(hash)?.[1];

/** Who bought last, if they wished to be remembered. */
export const rememberedBuyer = (): Buyer | undefined => stored<Buyer | undefined>(BUYER, undefined);
export const rememberBuyer = (buyer: Buyer | undefined): void => (buyer ? store(BUYER, buyer) : void device.set(BUYER));

/** Whether an address was proved here, with a password or a link: guests need not ask. */
export const isKnown = (): boolean => !!stored(SIGNED_IN, false);
/** That address. Earlier versions stored only `true`. */
export function knownAs(): string | undefined {
  const address = stored<string | boolean>(SIGNED_IN, false);
  return typeof address === 'string' ? address : undefined;
}
export const noteKnown = (address: string | undefined): void => store(SIGNED_IN, address ?? false);

/** Where else one may go when this node is gone: read by `public/closed.html`. */
export const keepNodes = (nodes: string[]): void => store(NODES, nodes);

export const holdToken = (token: string) => ({ 'X-Hold-Token': token });

/** A place in a showtime's queue. `until` is the end of its turn by this device's clock, `hash` the fingerprint from before the draw,
    and `farthest` the most people who were ever ahead. */
type Queued = { visitor?: string; ticket?: string; until?: number; hash?: string; farthest?: number };
export const queued = (showtime: string): Queued => stored<Queued>(`usher.queue.${showtime}`, {});
export const keepQueued = (showtime: string, more: Queued): void => store(`usher.queue.${showtime}`, { ...queued(showtime), ...more });
/** The header that shows it. */
export function queueTicket(showtime: string): Record<string, string> {
  const { ticket } = queued(showtime);
  return ticket ? { 'x-queue-ticket': ticket } : {};
}
