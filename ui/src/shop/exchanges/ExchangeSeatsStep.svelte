<!-- Choosing as many new places as there are old tickets, on the plan or from the list. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { problemOf } from '$lib/api/problem';
  import { dayAndTime, lastDay } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { places, wanted } from '$domain/seat-map/cart';
  import { freeSpaces } from '$domain/seat-map/wheelchair-need';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import type { Show } from '$shop/showtimes/show';
  import StandingAreaPicker from '$shop/seat-picker/StandingAreaPicker.svelte';
  import { chooseArea, findBest, findWithoutSpace, frame, setFilter, toggleSeat } from '$shop/seat-picker/find-places';
  import PlaceListView from '$shop/seat-picker/PlaceListView.svelte';
  import NoWheelchairSpaceNotice from '$shop/seat-picker/NoWheelchairSpaceNotice.svelte';
  import PriceFilter from '$shop/seat-picker/PriceFilter.svelte';
  import type { Selection } from '$shop/seat-picker/selection.svelte';
  import { spacesLine } from '$shop/seat-picker/status-line';
  import { placesLine } from '$shop/seat-picker/selection-text';
  import { t } from 'texts:seats+exchange';
  import ExchangeBackLink from './ExchangeBackLink.svelte';
  import { announce, type Booking } from './booking';
  import { hiddenTickets, holdKeepingTypes } from './hidden-types';
  import { queueLink, stepLink } from './step-links';
  import { describe } from './places';
  import { explained } from './exchange-text';

  type Props = {
    booking: Booking;
    show: Show;
    selection: Selection;
    map: ReturnType<typeof SeatMap> | undefined;
    list: ReturnType<typeof PlaceListView> | undefined;
  };
  let { booking, show, selection, map = $bindable(), list = $bindable() }: Props = $props();
  const { house, showtime, live, lines, mine, shows, size, missing, lost, refusal, asList } = $derived(selection);
  const change = $derived(booking.showtime.id);
  const review = $derived(stepLink({ change, to: showtime.id }));
  let section = $state(0);
  onMount(() => void live.known.then(() => selection.filter !== undefined && frame(selection)));

  async function hold(): Promise<void> {
    if (selection.busy) return;
    // Holding replaces this component with the review, after which its props cannot be read.
    const [chosen, { draft, tickets }, link] = [selection, booking, review];
    [chosen.busy, chosen.refusal] = [true, undefined];
    try {
      await holdKeepingTypes(lines, hiddenTickets(booking), (typed) =>
        draft.holdPlaces(chosen.showtime.id, wanted(chosen.house, typed), tickets),
      );
      if (!draft.isClosed) go(link, true);
    } catch (error) {
      chosen.refusal = problemOf(error);
    }
    chosen.busy = false;
    if (chosen.refusal?.code === 'queue-required') go(queueLink(change, showtime.id));
    if (chosen.refusal?.code === 'seats-taken') chosen.dropTaken();
  }
  function oldBands(): number[] {
    const old = booking.showtime.price_tiers.filter(({ id }) => booking.tickets.some(({ tier }) => tier === id));
    return house.tiers.flatMap(({ id, name }, n) => (old.some((one) => one.id === id || one.name === name) ? n : []));
  }
  /** Keeps to the tickets' price band, or the cheapest of several, unless the buyer has picked another. */
  function proposeBest(): void {
    // A wheelchair space counts for more than the price band.
    const band = oldBands()
      .filter((tier) => !selection.spaces || freeSpaces(house, [tier]).length)
      .at(-1);
    if (selection.filter === undefined && house.tiers.length > 1) setFilter(selection, band, false);
    findBest(selection);
  }
  function proposeWithoutSpace(): void {
    if (!selection.tiers.length && house.tiers.length > 1) setFilter(selection, oldBands().at(-1), false);
    findWithoutSpace(selection);
  }
  function pickArea(index: number): void {
    const area = selection.areas.find((one) => one.index === index);
    if (area) chooseArea(selection, area);
  }
</script>

<div>
  <section class="paper">
    <div class="wrap head">
      <ExchangeBackLink
        href={booking.draft.hold ? review : stepLink({ change, event: showtime.event })}
        text={t('change.back')}
      />
      <h1 tabindex="-1" {@attach announce}>{house.count ? t('pick.choose', { n: size }) : t('choose.tickets')}</h1>
      <p class="small">
        {show.event.title}, <Exact text={dayAndTime(showtime.starts_at, showtime.zone ?? 'UTC')} />{lastDay(showtime)}
      </p>
    </div>
  </section>
  <div class="wrap body">
    {#if house.count}
      <PriceFilter {selection} onfilter={(filter) => setFilter(selection, filter, true)} />
      {#if selection.lacksSpace}<p class="small spaces" role="status" data-said>{spacesLine(selection)}</p>{/if}
      <div class="row">
        <p class="small dim">{t('change.current')} <Exact text={describe(booking.tickets)} /></p>
        <button class="button quiet small" type="button" onclick={() => (selection.asList = !asList)}>
          {t(asList ? 'view.plan' : 'view.list')}
        </button>
      </div>
      {#if asList}<PlaceListView bind:this={list} bind:section {selection} canChoose />
      {:else}
        <section class="plan" aria-label={t('plan')}>
          <SeatMap
            bind:this={map}
            {house}
            {mine}
            {shows}
            status={live.status === 'stale' ? live.status : undefined}
            chosenIn={(area) => places(lines.filter((line) => line.area === area))}
            ontoggle={(seat) => toggleSeat(selection, seat)}
            onsection={(to) => (section = to)}
            onarea={pickArea}
          />
        </section>
      {/if}
    {:else}<StandingAreaPicker {selection} canChoose />{/if}
    {#if lost.length}<p class="note warn" role="alert">{t('lost.title', { n: lost.length })}</p>{/if}
    {#if refusal?.code === 'no-wheelchair'}<NoWheelchairSpaceNotice {selection} onwithout={proposeWithoutSpace} />
    {:else if refusal}<ProblemBox problem={explained(refusal, !!showtime.timed_entry)} />{/if}
    <div class="row bar">
      <p class="small" role="status">
        <Exact text={placesLine(selection)} />
        {#if missing && lines.length}<br /><strong>{t('pick.more', { n: missing })}</strong>{/if}
      </p>
      <button
        class="button main"
        type="button"
        disabled={!!missing && !house.count}
        onclick={() => (missing ? live.known.then(proposeBest) : hold())}
      >
        {#if selection.busy}{t('holding')}
        {:else}{missing && house.count ? t('pick.best', { n: size }) : t('change.continue')}{/if}
      </button>
    </div>
  </div>
</div>

<style>
  h1 {
    font-size: var(--t-xl);
  }
  p:not(.note) {
    flex: 1 1 8rem;
    margin: 0;
  }
  p.spaces {
    margin-block-start: var(--s2);
    font-weight: 650;
  }
  .head {
    padding-block-end: var(--s3);
  }
  .body {
    padding-block: var(--s3) var(--s6);
  }
  .row {
    justify-content: space-between;
  }
  .plan {
    block-size: max(18rem, 100vh - 25rem);
    border-radius: var(--r-control);
    overflow: hidden;
  }
  .bar {
    margin-block-start: var(--s3);
  }
</style>
