<!-- The review of an exchange for other places, which are held meanwhile. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { now } from '../../api/now.svelte';
  import { localZone, time } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import { Work } from '../../parts/work.svelte';
  import { go } from '../../router.svelte';
  import { isSpace } from '../../seats/need';
  import SeatMap from '../../seats/SeatMap.svelte';
  import { seatNamed, seatNotes } from '../../show/rows';
  import type { Show } from '../../show/show';
  import AskSpace from '../seats/AskSpace.svelte';
  import type { Selection } from '../seats/selection.svelte';
  import { tell as tellSeats } from 'texts:seats';
  import type { Booking } from './booking';
  import Confirm from './Confirm.svelte';
  import { hiddenTickets } from './hidden-types';
  import { stepLink } from './links';
  import { describe, holdBody, type Place, placesIn } from './places';
  import Review from './Review.svelte';
  import { companionsAmong, keepsSpace } from './spaces';
  import Types from './Types.svelte';
  import { explained, tell } from './words';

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

<Review {booking} {show}>
  {#if hold.places.length}
    <div class="plan">
      <SeatMap
        bind:this={map}
        {house}
        {mine}
        {shows}
        chosenLabel={tellSeats('pick.yours', { n: mine.size })}
        isThumbnail
        ontoggle={ignore}
        onsection={ignore}
      />
    </div>
  {/if}
  <p class="note small" class:good={isSame} data-new-seats>
    {#if hold.places.length}<strong>{tell(isSame ? 'change.same' : 'change.new', { n: places.length })}:</strong>{/if}
    <Exact text={describe(places)} />
    {#each noted as seat (seat.id)}
      <br /><Exact text={seatNamed(seat.label).seat} />: <strong>{seatNotes(seat)}</strong>
    {/each}
  </p>
  {#if lacksSpace}
    <p class="note warn small" data-no-space>
      <strong>{tell(selection.chosenSpaces ? 'change.space.fewer' : 'change.space.lost')}</strong>
    </p>
  {/if}
  {#if losesCompanion && !hasSpace}<p class="note warn small">{tell('change.companion.lost')}</p>{/if}
  {#if house.count || house.areas.length > 1}
    <a class="button quiet small" href={seatsLink}>
      {tell(house.count ? 'change.other' : 'change.other.tickets')}
    </a>
  {/if}
  {#if !keepsType && (selection.types.length > 1 || hidden.length)}
    <details>
      <summary class="small">{tell('change.types')}</summary>
      <Types showtime={show.showtime} {places} {hasSpace} {hidden} onchange={holdAgain} />
    </details>
  {/if}
  {#if work.problem}<ProblemBox problem={explained(work.problem, isTimed)} />{/if}

  {#snippet stub()}
    <Confirm {booking} event={show.event} showtime={show.showtime} {body} isChanging={work.busy} {mayGoOn}>
      {#if Date.parse(hold.expires_at) > now()}
        <p class="small dim">
          <Filled text={tell('change.held')} time={time(hold.expires_at, localZone)} />
        </p>
      {:else}
        <div class="note warn" role="alert">
          <p>{tell(isTimed ? 'problem.slot.hold-expired' : 'problem.change.hold-expired')}</p>
          <button class="button small" type="button" disabled={work.busy} onclick={() => holdAgain(places)}>
            {say('retry')}
          </button>
        </div>
      {/if}
    </Confirm>
  {/snippet}
</Review>
{#if answer}
  <AskSpace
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
