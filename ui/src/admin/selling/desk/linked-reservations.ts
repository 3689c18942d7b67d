// Reservations that were made in one sale, and are collected in one.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import type { SaleItem, Terms } from '$admin/shared/desk/sale-items.svelte';

export async function readReserved(id: string): Promise<Omit<SaleItem, 'buyer'>[]> {
  const held = await given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: id } } }));
  const path = { showtime: held.showtime };
  const [showtime, all] = await Promise.all([
    given(client.GET('/api/v1/showtimes/{showtime}', { params: { path } })),
    every((query) => given(client.GET('/api/v1/reservations', { params: { query: { ...query, ...path } } }))),
  ]);
  const reservation = all.find(({ hold }) => hold.id === id);
  if (!reservation) return [];
  const { hold, title, zone } = reservation;
  return [{ hold, showtime, title, zone, reservation, overrides: [], block: undefined }];
}

/** One that cannot be read is left out, which the desk then says. */
export async function readTogether({ together = [] }: Schemas['Reservation']): Promise<Omit<SaleItem, 'buyer'>[]> {
  return (await Promise.all(together.map((id) => readReserved(id).catch(() => [])))).flat();
}

export function countLeftOut(items: SaleItem[]): number {
  const all = new Set(items.flatMap(({ reservation }) => reservation?.together ?? []));
  return [...all].filter((id) => !items.some(({ hold }) => hold.id === id)).length;
}

/** What the reservations in a sale were given, together. */
export function agreedTerms(items: SaleItem[]): Terms {
  const waivers = items.flatMap(({ reservation }) => reservation?.waiver ?? []);
  return {
    freePlaces: waivers.reduce((sum, { free_places }) => sum + (free_places ?? 0), 0) || null,
    waivesFees: waivers.some(({ fees }) => fees),
    reason: waivers[0]?.reason ?? '',
  };
}
