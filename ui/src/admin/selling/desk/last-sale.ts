// Remembers a clerk's last sale in this tab, so that it can still be undone or printed after a visit to another page.
import { client, given, type Schemas } from '$lib/api/client';
import { store, stored, visit } from '$lib/api/storage';
import { organization, who } from '$admin/shared/session/session.svelte';

export type Sold = { order: Schemas['Order']; change?: number | undefined; isRecalled?: boolean; isRenewal?: boolean };

const KEPT_MS = 3_600_000;
const key = () => `usher.last-sale.${organization()}.${who()}`;

export const rememberSale = ({ order, isRenewal }: { order: { id: string }; isRenewal?: boolean | undefined }): void =>
  store(key(), { order: order.id, isRenewal, at: Date.now() }, visit);

export async function recallSale(): Promise<Sold | undefined> {
  const { order: id, isRenewal, at } = stored(key(), { order: '', isRenewal: false, at: 0 }, visit);
  if (Date.now() - at > KEPT_MS) return undefined;
  const params = { path: { order: id } };
  const order = await given(client.GET('/api/v1/orders/{order}', { params })).catch(() => undefined);
  // Undo names the whole amount and no admissions, so an order that has moved on is left to its own page.
  const isUntouched =
    order?.state === 'paid' &&
    !order.exchanges?.length &&
    !order.additions?.length &&
    !order.lines?.some(({ collected_at }) => collected_at) &&
    !order.tickets.some(({ inside_since, left_at }) => inside_since ?? left_at);
  return isUntouched ? { order, isRenewal, isRecalled: true } : undefined;
}
