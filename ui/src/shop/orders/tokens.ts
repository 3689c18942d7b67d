// An order's links end when it gets a new address or staff replace them, so a token on this device may be dead.
import { client } from '$lib/api/client';
import { allKept, holdToken, keep, ofOrder } from '$lib/api/kept';

export const isRefused = ({ status }: { status: number }): boolean => status === 404 || status === 401;

/** A token that still works is not replaced, because that of the buying device outlasts those in e-mails. */
export async function replaceDeadToken(order: string, working: string): Promise<void> {
  const kept = ofOrder(order)?.token;
  if (!working || !kept || kept === working) return;
  const request = { params: { path: { order } }, headers: holdToken(kept) };
  const answer = await client.GET('/api/v1/orders/{order}', request).catch(() => undefined);
  if (!answer || !isRefused(answer.response)) return;
  for (const item of allKept()) if (item.order === order) keep({ ...item, token: working });
}
