// What a house offers beside tickets. Pages load the components in `buying/` only if there is anything.
import { client, given, type Schemas } from '$lib/api/client';
import { brandOf } from '$lib/components/brand.svelte';

export const readFunds = async (organization: string): Promise<Schemas['Fund'][]> =>
  (await given(client.GET('/api/v1/funds', { params: { query: { organization, limit: 100 } } }))).items;

/** A date that somebody has tickets for, with the ids of the extras that they have chosen there. */
export type Visit = { showtime: string; event: string; chosen?: string[] };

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

  /** An extra for a whole event is offered with one of the `visits`: where it is chosen, or else the first that sells it. */
  extrasAt(showtime: string, visits: Visit[]): Schemas['OfferedExtra'][] {
    const own = visits.find((visit) => visit.showtime === showtime);
    const all = visits.filter(({ event }) => event === own?.event);
    const sells = (visit: Visit, id: string) =>
      this.extras[visit.showtime]?.some((one) => one.id === id && one.on_sale);
    const homeOf = (id: string) =>
      [...(own ? [own] : []), ...all].find(({ chosen }) => chosen?.includes(id)) ??
      all.find((visit) => sells(visit, id)) ??
      all[0];
    return (this.extras[showtime] ?? []).filter(
      ({ id, whole_event }) => !whole_event || homeOf(id)?.showtime === showtime,
    );
  }
}
