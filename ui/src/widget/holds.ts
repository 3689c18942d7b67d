//! The holds in the website's basket, one for each performance. All widgets on a page share them.
import { client, given, type Schemas } from '$lib/api/client';
import { Skew } from '$lib/api/clock';
import { holdToken } from '$lib/api/kept';
import { problemOf } from '$lib/api/problem';
import { extrasOf, requestFor, ticketsOf } from '$domain/basket/tickets';
import { withProof } from '$domain/queue/proof';
import { basketOf, keepBasket, storedDates } from './kept';
import { readEvent } from './nodes';

type Showtime = Schemas['Showtime'];
export type Held = { hold: Schemas['Hold']; token: string; showtime: Showtime; title: string };

const holds = new Map<string, Held>();
const skew = new Skew();
/** Called after a hold was added, changed or removed. */
export const listeners = new Set<() => void>();
/** Holds that expired or were ordered since the visitor last changed the basket. */
export const ended: Held[] = [];
/** Counts changes, so that a read that was overtaken by one is discarded. */
let changes = 0;
let isRefreshing = false;

export const heldFor = (showtime: string): Held | undefined => holds.get(showtime);
export const heldAt = (organization: string | undefined): Held | undefined =>
  [...holds.values()].find(({ showtime }) => showtime.organization === organization);
export const timeLeft = ({ hold }: Held): number => skew.until(hold.expires_at);
export const holdRequest = (hold: string, token: string) => ({ params: { path: { hold } }, headers: holdToken(token) });

const currencyOf = (showtime: Showtime) => showtime.prices.find((price) => price.from)?.from?.currency;

/** One order has one seller and one currency. */
export const canShareOrder = (a: Showtime, b: Showtime): boolean =>
  a.organization === b.organization && currencyOf(a) === currencyOf(b);

/** The holds that can be paid for together with this performance, the earliest performance first. */
export const basketFor = (showtime: Showtime): Held[] =>
  [...holds.values()]
    .filter((held) => canShareOrder(held.showtime, showtime))
    .sort((a, b) => a.showtime.starts_at.localeCompare(b.showtime.starts_at));

function notify(): void {
  for (const listener of listeners) listener();
}

export function saveHold(held: Held): void {
  const { hold, token, showtime } = held;
  holds.set(showtime.id, held);
  keepBasket(showtime.id, {
    ...basketOf(showtime.id),
    hold: { id: hold.id, token, until: Date.now() + timeLeft(held) },
  });
  notify();
}

/** Saves the answer to a request that changed the hold. */
export function saveChange(held: Held): void {
  changes += 1;
  saveHold(held);
}

function forgetHold(showtime: string): void {
  holds.delete(showtime);
  keepBasket(showtime, { chosen: { places: [] } });
  notify();
}

/** Asks how the stored hold for a performance stands. Another tab, or the checkout, may have changed it. */
export async function loadHold(id: string): Promise<void> {
  const [stored, before] = [basketOf(id).hold, changes];
  if (!stored) {
    if (holds.delete(id)) notify();
    return;
  }
  let held: Held | undefined;
  try {
    const hold = await given(client.GET('/api/v1/holds/{hold}', holdRequest(stored.id, stored.token)));
    skew.learn(hold.now ?? undefined);
    const known = holds.get(id);
    const params = { path: { showtime: id } };
    const showtime = known?.showtime ?? (await given(client.GET('/api/v1/showtimes/{showtime}', { params })));
    held = { hold, token: stored.token, showtime, title: known?.title ?? (await readEvent(showtime.event)).title };
  } catch (error) {
    // With these, the cluster no longer knows the hold.
    if (![401, 404].includes(problemOf(error).status)) throw error;
  }
  if (before !== changes || basketOf(id).hold?.id !== stored.id) return;
  if (held?.hold.state === 'active') return saveHold(held);
  if (held) ended.push(held);
  forgetHold(id);
}

/** Loads all holds in the background. One that cannot be read stays as it is. */
export async function refreshHolds(): Promise<void> {
  if (isRefreshing) return;
  isRefreshing = true;
  await Promise.allSettled([...new Set([...storedDates(), ...holds.keys()])].map(loadHold));
  isRefreshing = false;
}

export async function releaseHold({ hold, token, showtime }: Held): Promise<void> {
  try {
    await given(client.DELETE('/api/v1/holds/{hold}', holdRequest(hold.id, token)));
  } catch (error) {
    const { status } = problemOf(error);
    // It has been ordered in another tab.
    if (status === 409) return loadHold(showtime.id);
    // Unless the hold has ended anyway, it still stands and must not be forgotten.
    if (![401, 404, 410].includes(status)) throw error;
  }
  forgetHold(showtime.id);
}

/** Asks for the places of a hold that has ended. The key makes a second try after a lost answer return the same hold. */
export async function holdAgain(held: Held, key: string): Promise<void> {
  const { voucher = null, joining = null, extras } = held.hold;
  const body = { ...requestFor(ticketsOf(held.hold)), voucher, joining, extras: extrasOf(extras) };
  const params = { path: { showtime: held.showtime.id } };
  const ask = (proof = {}) => {
    const headers = { 'Idempotency-Key': key, ...proof };
    return given(client.POST('/api/v1/showtimes/{showtime}/holds', { params, headers, body }));
  };
  const hold = await ask().catch((error: unknown) => withProof(error, ask));
  saveChange({ ...held, hold, token: hold.token ?? '' });
  // The selection was emptied when the hold ended, and has to follow the new one.
  keepBasket(held.showtime.id, { ...basketOf(held.showtime.id), isHeld: true });
  notify();
}

export async function extendHold(held: Held): Promise<void> {
  const hold = await given(client.POST('/api/v1/holds/{hold}/extend', holdRequest(held.hold.id, held.token)));
  saveChange({ ...held, hold });
}
