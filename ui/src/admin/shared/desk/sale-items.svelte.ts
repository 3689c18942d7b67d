//! The performances in the sale that is being made. They outlast the page of one date, so that the clerk can open
//! another date and take one payment for all of them.
import { client, type Schemas } from '$lib/api/client';
import { Skew } from '$lib/api/clock';
import type { Answers } from '$domain/orders/questions';
import type { Caller } from '$admin/shared/customers/caller';
import type { WantedLine } from '$admin/shared/order-lines/wanted-lines';
import type { Entered } from '$admin/shared/tenders/payment.svelte';
import { organization } from '$admin/shared/session/session.svelte';
import type { Override } from './overrides';
import { extendHold, isNearEnd } from './hold-time';

/** The block that the clerk has agreed to sell from, with the seats and areas that were chosen from it. */
export type OpenedBlock = { id: string; places: string[]; areas: string[] };

export type SaleItem = {
  hold: Schemas['Hold'];
  showtime: Schemas['Showtime'];
  title: string;
  zone: string;
  /** Set if the hold is a reservation. It has no timer and is never released here. */
  reservation: Schemas['Reservation'] | undefined;
  isRenewal?: boolean;
  overrides: Override[];
  block: OpenedBlock | undefined;
  buyer: Caller;
};

export type Terms = { freePlaces: number | null; waivesFees: boolean; reason: string };

export const wholeSale: {
  /** Set once the clerk touches the terms. Until then, reservations keep their own. */
  terms: Terms | undefined;
  /** Whether the sale began by opening a reservation, and the clerk has not asked to add to it. */
  isOnlyOpened: boolean;
  lines: WantedLine[];
  answers: Answers;
  /** The payment as it was when the desk was left or reloaded. */
  payment?: Entered;
} = $state({ terms: undefined, isOnlyOpened: false, lines: [], answers: {} });

/** The desk that is on the screen has a hold which is not among the items. */
export const openDesk: { release?: () => Promise<unknown> } = {};

let items: SaleItem[] = $state.raw([]);
/** Whether the clerk has left the sale since it was last shown, other than to add a performance. */
let isLeft = $state(false);
/** The cluster's time, as the answers about holds tell it. */
export const skew = new Skew();

export const saleItems = (): SaleItem[] => items.filter(({ showtime }) => showtime.organization === organization());
export const saleItem = (showtime: string): SaleItem | undefined =>
  saleItems().find((item) => item.showtime.id === showtime);

/** Extras count only while their performance is in the sale. */
export const linesWith = (all: SaleItem[]): WantedLine[] =>
  wholeSale.lines.filter((line) => line.kind !== 'extra' || all.flatMap(datesOf).includes(line.showtime));

const datesOf = ({ hold, showtime }: SaleItem): string[] =>
  hold.package?.dates.map((date) => date.showtime) ?? [showtime.id];

/** Adds an item, or replaces the one for its performance. */
export function keepItem(item: SaleItem): void {
  const id = item.showtime.id;
  items = saleItem(id) ? items.map((other) => (other.showtime.id === id ? item : other)) : [...items, item];
}

/** A sale has one buyer, whichever of its performances is opened next. */
export function keepBuyer(buyer: Caller): void {
  for (const item of saleItems()) keepItem({ ...item, buyer });
}

/** Takes a performance out of the sale without releasing its seats. */
export function dropItem(showtime: string): void {
  items = items.filter((item) => item.showtime.id !== showtime);
}

export const leaveSale = (): void => void (isLeft = true);
export const resumeSale = (): void => void (isLeft = false);
export const leftItems = (): SaleItem[] => (isLeft ? saleItems() : []);

/** Ends the sale while no desk shows it. Seats that cannot be released go back on sale when their time is up. */
export async function discardSale(): Promise<void> {
  const all = saleItems();
  const release = ({ hold }: SaleItem) =>
    client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: hold.id } } });
  await Promise.allSettled(all.filter((item) => !item.reservation && timeLeft([item])).map(release));
  for (const { showtime } of all) dropItem(showtime.id);
}

/** Milliseconds until the first of these holds expires, or `undefined` if all are reservations. */
export function timeLeft(all: SaleItem[]): number | undefined {
  const times = all.filter((item) => !item.reservation).map(({ hold }) => skew.until(hold.expires_at));
  return times.length ? Math.min(...times) : undefined;
}

/** Whether the clerk has touched the desk since the holds got their time. */
let isAttended = false;
export const setAttended = (is: boolean): void => void (isAttended = is);

/** Extends all holds if one is near its end, unless the clerk seems to have gone. */
export function extendIfAttended(all: SaleItem[]): void {
  const endsSoon = (item: SaleItem) => isNearEnd(timeLeft([item]) ?? Infinity, item.showtime.hold_ttl_seconds);
  if (!isAttended || !all.some(endsSoon)) return;
  isAttended = false;
  void extendItems(all);
}

/** Gives the clerk the full time again. A hold that cannot be extended keeps its deadline. */
export async function extendItems(all: SaleItem[]): Promise<void> {
  await Promise.allSettled(all.filter(({ reservation }) => !reservation).map(({ hold }) => extendHold(hold)));
}
