<!-- The review of an exchange for other places, which are held meanwhile. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { localZone, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { isSpace } from '$domain/seat-map/wheelchair-need';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { seatNamed, seatNotes } from '$domain/showtimes/rows';
  import type { Show } from '$shop/showtimes/show';
  import WheelchairSpaceDialog from '$shop/seat-picker/WheelchairSpaceDialog.svelte';
  import type { Selection } from '$shop/seat-picker/selection.svelte';
  import { t } from 'texts:seats+exchange';
  import type { Booking } from './booking';
  import ExchangeConfirmForm from './ExchangeConfirmForm.svelte';
  import { hiddenTickets } from './hidden-types';
  import { stepLink } from './step-links';
  import { describe, holdBody, type Place, placesIn } from './places';
  import ExchangeReviewCard from './ExchangeReviewCard.svelte';
  import { companionsAmong, keepsSpace } from './wheelchair-spaces';
  import ExchangeTicketTypeFields from './ExchangeTicketTypeFields.svelte';
  import { explained } from './exchange-text';

  type Props = {
    booking: Booking;
    show: Show;
    selection: Selection;
    hold: Schemas['Hold'];
    map: ReturnType<typeof SeatMap> | undefined;
  };
  let { booking, show, selection, hold, map = $bindable() }: Props = $props();
  const { house, mine, shows } = $derived(selection);
  const work = new Work();
  let places = $derived(placesIn(hold));
  const isSame = $derived(
    show.showtime.venue === booking.showtime.venue &&
      places.every(({ label }) => booking.tickets.some((ticket) => ticket.label === label)),
  );
  const noted = $derived(hold.places.filter(seatNotes));
  const isTimed = $derived(!!show.showtime.timed_entry);
  const lacksSpace = $derived(selection.chosenSpaces < booking.spaces);
  const hasSpace = $derived(hold.places.some(isSpace) || keepsSpace(booking, hold.showtime));
  const losesCompanion = $derived(
    companionsAmong(show.showtime, places) < companionsAmong(booking.showtime, booking.tickets),
  );
  const seatsLink = $derived(stepLink({ change: booking.showtime.id, to: hold.showtime, view: 'seats' }));
  /** Set while the buyer is asked about the wheelchair space. It takes whether they go on. */
  let answer: ((goesOn: boolean) => void) | undefined = $state.raw();
  const mayGoOn = () =>
    lacksSpace ? new Promise<boolean>((resolve) => (answer = resolve)).finally(() => (answer = undefined)) : true;
  const ids = $derived(booking.tickets.map(({ id }) => id).join());
  const body = $derived({ tickets: ids.split(','), holds: [hold.id] });
  const hidden = $derived(hiddenTickets(booking));
  /** A ticket type that only a subscription has stays, whichever type the hold has. */
  const keepsType = $derived(hidden.some((ticket) => ticket.season_ticket));
  const ignore = () => undefined;

  async function holdAgain(wanted: Place[]): Promise<void> {
    places = wanted;
    await work.do(() => booking.draft.holdPlaces(hold.showtime, holdBody(wanted), booking.tickets));
    // The server answers as if a hidden type that is not allowed here did not exist.
    if (work.problem?.status === 404 && hidden.length) work.problem = { ...work.problem, reason: 'type-not-offered' };
    if (work.problem) places = placesIn(hold);
  }
</script>

<ExchangeReviewCard {booking} {show}>
  {#if hold.places.length}
    <div class="plan">
      <SeatMap
        bind:this={map}
        {house}
        {mine}
        {shows}
        chosenLabel={t('pick.yours', { n: mine.size })}
        isThumbnail
        ontoggle={ignore}
        onsection={ignore}
      />
    </div>
  {/if}
  <p class={['note small', { good: isSame }]} data-new-seats>
    {#if hold.places.length}<strong>{t(isSame ? 'change.same' : 'change.new', { n: places.length })}:</strong>{/if}
    <Exact text={describe(places)} />
    {#each noted as seat (seat.id)}
      <br /><Exact text={seatNamed(seat.label).seat} />: <strong>{seatNotes(seat)}</strong>
    {/each}
  </p>
  {#if lacksSpace}
    <p class="note warn small" data-no-space>
      <strong>{t(selection.chosenSpaces ? 'change.space.fewer' : 'change.space.lost')}</strong>
    </p>
  {/if}
  {#if losesCompanion && !hasSpace}<p class="note warn small">{t('change.companion.lost')}</p>{/if}
  {#if house.count || house.areas.length > 1}
    <a class="button quiet small" href={seatsLink}>
      {t(house.count ? 'change.other' : 'change.other.tickets')}
    </a>
  {/if}
  {#if !keepsType && (selection.types.length > 1 || hidden.length)}
    <details>
      <summary class="small">{t('change.types')}</summary>
      <ExchangeTicketTypeFields showtime={show.showtime} {places} {hasSpace} {hidden} onchange={holdAgain} />
    </details>
  {/if}
  {#if work.problem}<ProblemBox problem={explained(work.problem, isTimed)} />{/if}

  {#snippet stub()}
    <ExchangeConfirmForm {booking} event={show.event} showtime={show.showtime} {body} isChanging={work.busy} {mayGoOn}>
      {#if Date.parse(hold.expires_at) > now()}
        <p class="small dim">
          <Filled text={t('change.held')} time={time(hold.expires_at, localZone)} />
        </p>
      {:else}
        <div class="note warn" role="alert">
          <p>{t(isTimed ? 'problem.slot.hold-expired' : 'problem.change.hold-expired')}</p>
          <button class="button small" type="button" disabled={work.busy} onclick={() => holdAgain(places)}>
            {t('retry')}
          </button>
        </div>
      {/if}
    </ExchangeConfirmForm>
  {/snippet}
</ExchangeReviewCard>
{#if answer}
  <WheelchairSpaceDialog
    {selection}
    onspaces={() => go(seatsLink)}
    onwithout={() => answer?.(true)}
    oncancel={() => answer?.(false)}
  />
{/if}

<style>
  .plan {
    block-size: clamp(11rem, 24vw, 20rem);
    border-radius: var(--r-control);
    overflow: hidden;
    pointer-events: none;
  }
  .plan :global(.map) {
    min-block-size: 0;
  }
  .plan :global(.zoom) {
    display: none;
  }
  p.note {
    margin-block: var(--s3) var(--s1);
  }
</style>
