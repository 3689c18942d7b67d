// Fills the basket again from an order that was cancelled before it was paid.
import { store, visit } from '../api/storage';
import { keepCodes } from '../paying/codes';
import { readShow } from '../show/show';
import { type BasketContents, Line } from './contents.svelte';
import { FORM } from './details.svelte';
import { basketOf, forgetOrdered, type OrderedBasket } from './ordered';
import { PROMO } from './quote.svelte';
import { dropItem, itemFor } from './store.svelte';
import type { WantedLines } from './wanted.svelte';

async function releasedLine({ item, hold }: OrderedBasket['lines'][number]): Promise<Line> {
  const subscription = hold.package?.id;
  const [show, seasonOf] = await Promise.all([
    readShow(hold.showtime),
    subscription ? import('../subscriptions/held').then(({ loadHeld }) => loadHeld(subscription)) : undefined,
  ]);
  return new Line(item, { ...hold, state: 'released' }, show, seasonOf);
}

/** Returns what no hold carries. Seats that have gone stay as a lapsed line, which says so and offers similar ones. */
export async function refill(contents: BasketContents, order: string): Promise<WantedLines | undefined> {
  const basket = basketOf(order);
  if (!basket) return undefined;
  const lines = await Promise.all(basket.lines.filter(({ item }) => !itemFor(item.showtime)).map(releasedLine));
  store(FORM, basket.form, visit);
  store(PROMO, basket.promo, visit);
  keepCodes(basket.gifts);
  for (const line of lines) {
    // A line whose item names an order would lead back to that order.
    dropItem(line.item);
    await contents.holdAgain(line);
  }
  contents.lines = [...contents.lines, ...lines];
  forgetOrdered(order);
  return basket.wanted;
}
