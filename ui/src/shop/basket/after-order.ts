// Where a buyer goes once an order is placed.
import { withCampaign } from '$lib/api/campaign';
import type { Schemas } from '$lib/api/client';
import { go, leaveTo } from '$lib/navigation/router.svelte';

/** `shown` is the amount that was on the button. */
export function leaveFor(order: Schemas['Order'], token: string, shown: Schemas['Money'], replace = true): void {
  const [{ id, state }, payment] = [order, order.payments[0]];
  // A code changed at the last moment. Nobody is sent to pay an amount that they have not seen.
  if (state === 'pending' && payment?.amount.amount !== shown.amount) return go(`/o/${id}?repriced#${token}`, replace);
  if (!payment?.page) return go(`/o/${id}#${token}`, replace);
  // Back from the payment page leads to the order, not to the form.
  history.replaceState(null, '', withCampaign(`/o/${id}#${token}`));
  leaveTo(payment.page);
}
