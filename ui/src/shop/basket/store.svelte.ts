//! The basket: this browser's holds that are not ordered yet, one for each performance or subscription, and its unpaid orders. It is
//! kept in browser storage, so it survives a reload and is the same in every tab. The cluster's answer always wins.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { allKept, forget, holdToken, keep, type Kept, type KeptRenewal, queueTicket, renewalCode } from '$lib/api/kept';
import { problemOf } from '$lib/api/problem';
import { asMember } from '$domain/memberships/proof';
import { peopleIn } from '$domain/basket/tickets';

export type Hold = Schemas['Hold'];
/** A hold's token with what the header and the basket show before the hold is loaded. */
export type BasketItem = Kept;

/** How long the basket offers to try for the seats of an expired hold again. */
const EXPIRED_SHOWN_MS = 30 * 60_000;

let entries = $state.raw(allKept());
/** Reads the storage again. Call it after writing there with `keep` or `forget`. */
export function refreshBasket(): void {
  entries = allKept();
}
addEventListener('storage', refreshBasket);
addEventListener('pageshow', refreshBasket);

export const isWorthShowing = (expiresAt: number): boolean => expiresAt > cluster.now() - EXPIRED_SHOWN_MS;

/** The items in the order of their performances, including those that expired a short while ago. */
export const basketItems = (): BasketItem[] =>
  entries
    // Earlier versions stored no deadline. Such an item stays until `loadHold` has learnt its state.
    .filter((item) => !item.order && isWorthShowing(item.expiresAt ?? Infinity))
    .sort((a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt) || a.hold.localeCompare(b.hold));

/** The item for a performance whose hold may still be active. */
export const itemFor = (showtime: string): BasketItem | undefined =>
  basketItems().find((item) => item.showtime === showtime && (item.expiresAt ?? Infinity) > cluster.now());

/** The scheme whose membership is being bought with an organization's tickets. */
export const joiningAt = (organization: string): string | undefined =>
  basketItems().find((item) => item.joining && item.organization === organization && itemFor(item.showtime))?.joining;

/** Who is coming to the performance that was added last. Ids sort by time. */
export const lastParty = (): string[] | undefined =>
  basketItems().sort((a, b) => (a.hold < b.hold ? 1 : -1))[0]?.people;

/** The items of orders that can still be paid. An order for several performances has an item for each. */
export const unpaidItems = (): BasketItem[] =>
  entries.filter((item) => item.order && (item.paysUntil ?? 0) > cluster.now());

export const ticketCount = (hold: Hold): number =>
  (hold.areas ?? []).reduce((sum, area) => sum + area.quantity, hold.places.length);

/** Adds an item, or updates it from its hold. */
export function saveItem(item: BasketItem, hold: Hold): void {
  if (hold.state === 'released') forget(item.hold);
  else {
    const order = hold.order ?? item.order;
    keep({
      ...allKept().find((other) => other.hold === item.hold),
      ...item,
      showtime: hold.package?.id ?? hold.showtime,
      expiresAt: Date.parse(hold.expires_at),
      extensionsLeft: hold.extensions_left,
      currency: hold.total.currency,
      hasSeats: hold.places.length > 0,
      tickets: ticketCount(hold),
      joining: hold.joining ?? undefined,
      ...(hold.state === 'active' ? { people: peopleIn(hold) } : {}),
      ...(order ? { order } : {}),
    });
  }
  refreshBasket();
}

/** Takes holds out of the basket into an order, and notes for all its items whether it is still to be paid. */
export function markOrdered(holds: string[], { id, state, payments: [payment] }: Schemas['Order']): void {
  const isUnpaid = state === 'pending' && /^(creating|awaiting_)/.test(payment?.state ?? '');
  const paysUntil = isUnpaid && payment?.pays_until ? Date.parse(payment.pays_until) : 0;
  for (const item of allKept())
    if (item.order === id ? (item.paysUntil ?? 0) !== paysUntil : holds.includes(item.hold))
      keep({ ...item, order: id, paysUntil });
  refreshBasket();
}

/** Cancels an item's order, unless it has been paid meanwhile: cancelling would then refund it. */
export async function cancelUnpaid(item: BasketItem | undefined): Promise<void> {
  const request = { params: { path: { order: item?.order ?? '' } }, headers: holdToken(item?.token ?? '') };
  const order = await given(client.GET('/api/v1/orders/{order}', request));
  const canCancel = order.next?.actions.includes('cancel');
  markOrdered([], canCancel ? await given(client.POST('/api/v1/orders/{order}/cancel', request)) : order);
}

