// The plan of a subscription, on which a seat is free if it can be had for every performance.
import { client, given } from '$lib/api/client';
import { follow } from '$lib/api/follow';
import { isFinal, problemOf, Refused } from '$lib/api/problem';
import type { House } from '$domain/seat-map/house';
import { readOffer } from '$domain/subscriptions/offer';
import { atRenewalPrices } from '$domain/renewal/prices';
import { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
import { type Shown, shown } from '$admin/shared/showtimes/programme';
import { asShowtime } from './as-showtime';
import { pathOf, type Subscription } from '$admin/shared/subscriptions/subscription';
import { t } from 'texts:admin-subscriptions';

const EVERY_MS = 1_500;

export class LiveSubscription extends LiveHouse {
  subscription: Subscription | undefined = $state.raw();
  protected readOffer = readOffer;

  protected override async read(id: string): Promise<Shown> {
    const subscription = (this.subscription = await this.readOffer(id));
    if (!subscription.home) throw new Refused({ code: 'conflict', status: 409, detail: t('subs.no_dates') });
    const { showtime, event, zone } = await shown(subscription.home.showtime);
    return { showtime: asShowtime(subscription, showtime), event: { ...event, title: subscription.name }, zone };
  }

  /** The server has no feed for a whole subscription, and one for each of 60 performances would only say when to ask. */
  protected override follow(id: string, house: House): { stop(): void } {
    const noteRefusal = (error: unknown): undefined => {
      const problem = problemOf(error);
      if (isFinal(problem)) this.problem = problem;
    };
    const look = async () => {
      const seats = await given(client.GET('/api/v1/packages/{package}/seats', pathOf(id))).catch(noteRefusal);
      // Once the home performance has begun, the next one may have another plan.
      const fits = seats && seats.plan === this.subscription?.home?.plan;
      this.status = fits ? 'live' : 'stale';
      if (!fits) return;
      this.problem = undefined;
      house.areaFree.set(seats.areas);
      this.take(house, Uint8Array.from(seats.states, Number));
    };
    void look();
    return { stop: follow(look, () => !this.problem, EVERY_MS, EVERY_MS) };
  }
}

/** The same plan with the prices that a subscriber pays to renew. */
export class LiveRenewalSeats extends LiveSubscription {
  protected override readOffer = (id: string) => readOffer(id).then(atRenewalPrices);
}
