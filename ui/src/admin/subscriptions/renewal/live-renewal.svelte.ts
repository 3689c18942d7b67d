// A renewal as it is now. Subscribers answer while staff look at it, so it is read again and again.
import { onMount } from 'svelte';
import { follow } from '$lib/api/follow';
import { type Problem, problemOf } from '$lib/api/problem';
import type { House } from '$domain/seat-map/house';
import { readOffer } from '$domain/subscriptions/offer';
import { atRenewalPrices } from '$domain/renewal/prices';
import { Latest } from '$admin/kit/latest';
import { houseOf } from '$admin/shared/showtimes/live-house.svelte';
import { shown } from '$admin/shared/showtimes/programme';
import { asShowtime } from '$admin/subscriptions/packages/as-showtime';
import type { Subscription } from '$admin/shared/subscriptions/subscription';
import { readRenewal, readRights, type Renewal, type Right } from './renewal';

const EVERY_MS = { busy: 1_000, idle: 8_000 };

/** Create it while a component is initialised. It ends with that component. */
export class LiveRenewal {
  subscription: Subscription | undefined = $state.raw();
  renewal: Renewal | undefined = $state.raw();
  rights: Right[] | undefined = $state.raw();
  /** Missing once the subscription has no performances left. */
  house: House | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  #listedFor = '';
  #lookedAt = 0;
  readonly #latest = new Latest();

  constructor(readonly id: string) {
    onMount(() => {
      void this.reload();
      const isDue = () => !!this.renewal?.progress || Date.now() - this.#lookedAt > EVERY_MS.idle;
      return follow(() => this.#look(), isDue, EVERY_MS.busy, EVERY_MS.busy);
    });
  }

  get zone(): string {
    return this.subscription?.dates[0]?.zone ?? 'UTC';
  }

  /** Call it after every change, because new wishes or deadlines change none of the counts. */
  readonly reload = async (): Promise<void> => {
    try {
      const subscription = atRenewalPrices(await readOffer(this.id));
      if (subscription.home && !this.house) {
        const { showtime } = await shown(subscription.home.showtime);
        this.house = await houseOf({ showtime: asShowtime(subscription, showtime) });
      }
      [this.subscription, this.#listedFor] = [subscription, ''];
      await this.#look();
    } catch (error) {
      this.problem = problemOf(error);
    }
  };

  async #look(): Promise<void> {
    if (!this.subscription) return;
    this.#lookedAt = Date.now();
    await this.#latest.run({
      read: async () => {
        const renewal = await readRenewal(this.id);
        const state = JSON.stringify(renewal);
        // Thousands of subscribers take many requests, so they are only read when the figures have changed.
        // An e-mail that goes out changes none of them.
        const isSending = (this.rights?.filter(({ untold }) => untold).length ?? 0) > renewal.untold;
        const isListed = (state === this.#listedFor && !isSending) || (renewal.progress && this.rights);
        return { renewal, state, rights: isListed ? this.rights : await readRights({ package: this.id }) };
      },
      onvalue: ({ renewal, rights, state }) => {
        [this.renewal, this.rights, this.#listedFor, this.problem] = [renewal, rights, state, undefined];
      },
      onproblem: (problem) => (this.problem = problem),
    });
  }
}
