// The server's preview of a refund, with the ways in which the money goes back.
import { client, given, type Schemas } from '$lib/api/client';
import { Query } from '$admin/kit/query.svelte';

type Body = Partial<Schemas['RefundBody']>;

/** Without tickets, it previews a refund of all. */
export const previewRefund = (order: string, body: Body = {}): Promise<Schemas['RefundPreview']> =>
  given(
    client.POST('/api/v1/orders/{order}/refunds/preview', {
      params: { path: { order } },
      body: { tickets: [], lines: [], donate_to: null, keep_fees: false, to_gift_voucher: false, reason: '', ...body },
    }),
  );

/** Follows the choices in a dialog. Call it while a component is initialised. */
export const refundPreview = (chosen: () => { order: string; body: Body } | undefined) =>
  new Query(
    () => $state.snapshot(chosen()),
    ({ order, body }) => previewRefund(order, body),
  );
