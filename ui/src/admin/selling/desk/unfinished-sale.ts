// Whether opening a performance at the desk would join a sale that the clerk may have forgotten.
import type { SaleItem } from '$admin/shared/desk/sale-items.svelte';

export type Arrival = {
  showtime: string;
  /** Whether the clerk chose "Sell" on another page, as opposed to returning to the desk. */
  isNewSale: boolean;
  query: URLSearchParams;
};
type Item = { showtime: Pick<SaleItem['showtime'], 'id'>; buyer: Pick<SaleItem['buyer'], 'customer'> };

export function wouldJoin(items: Item[], { showtime, isNewSale, query }: Arrival): boolean {
  const customer = query.get('customer');
  const isForOther = !!customer && items.some(({ buyer }) => buyer.customer && buyer.customer !== customer);
  // The desk starts again by itself for a renewal and for another customer.
  if (!items.length || query.has('right') || isForOther) return false;
  if (isNewSale || items.every((item) => item.showtime.id !== showtime)) return true;
  return items.length > 1 && (!!customer || query.has('collect'));
}
