// Reads an organisation's extras and funds.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import { organization } from '$admin/shared/session/session.svelte';

export const readExtras = (): Promise<Schemas['Extra'][]> =>
  every((query) => given(client.GET('/api/v1/extras', { params: { query } })));

export const readFunds = (): Promise<Schemas['Fund'][]> =>
  every((query) => given(client.GET('/api/v1/funds', { params: { query } })));

export const readOpenFunds = (): Promise<Schemas['Fund'][]> =>
  every((query) =>
    given(client.GET('/api/v1/funds', { params: { query: { ...query, organization: organization() } } })),
  );

async function readOffered(showtime: string): Promise<Schemas['OfferedExtra'][]> {
  const params = { path: { showtime } };
  return (await given(client.GET('/api/v1/showtimes/{showtime}/extras', { params }))).items;
}

export const readOnSale = async (showtime: string): Promise<Schemas['OfferedExtra'][]> =>
  (await readOffered(showtime)).filter((extra) => extra.on_sale);

export async function sellsLines(): Promise<boolean> {
  const params = { query: { limit: 1 } };
  const pages = [
    given(client.GET('/api/v1/extras', { params })),
    given(client.GET('/api/v1/funds', { params })),
    given(client.GET('/api/v1/membership-schemes', { params })),
  ];
  return (await Promise.all(pages)).some(({ items }) => items.length);
}