/** Forgets an item without releasing its hold. */
export function dropItem(item: BasketItem): void {
  forget(item.hold);
  refreshBasket();
}

/** A token that was cut short in a link is refused with 401, and will never work either. */
const isGone = (error: unknown) => problemOf(error).status === 404 || problemOf(error).code === 'token-invalid';
const request = (item: BasketItem) => ({ params: { path: { hold: item.hold } }, headers: holdToken(item.token) });

/** The item's hold, or `undefined` if the cluster no longer knows it. Throws if no node answers. */
export async function loadHold(item: BasketItem): Promise<Hold | undefined> {
  try {
    const hold = await given(client.GET('/api/v1/holds/{hold}', request(item)));
    saveItem(item, hold);
    return hold;
  } catch (error) {
    if (!isGone(error)) throw error;
    dropItem(item);
    return undefined;
  }
}

/** Asks the cluster about all holds and unpaid orders, and drops holds that expired long ago. Failures change nothing. */
export async function syncBasket(): Promise<void> {
  const sync = async (item: BasketItem) => {
    const hold = item.order ? undefined : await loadHold(item);
    const id = item.order ?? hold?.order;
    if (id) {
      const headers = holdToken(item.token);
      markOrdered([], await given(client.GET('/api/v1/orders/{order}', { params: { path: { order: id } }, headers })));
    } else if (hold && !isWorthShowing(Date.parse(hold.expires_at))) dropItem(item);
  };
  await Promise.allSettled([...allKept().filter((item) => !item.order), ...unpaidItems()].map(sync));
}

/** The places of a hold in the form that `changeHold` takes. */
export const wantedPlaces = (hold: Hold) => ({
  places: hold.places.map(({ id, ticket_type }) => ({ id, ticket_type: ticket_type ?? null })),
  areas: (hold.areas ?? []).map(({ area, quantity, ticket_type }) => ({
    area,
    quantity,
    ticket_type: ticket_type ?? null,
  })),
});

/** Asks for a hold. `id` is that of a performance or of a subscription. */
export const requestHold = (id: string, body: Schemas['HoldBody'], more: Record<string, string>): Promise<Hold> =>
  asMember((proof) => {
    const headers = { ...more, ...proof };
    return id.startsWith('pkg_')
      ? given(client.POST('/api/v1/packages/{package}/holds', { params: { path: { package: id } }, headers, body }))
      : given(client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: id } }, headers, body }));
  });

/** Holds the seats that are kept for a subscriber. Asking again returns the same hold. */
export const holdRenewal = ({ right, code }: KeptRenewal): Promise<Hold> =>
  given(
    client.POST('/api/v1/seat-rights/{right}/holds', {
      params: { path: { right } },
      headers: renewalCode(code),
    }),
  );

/** Replaces the hold's places in one step. Places that stay are never released, and a refusal changes nothing. */
export async function changeHold(item: BasketItem, body: Schemas['HoldBody']): Promise<Hold> {
  // A hold from before a queue was switched on needs a turn in order to grow.
  const headers = { ...holdToken(item.token), ...queueTicket(item.showtime) };
  const hold = await asMember((proof) =>
    given(client.PATCH('/api/v1/holds/{hold}', { ...request(item), headers: { ...headers, ...proof }, body })),
  );
  saveItem(item, hold);
  return hold;
}

export async function extendHold(item: BasketItem): Promise<Hold> {
  const hold = await given(client.POST('/api/v1/holds/{hold}/extend', request(item)));
  saveItem(item, hold);
  return hold;
}

/** Releases the item's hold. If no node answers, the item stays, because its seats are still held. */
export async function releaseHold(item: BasketItem): Promise<void> {
  try {
    await given(client.DELETE('/api/v1/holds/{hold}', request(item)));
  } catch (error) {
    const { status } = problemOf(error);
    // 409: the hold has been ordered in another tab, and its token now opens that order.
    if (status === 409) return void (await loadHold(item));
    if (status !== 404) throw error;
  }
  dropItem(item);
}

/** Adds the holds of a link such as `/basket#hld_…=uht_…&hld_…=uht_…`. Returns whether the link had any. */
export function adoptFromLink(hash: string): boolean {
  const pairs = [...hash.matchAll(/(hld_\w+)=(uht_[\w.-]+)/g)];
  for (const [, hold = '', token = ''] of pairs)
    if (!allKept().some((item) => item.hold === hold))
      keep({ hold, token, showtime: '', title: '', startsAt: '', zone: 'UTC' });
  refreshBasket();
  return pairs.length > 0;
}

/** The hold that has other seats than were proposed, because somebody else was quicker. */
export const substitute = $state({ hold: '' });
