// A subscription as the seat page sells it: like a performance on its home plan, with the season's prices and seats.
import { client, given, type Schemas } from '$lib/api/client';
import type { Watched } from '$domain/live-seats/feed';
import type { Snapshot } from '$domain/live-seats/wire';
import type { House } from '$domain/seat-map/house';
import type { Tier } from '$domain/seat-map/tiers';
import { datesLine } from './subscription-text';
import { SeasonFeed } from './feed';
import { includedDates, type Offer, offerLink, postersOf, readOffer, tiersOfOffer } from '$domain/subscriptions/offer';
import SubscriptionRefusalNotice from './SubscriptionRefusalNotice.svelte';
import SubstituteSeatNotice from './SubstituteSeatNotice.svelte';
import { t } from 'texts:subscriptions';

/** A subscription's `sale` in the form of a performance's. Like its home date, it may not be payable online. */
function saleOf({ sale, on_sale_from: opens, on_sale_until: closes }: Offer, home: Schemas['Sale']): Schemas['Sale'] {
  const open = home.status === 'box_office' || home.status === 'paused' ? home.status : 'open';
  const status = ({ open, not_yet: 'not_yet', over: 'closed', unavailable: 'closed' } as const)[sale];
  const later: Schemas['SaleChange'][] = [];
  if (status === 'not_yet' && opens) later.push({ at: opens, status: open });
  if (closes) later.push({ at: closes, status: 'closed' });
  return { status, opens_at: opens, transfer_days: home.transfer_days, later };
}

export class SeasonSale {
  /** The seats that are out of use on some date, and get a substitute then. */
  substituted: number[] = $state.raw([]);
  readonly showtime: Schemas['Showtime'];
  readonly event: Pick<Schemas['Event'], 'title' | 'organization' | 'images'>;
  readonly tiers: Tier[];
  readonly Refusal = SubscriptionRefusalNotice;
  readonly Substitutes = SubstituteSeatNotice;
  private house: House | undefined;

  constructor(
    readonly offer: Offer,
    home: Schemas['Showtime'],
  ) {
    const { id, name: title, organization } = offer;
    const tiers = tiersOfOffer(offer);
    // A pass with one price would be called after its band, which is often "Day ticket".
    const isOnePass = offer.pass && offer.prices.length === 1;
    this.tiers = isOnePass
      ? tiers.map((tier) => ({ ...tier, name: title, types: tier.types.map((type) => ({ ...type, name: title })) }))
      : tiers;
    this.event = { title, organization, images: postersOf(offer) };
    this.showtime = {
      ...home,
      id,
      on_sale_from: offer.on_sale_from ?? null,
      presales: offer.presales ?? [],
      runs_until: null,
      only_for: [],
      max_places_per_order: offer.max_places_per_order,
      sale: saleOf(offer, home.sale),
      queue: false,
      timed_entry: false,
      waitlist: { ...home.waitlist, open: false },
    };
  }

  get link(): string {
    return offerLink(this.offer);
  }
  get dates(): string {
    return datesLine(includedDates(this.offer));
  }
  get priceNote(): string {
    return t('season.prices.all', { n: includedDates(this.offer).length });
  }

  attach(house: House): void {
    this.house = house;
  }

  readonly makeFeed = (watched: Watched): SeasonFeed =>
    new SeasonFeed(
      includedDates(this.offer).map(({ showtime }) => showtime),
      { ...watched, snapshot: (index) => this.readSeats(index) },
    );

  private async readSeats(least: number): Promise<Snapshot> {
    const { index, epoch, states, areas, substituted } = await given(
      client.GET('/api/v1/packages/{package}/seats', {
        params: { path: { package: this.offer.id } },
        headers: least ? { 'x-min-log-index': String(least) } : {},
      }),
    );
    this.house?.areaFree.set(areas.slice(0, this.house.areaFree.length));
    this.substituted = substituted;
    return { index, epoch, states: Uint8Array.from(states, Number) };
  }
}

/** Nothing if no date is left. */
export async function loadSale(id: string): Promise<SeasonSale | undefined> {
  const offer = await readOffer(id);
  if (!offer.home) return undefined;
  const params = { path: { showtime: offer.home.showtime } };
  return new SeasonSale(offer, await given(client.GET('/api/v1/showtimes/{showtime}', { params })));
}
