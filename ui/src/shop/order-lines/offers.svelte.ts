// What a house offers beside tickets. Pages load the components in `buying/` only if there is anything.
import { client, given, type Schemas } from '$lib/api/client';
import { brandOf } from '$lib/components/brand.svelte';

export const readFunds = async (organization: string): Promise<Schemas['Fund'][]> =>
  (await given(client.GET('/api/v1/funds', { params: { query: { organization, limit: 100 } } }))).items;

/** A failed request leaves what was known, because tickets must sell and open without any of this. */
export class Offers {
  /** By performance. */
  extras: Record<string, Schemas['OfferedExtra'][]> = $state({});
  funds: Schemas['Fund'][] | undefined = $state.raw();

  async loadExtras(showtime: string): Promise<void> {
    const request = client.GET('/api/v1/showtimes/{showtime}/extras', { params: { path: { showtime } } });
    const found = await given(request).catch(() => undefined);
    if (found) this.extras[showtime] = found.items;
  }

  async loadFunds(organization: string): Promise<void> {
    const hasFunds = (await brandOf(organization))?.takes_donations;
    this.funds = hasFunds ? await readFunds(organization).catch(() => this.funds) : [];
  }

  sellsExtras(showtime: string): boolean {
    return !!this.extras[showtime]?.some(({ on_sale }) => on_sale);
  }
}
