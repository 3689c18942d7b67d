// Carries the desk's sale over a reload. Staff share computers, so it is stored for this tab only, and removed
// as soon as the desk has read it or the clerk signs out.
import { client, given } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { store, stored, visit } from '$lib/api/storage';
import { language } from '$lib/i18n/words.svelte';
import { type Caller, unknownCaller } from '$admin/shared/customers/caller';
import { organization, who } from '$admin/shared/session/session.svelte';
import {
  discardSale,
  keepItem,
  leaveSale,
  leftItems,
  openDesk,
  type SaleItem,
  saleItems,
  skew,
  wholeSale,
} from '$admin/shared/desk/sale-items.svelte';
import { rememberSale } from './last-sale';
import { readReserved } from './linked-reservations';

type Item = Omit<SaleItem, 'buyer'>;
type Kept = {
  held: Item[];
  reserved: string[];
  buyer?: Caller;
  whole: typeof wholeSale;
  /** The page that showed the sale. On any other, the clerk is asked whether to carry on with it. */
  path: string | undefined;
};

const key = () => `usher.desk-sale.${organization()}.${who()}`;

export function storeSale(items: SaleItem[], buyer: Caller | undefined, payment = wholeSale.payment): void {
  if (!who() || !items.length || !buyer) return;
  const kept: Kept = {
    held: items.filter(({ reservation }) => !reservation).map((item) => ({ ...item, buyer: undefined })),
    reserved: items.flatMap(({ reservation }) => reservation?.hold.id ?? []),
    buyer,
    whole: { ...wholeSale, payment },
    path: leftItems().length ? undefined : location.pathname,
  };
  store(key(), kept, visit);
}

// The sale outlasts the desk's page. A desk that is open knows more, and stores it again after this.
window.addEventListener('pagehide', () => storeSale(saleItems(), saleItems().at(-1)?.buyer));
// A page that comes back from the browser's cache still has its sale.
window.addEventListener('pageshow', ({ persisted }) => persisted && saleItems().length && visit.set(key()));

/** A request may have been under way at the reload, so the server says what has become of the hold. */
async function readHeld(item: Item): Promise<Item[]> {
  const hold = await given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: item.hold.id } } }));
  if (hold.order) rememberSale({ order: { id: hold.order }, isRenewal: item.isRenewal });
  if (hold.state !== 'active') return [];
  skew.learn(hold.now ?? new Date(now()).toISOString());
  // Only the deadline of a subscription's hold can change, and the stored one has the season's own seats.
  const changes = hold.package ? { expires_at: hold.expires_at } : hold;
  return [{ ...item, hold: { ...item.hold, ...changes, token: item.hold.token } }];
}

export const hasStoredSale = (): boolean => !!visit.get(key());

export async function restoreSale(): Promise<void> {
  const kept = stored<Kept | undefined>(key(), undefined, visit);
  if (!kept) return;
  try {
    const items = (await Promise.all([...kept.held.map(readHeld), ...kept.reserved.map(readReserved)])).flat();
    if (!items.length) return;
    // A page of an earlier version stored no details.
    const buyer = kept.buyer ?? unknownCaller(language());
    for (const item of items) keepItem({ ...item, buyer });
    Object.assign(wholeSale, kept.whole);
    if (kept.path !== location.pathname) leaveSale();
  } catch {
    // The seats go back on sale when their time is up.
  } finally {
    visit.set(key());
  }
}

/** Gives back the seats of this tab's sale, whether it is on the screen, was left, or is stored since a reload. */
export async function releaseSale(): Promise<void> {
  await openDesk.release?.();
  await restoreSale();
  await discardSale();
}
