import { client, given, type Schemas } from '$lib/api/client';

/** When an unpaid order has to be paid, or an empty string if no date has been set. */
export async function dueAt({ id, transfer }: Schemas['Order']): Promise<string> {
  if (transfer?.pay_by) return transfer.pay_by;
  const { items } = await given(client.GET('/api/v1/orders/{order}/invoices', { params: { path: { order: id } } }));
  return items.toSorted((a, b) => b.sequence - a.sequence).find(({ kind }) => kind === 'invoice')?.due_at ?? '';
}
