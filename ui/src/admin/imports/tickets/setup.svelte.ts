//! The form for new dates: what the organization has, what the user has entered, and what would be created.
import { client, given } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
import { events, venues } from '$admin/catalogue/showtimes/reading';
import { houseZone } from '$admin/kit/time/days';
import { houseCurrency } from '$admin/shared/books/currencies';
import { type Listed, toCome } from '$admin/shared/showtimes/programme';
import { type Kept, plansOf } from '$admin/catalogue/venues/trial.svelte';
import type { Confirmed } from './price-bands';
import { currencyIn } from './pricing';
import { type Catalogue, type Choice, type Entered, type Hall, hallOf, proposalOf, sourcesOf } from './proposal';
import { type Categories, categoriesOf, seatingOf } from './seating';
import type { Show } from './shows';
import { stepsOf } from './steps';
import { word } from './words';

export class Setup {
  /** Upcoming dates, including cancelled ones, which must not be created again. */
  dates: Listed[] = $state.raw([]);
  catalogue: Catalogue = $state.raw({ venues: [], events: [], dates: [] });
  entered: Record<string, Entered> = $state.raw({});
  /** By the key of a price band. */
  confirmed: Record<string, Confirmed> = $state.raw({});
  /** For lines without a time. */
  time = $state('');
  chosenCurrency = $state('');
  private houseCurrency = $state('EUR');
  private chosen: Record<string, Partial<Choice>> = $state.raw({});
  private plans: Record<string, Categories> = $state.raw({});

  constructor(private readonly wanted: () => Show[]) {}

  readonly shows = $derived.by(() => this.wanted());
  private readonly names = $derived({ section: word('moving.name.section'), area: word('moving.name.area'), type: word('moving.name.type'), plan: word('moving.name.plan') });
  private readonly sources = $derived(sourcesOf(this.shows, this.names));
  readonly halls = $derived(this.sources.map((of) => hallOf(of, this.chosen[of.key] ?? {}, this.catalogue, houseZone)));
  readonly currency = $derived(this.chosenCurrency || (currencyIn(this.shows.flatMap(({ entries }) => entries)) ?? this.houseCurrency));
  readonly proposal = $derived(proposalOf(this.halls, this.catalogue, this.plans, {
    entered: this.entered, time: this.time, currency: this.currency, type: this.names.type, confirmed: this.confirmed, now: Date.now(),
  }));
  readonly steps = $derived(stepsOf(this.proposal.dates, this.names.plan));

  async load(): Promise<void> {
    const [dates, titles, places, currency] = await Promise.all([toCome(Infinity), events(), venues(), houseCurrency()]);
    const withPlans = await Promise.all(places.map(async (venue) => {
      // A colleague may have just deleted the venue.
      const plans = await plansOf(venue.id).catch((error): Promise<Kept[]> | Kept[] => (problemOf(error).status === 404 ? [] : Promise.reject(error)));
      return { ...venue, plans };
    }));
    [this.dates, this.houseCurrency] = [dates, currency];
    this.catalogue = { venues: withPlans, events: titles, dates: dates.filter(({ state }) => state !== 'cancelled').map((of) => ({ ...of, venue: of.venue ?? '' })) };
  }
  /** Loads the seats of the plans in question, which say which plan fits and what category a price is for. */
  async loadPlans(): Promise<void> {
    const loaded = await Promise.all(this.proposal.unloaded.map(async (plan) => [plan, categoriesOf(seatingOf(await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } } }))))]));
    if (loaded.length) this.plans = { ...this.plans, ...Object.fromEntries(loaded) };
  }

  choose(hall: string, change: Partial<Choice>): void {
    this.chosen = { ...this.chosen, [hall]: { ...this.chosen[hall], ...change } };
  }
  /** Replaces what was chosen for single performances there. */
  choosePlan({ key, shows }: Hall, plan: string): void {
    this.choose(key, { plan });
    for (const { text } of shows) if (this.entered[text]?.plan) this.enter(text, { plan: '' });
  }
  confirm(band: string, change: Confirmed): void {
    this.confirmed = { ...this.confirmed, [band]: { ...this.confirmed[band], ...change } };
  }
  enter(show: string, change: Entered): void {
    this.entered = { ...this.entered, [show]: { ...this.entered[show], ...change } };
  }
}
