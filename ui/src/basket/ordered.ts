// The basket as it was when it was last ordered, so that a buyer who has not paid can go back and change it.
import { store, stored, visit } from '../api/storage';
import type { BasketItem, Hold } from './store.svelte';
import type { WantedLines } from './wanted.svelte';

export type OrderedBasket = {
  order: string;
  lines: { item: BasketItem; hold: Hold }[];
  wanted: WantedLines;
  promo: string;
  gifts: string[];
  /** What `Details` stores. */
  form: unknown[];
};
const ORDERED = 'usher.ordered';

export const keepOrdered = (basket: OrderedBasket): void => store(ORDERED, basket, visit);

export function basketOf(order: string): OrderedBasket | undefined {
  const basket = stored<OrderedBasket | undefined>(ORDERED, undefined, visit);
  return basket?.order === order ? basket : undefined;
}

export function forgetOrdered(order: string): void {
  if (basketOf(order)) visit.set(ORDERED);
}
