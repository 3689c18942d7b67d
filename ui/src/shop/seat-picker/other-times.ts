// Timed entry: other times of the same event that are in the basket.
import { client, given, type Schemas } from '$lib/api/client';
import { type BasketItem, basketItems, itemFor } from '$shop/basket/store.svelte';

type Showtime = Schemas['Showtime'];

/** One that cannot be read is left out, because the basket shows it anyway. */
export async function otherTimes({ id, event, organization }: Showtime): Promise<BasketItem[]> {
  const items = basketItems().filter(
    (item) => item.showtime !== id && (item.organization ?? organization) === organization && itemFor(item.showtime),
  );
  const eventOf = ({ showtime }: BasketItem) =>
    given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })).then(
      (found) => found.event,
      () => undefined,
    );
  const events = await Promise.all(items.map(eventOf));
  return items.filter((_, n) => events[n] === event);
}
